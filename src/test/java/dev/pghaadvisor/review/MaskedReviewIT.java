package dev.pghaadvisor.review;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.RequestOptions;
import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.Sample;
import dev.pghaadvisor.review.check.CheckExample;
import dev.pghaadvisor.review.check.ConfigChecks;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.web.BrowserTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sends files to the API as typed and as the page masks them, and compares the results.
 */
@Exhaustive
class MaskedReviewIT extends BrowserTest {

	private static final String SECRET = "Zq7wXk93";

	private static final String CHARACTERS = "abcXYZ0189abcXYZ0189 !\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~";

	private static final List<String> ODD_PASSWORDS = List.of("@dm1nXq7", "\"Xq7abc", "'Xq7abc", "!Xq7abc", "*Xq7abc",
			"&Xq7abc", "Xq7abc\n       port: 1", "Xq7: abc", "Xq7 #abc", "!!str Xq7abc", "|\n        Xq7abc",
			"replicator", "postgres", "${PASSWORD}", "*****");

	private static final List<String> SECRET_LINES = List.of("password: %s", "  password: 'a %s'", "# password: %s",
			"password: |\n  %s", "password: a\n  %s", "password: a b %s", "password: !%s", "password: *%s",
			"password: &%s", "password: <%s>", "password: a$%s", "a: {username: b, password: %s}", "auth: a:%s",
			"ttl: 30 # was %s", "; was %s", "port = 1 ; %s", "#%s", "# it's \"%s\"", "PGPASSWORD=%s",
			"Environment=\"PGPASSWORD=%s\"", "export DB_SECRET=a %s", "- \"AWS_SECRET_ACCESS_KEY=%s\"",
			"repo1-cipher-pass=%s", "a = host=b password='c %s'", "auth_pass %s", "stats auth a:%s",
			"user a password %s", "url: https://a:%s@b/", "url: https://a/b?c=%s", "curl -u a:%s b",
			"curl -H \"Authorization: Basic %s\" b", "ETCD_USER=a:%s", "a:5432:*:b:%s", "\"a\" \"%s\"",
			"-----BEGIN KEY-----\n%s\n-----END KEY-----", "#!/bin/sh\nPGPASSWORD=%s psql -c 'select 1'",
			"#!/bin/sh\nexit 0 # %s", "#!/bin/sh\nDB_TOKEN='a %s'; exit 0");

	private Page page;

	@BeforeEach
	void openTheForm() {
		this.page = open(desktop());
		this.page.navigate("/review");
	}

	@Test
	void theExamples() {
		Stream<String> pastes = ConfigChecks.ALL.stream()
			.map(CheckExample::of)
			.flatMap((example) -> Stream.of(example.fires(), example.passes()));
		assertSameResults(Stream.concat(Stream.of(Reviews.example()), pastes).map((paste) -> Map.of("paste", paste)));
	}

	@Test
	void theGeneratedFiles() {
		Map<String, String> script = Sample.DEFAULT.asScriptZip()
			.bundle()
			.files()
			.values()
			.stream()
			.filter((file) -> file.path()
				.matches(".*/etc/(patroni/.*yml|default/etcd|haproxy/.*cfg|keepalived/.*|systemd/.*(patroni|etcd).*)"))
			.collect(Collectors.toMap(BundleFile::path, BundleFile::text));
		List<Map<String, String>> clusters = Stream
			.concat(Stream.of(script), ChangedLineTests.PERSONAS.stream().map(ChangedLineTests::files))
			.toList();
		assertSameResults(clusters.stream());
		assertThat(clusters)
			.allSatisfy((files) -> assertThat(result(masked(files))).first().asString().startsWith("failover yes"));
	}

	@Test
	void theChangedLines() throws IOException {
		assertSameResults(Sweep.of(25, ChangedLineTests.rows()).stream().map(ChangedLineTests::changed));
	}

	@Test
	void oddAndSeededPasswords() {
		Random random = new Random(Long.getLong("advisor.seed", 1));
		Stream<String> seeded = Stream.generate(() -> password(random)).limit(Sweep.cases(60, 600));
		assertSameResults(Stream.concat(ODD_PASSWORDS.stream(), seeded)
			.map((password) -> Tutorial.PROXY.with(random.nextBoolean() ? "yml" : "db[23].*yml", SECRET,
					Matcher.quoteReplacement(password))));
	}

	@Test
	void commentsThatSystemdKeeps() {
		assertSameResults(Stream.of(Tutorial.PROXY.with("etcd", "ETCD_NAME=.*", "$0   # this host")));
	}

	@Test
	void noSecretGetsThrough() {
		assertThat(SECRET_LINES)
			.allSatisfy((line) -> assertThat(masked(Map.of("paste", line.formatted(SECRET))).get("paste"))
				.doesNotContainPattern("Zq|7w|Xk|93"));
	}

	private static String password(Random random) {
		String quote = List.of("", "", "'", "\"").get(random.nextInt(4));
		return random.ints(10, 0, CHARACTERS.length())
			.mapToObj((place) -> CHARACTERS.substring(place, place + 1))
			.collect(Collectors.joining("", quote, quote));
	}

	private void assertSameResults(Stream<Map<String, String>> inputs) {
		List<String> differences = new ArrayList<>();
		inputs.forEach((typed) -> {
			Map<String, String> masked = masked(typed);
			List<String> expected = masked.equals(typed) ? List.of() : result(typed);
			List<String> actual = masked.equals(typed) ? List.of() : result(masked);
			if (!actual.equals(expected)) {
				differences.add("%s:%n typed %s%n masked %s".formatted(typed.values()
					.stream()
					.flatMap(String::lines)
					.filter((line) -> line.contains("password:"))
					.distinct()
					.toList(), without(expected, actual), without(actual, expected)));
			}
		});
		assertThat(differences).isEmpty();
	}

	private static List<String> without(List<String> all, List<String> others) {
		return all.stream().filter((one) -> !others.contains(one)).toList();
	}

	private Map<String, String> masked(Map<String, String> files) {
		Map<String, String> masked = new TreeMap<>(files);
		masked.replaceAll((_,
				text) -> (String) this.page.evaluate("(text) => document.getElementById('review').mask(text)", text));
		return masked;
	}

	/** The answers, and then each finding with its place. */
	private List<String> result(Map<String, String> files) {
		List<Map<String, String>> uploads = new TreeMap<>(files).entrySet()
			.stream()
			.map((file) -> Map.of("name", file.getKey(), "text", file.getValue()))
			.toList();
		JsonNode review = JsonMapper.shared()
			.readTree(this.page.request()
				.post("/api/v1/review",
						RequestOptions.create()
							.setHeader("Content-Type", "application/json")
							.setTimeout(0)
							.setData(JsonMapper.shared().writeValueAsBytes(Map.of("files", uploads))))
				.body());
		Stream<String> answers = review.path("clusters")
			.valueStream()
			.flatMap((cluster) -> cluster.path("questions").valueStream())
			.map((answer) -> words(answer, "question", "answer", "reason"));
		Stream<String> findings = review.path("findings")
			.valueStream()
			.map((finding) -> words(finding, "check", "severity", "file", "line", "consequence"));
		return Stream.concat(answers, findings).toList();
	}

	private static String words(JsonNode node, String... fields) {
		return Stream.of(fields).map((field) -> node.path(field).asString()).collect(Collectors.joining(" "));
	}

}
