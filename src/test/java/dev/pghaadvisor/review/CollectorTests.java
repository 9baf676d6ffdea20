package dev.pghaadvisor.review;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

import dev.pghaadvisor.review.check.SamplePasswords;
import dev.pghaadvisor.review.paste.Collected;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Output;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.review.Reviews.HAPROXY;
import static dev.pghaadvisor.review.Reviews.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs collect.sh on single files. The suite review-patch runs it on whole hosts. */
class CollectorTests {

	@TempDir
	private Path folder;

	@ParameterizedTest
	@ValueSource(strings = { "# was @", "ttl: 30 # @", "  password: 'a #@'", "  password: |\n\n    @",
			"  password:\n    @", "a: {username: b, password: @}", "  auth: admin:@", "url: http://a:@%40b/",
			"  archive_command: cp %p /a && upload @", "  archive_command: cp %p\n    @",
			"archive_command = 'azcopy https://a/?sig=@'", "primary_conninfo = 'password=@'", "repo1-s3-key=@",
			"repo1-cipher-pass = @", "\tauth_pass @\r", "stats auth a:@", "user a password @", "curl -su a:@ b",
			"curl -H 'X-Id: @' b", "export PGPASSWORD=@", "etcd-password: @", "host all all all radius radiussecrets=@",
			"http-check send hdr X-Id @", "tool --password \\\n  @" })
	void hidesSecretsOnTheHost(String text) throws IOException {
		assertThat(collected(text.replace("@", "Zq7wXk93").replace("%40", "@") + "\nlast: line\n"))
			.doesNotContain("Zq7wXk93")
			.endsWith("last: line\n");
	}

	@ParameterizedTest
	@ValueSource(strings = { "\n", "\r\n" })
	void theOutputGivesTheSameFindingsAndFixesAsTheFile(String end) throws IOException {
		String file = ("# One\n\n# Two\n" + PATRONI.replace("Zq7wXk93", "Postgres") + HAPROXY + "  timeout tunnel 1m")
			.replace("\n", end);
		Function<Review, Object> result = (review) -> List.of(
				ReviewDocument.of(review).findings().stream().map((one) -> one.check() + one.line()).toList(),
				review.patch().all().diffs().get(0).hunks());
		assertThat(result.apply(Reviews.of(collected(file)))).isEqualTo(result.apply(Reviews.of(file)))
			.asString()
			.contains("password-from-sample");
	}

	@Test
	void knowsTheSameSamplePasswordsAsTheReview() {
		assertThat(Collected.script()).contains("'" + String.join(" ", SamplePasswords.ALL) + "'");
	}

	private String collected(String text) throws IOException {
		Output output = Command
			.of("sh", Path.of("src/main/resources/review/collect.sh").toAbsolutePath().toString(),
					Files.writeString(this.folder.resolve("file"), text).toString())
			.run();
		output.orThrow();
		return output.text();
	}

}
