package dev.pghaadvisor.review;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import dev.pghaadvisor.review.check.SamplePasswords;
import dev.pghaadvisor.review.paste.Collected;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.review.Reviews.HAPROXY;
import static dev.pghaadvisor.review.Reviews.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs collect.sh on single files. The suite review-patch runs it on whole hosts. */
@Requires(Requirement.HOST_SHELL)
@Exhaustive
@TimeLimited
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
			"http-check send hdr X-Id @", "tool --password \\\n  @", "ETCDCTL_USER=root:@",
			"Environment=\"ETCD_NAME=a\" \"HOOK=@\"", "ExecStartPost=/usr/bin/notify @",
			"ETCD_DISCOVERY=https://discovery.example.org/@", "user ann groups ops password @", "cluster-secret @",
			"tcp-check send AUTH\\ @", "http-request deny unless { req.hdr(x-id) -m str @ }", "    anon.salt: @",
			"    'app.jwt': >\n      @", "parameters: {work_mem: 4MB, app.jwt: @}", "app.jwt = '@'", "app.jwt '@'",
			"  script \"/etc/keepalived/check.sh @\"", "vrrp_script a { script \"/bin/check @\" }",
			"server a b:1 check#@", "priority 100!@", "work_mem = 4MB#password=@", "url: http://a:@#1%40b/",
			"ETCD_USER=root:@", "PATRONI_HOOK=@", "    HOOK: @", "etcd-user: root:@", "TOKEN='a #\n@'",
			"  - host all all all ldap ldapbindpasswd=\"a\n    @\"", "  - host all all all ldap ldapbindpasswd=\n    @",
			"host all all all ldap ldapbindpasswd=\"a\nb\n@\"", "  password: it's@", "db1:5432:*:repl:@",
			"\"app\" \"@\"", "-----BEGIN PRIVATE KEY-----\n@\n-----END PRIVATE KEY-----",
			"  test: [\"CMD\", \"etcdctl\", \"--user\", \"root:@\"]", "  test:\n  - CMD\n  - login\n  - @",
			"  healthcheck:\n    test:\n      [CMD, login,\n      @]", "  healthcheck: {test: login @}",
			"  entrypoint: [login, @]", "  command:\n  - login\n  - @", "  args: ['--password', '@']",
			"ExecStart=podman run --health-cmd='login @' etcd", "CREATE ROLE web LOGIN\n  PASSWORD '@';",
			"alter user web password '@';", "- psql -c \"ALTER ROLE web PASSWORD '@'\"", "The login is @.",
			"- Use @ to log in" })
	void hidesSecretsOnTheHost(String text) throws IOException {
		assertThat(collected("scope: a\n" + text.replace("@", "Zq7wXk93").replace("%40", "@") + "\nlast: line\n"))
			.doesNotContain("Zq7wXk93")
			.endsWith("last: line\n");
	}

	@ParameterizedTest
	@ValueSource(strings = { "curl -fs https://chat.example.org/services/T1/B2/@", "curl https://@.example.org/",
			"echo 'localhost:5432:*:postgres:@' >~/.pgpass", "cat <<END\n@==\nEND", "mysql -p@", "redis-cli -a @",
			"X=@", "login '$@'", "notify /@", "curl http://localhost:8008/@", "true # @", "send \\\n  @\r",
			"tool --id=@" })
	void printsOnlyTheKnownWordsOfAScript(String text) throws IOException {
		for (String secret : List.of("Zq7wXk93", "swordfish", "80417365")) {
			assertThat(collected("#!/bin/sh\n" + text.replace("@", secret) + "\nexit 1\n")).doesNotContain(secret)
				.endsWith("exit 1\n");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "/usr/bin/curl -fsS -m 2.8 -o /dev/null http://127.0.0.1:8008/primary",
			"curl -s http://localhost:8008/ | grep -q '\"role\": \"master\"'", "curl -s http://db1:8008/primary",
			"code=$(curl -s -o /dev/null -w '%{http_code}' http://$(hostname -i):8008/leader)\n"
					+ "if [ \"$code\" -ne 200 ]; then logger not the boss; exit 1; fi",
			"PORT=8008\ncurl --fail --cacert /srv/ca.pem \"https://${HOST}:$PORT/replica\"",
			"curl -f localhost:8008/primary || true", "systemctl is-active --quiet patroni.service",
			"killall -0 haproxy", "pg_isready -h 10.0.0.1", "psql -c 'SELECT pg_is_in_recovery()' | grep f" })
	void theReviewReadsTheSameCheckFromACollectedScript(String text) throws IOException {
		String files = """
				vrrp_script check {
				    script "/etc/keepalived/check.sh"
				}
				vrrp_instance main {
				    track_script {
				        check
				    }
				}
				""";
		Function<String, Object> result = (script) -> Reviews
			.of(List.of(new Upload("patroni.yml", PATRONI), new Upload("keepalived.conf", files),
					new Upload("check.sh", script)), Map.of())
			.verdicts()
			.stream()
			.map((one) -> one.check().id() + one.isFound() + one.missing())
			.toList();
		String script = "#!/bin/bash\n" + text + "\n";
		assertThat(result.apply(collected(script).replaceFirst(".*\n", ""))).isEqualTo(result.apply(script));
		assertThat(collected(files)).endsWith(files);
	}

	@ParameterizedTest
	@ValueSource(strings = { "ETCD_INITIAL_CLUSTER=\"a.example.org=http://a.example.org:2380,B1X=http://b:2380\"",
			"  - db1.example.org:2379", "app.ro = host=10.0.0.1", "postgresql.use_slots: true", "THIS_IP=10.0.0.1",
			"PATRONI_ETCD3_URL=https://etcd:2379/", " Maintenance mode: on", "  hosts: pg-test:2379,test:2379",
			"test = host=10.0.0.1", "host all all all password" })
	void keepsWhatTheReviewReads(String line) throws IOException {
		assertThat(collected("scope: a\n" + line + "\n")).endsWith(line + "\n");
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

	@ParameterizedTest
	@ValueSource(strings = { "\"app\" \"@\"", "10.4.0.1:5432:*:repl:@", "@", "[default]\nid = @", "machine a login @",
			"-----BEGIN PRIVATE KEY-----\n@\n-----END PRIVATE KEY-----", "apiVersion: v1\ndata:\n  a: @", "\0@",
			"log in with @\n```yaml\nscope: a\n```" })
	void namesAFileOfAnotherFormatAsSkipped(String text) throws IOException {
		assertThat(collected(text.replace("@", "Zq7wXk93") + "\n")).doesNotContain("Zq7wXk93")
			.contains("<skipped>", "file: Skipped");
	}

	@ParameterizedTest
	@ValueSource(strings = { "notes.md", "README.MD", "setup.rst" })
	void skipsANoteThatQuotesAConfig(String name) throws IOException {
		assertThat(collected(name, "scope: a\nlog in with Zq7wXk93\n")).doesNotContain("Zq7wXk93")
			.contains("<skipped>");
	}

	@Test
	void knowsTheSameSamplePasswordsAsTheReview() {
		assertThat(Collected.script()).contains("'" + String.join(" ", SamplePasswords.ALL) + "'");
	}

	private String collected(String text) throws IOException {
		return collected("file", text);
	}

	private String collected(String name, String text) throws IOException {
		Output output = Command
			.of("sh", Path.of("src/main/resources/review/collect.sh").toAbsolutePath().toString(),
					Files.writeString(this.folder.resolve(name), text).toString())
			.run();
		output.orThrow();
		return output.text();
	}

}
