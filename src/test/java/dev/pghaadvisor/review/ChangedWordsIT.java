package dev.pghaadvisor.review;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.microsoft.playwright.Page;
import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.LocalPostgres;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.web.BrowserTest;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Changes single words in sound files, and compares the review with the real programs,
 * with and without masking. For a longer search, set -Dadvisor.words and -Dadvisor.seed.
 */
@Exhaustive
@Requires({ Requirement.CHROMIUM, Requirement.PROGRAMS, Requirement.KEEPALIVED })
class ChangedWordsIT extends BrowserTest {

	private static final Path SAMPLES = Path.of("src/test/resources/changed-words").toAbsolutePath();

	/** Only the host knows its interfaces, users and programs, so those lines stay. */
	private static final Pattern WORD = Pattern.compile("(?:interface|script_user) .*|\"[^\"]*\"|([^\\s=,]+)");

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource({ "PROXY, lb/etc/haproxy/haproxy.cfg", "VIP_ON_LEADER, db1/etc/keepalived/keepalived.conf",
			"PROXY, db1/etc/default/etcd", "PROXY, pg_hba.conf", "PROXY, postgresql.conf" })
	void nothingThatAProgramRefusesGetsYes(Tutorial cluster, String path) throws Exception {
		String name = Path.of(path).getFileName().toString();
		String sound = Files.readString(SAMPLES.resolve(name));
		Map<String, String> files = cluster.with("config.yml",
				name.equals("pg_hba.conf") ? "(?s) +password: .*" : " +password: .*\n", "");
		files.keySet().removeIf((other) -> other.endsWith("keepalived.conf"));
		Page page = form();
		Random random = new Random(Long.getLong("advisor.seed", 1));
		List<String> wrong = new ArrayList<>();
		int refusals = 0;
		int rounds = Integer.getInteger("advisor.words", 30);
		try (LocalPostgres server = name.equals("pg_hba.conf") ? LocalPostgres.made() : null) {
			if (server != null) {
				server.start();
			}
			for (int round = 0; round <= rounds; round++) {
				String text = (round == 0) ? sound : changed(sound, random);
				String refusal = (server != null) ? refusal(server, text) : refusal(name, text);
				refusals += refusal.isEmpty() ? 0 : 1;
				List<QuestionVerdict> answers = new ArrayList<>();
				for (String sent : List.of(text, masked(page, text),
						Reviews.collected(Map.of(path, text), this.folder).get(path))) {
					files.put(path, sent);
					answers.add(Reviews.failover(files));
				}
				if (round == 0) {
					assertThat(refusal).isEmpty();
					assertThat(answers).allMatch(QuestionVerdict::isGood);
				}
				boolean yes = answers.stream().anyMatch(QuestionVerdict::isGood);
				boolean accused = answers.stream()
					.anyMatch((one) -> one.isBad() && one.toString().contains("A program rejects"));
				if ((refusal.isEmpty() ? accused : yes) || (yes && answers.stream().anyMatch(QuestionVerdict::isBad))) {
					wrong.add(text.lines().filter((line) -> !sound.contains(line + "\n")).toList() + " "
							+ answers.stream().map(QuestionVerdict::reply).toList() + " " + refusal);
				}
			}
		}
		System.out.println(name + ": " + refusals + " of " + rounds + " changes refused");
		assertThat(wrong).isEmpty();
		assertThat(refusals).isBetween(rounds / 4, rounds - 1);
	}

	@ParameterizedTest
	@CsvSource(quoteCharacter = '`',
			value = { "'Zq7wXk93', YES", "Blue-77, NO", "postgres, NO", "<hidden>, UNKNOWN", "${OTHER}, UNKNOWN" })
	void thePageKeepsDifferentPasswordsApart(String password, Reply reply) {
		Map<String, String> files = Tutorial.PROXY.with("db[23].*yml", "Zq7wXk93", Matcher.quoteReplacement(password));
		assertThat(Reviews.failover(files).reply()).isEqualTo(reply);
		Page page = form();
		files.replaceAll((path, text) -> masked(page, text));
		assertThat(files.toString()).doesNotContain("Zq7wXk93", "Blue-77");
		assertThat(Reviews.failover(files).reply()).isEqualTo(reply);
	}

	@Test
	void thePageQuotesALineThatIsNotUnderstood() {
		Page page = form();
		page.locator("#paste").fill(Reviews.members(Reviews.PATRONI) + Reviews.HAPROXY + "  option redispach\n");
		page.getByText("Review the files").click();
		page.locator("#verdict").waitFor();
		assertThat(page.locator("main pre").first().textContent()).isEqualTo("option redispach");
		picture(page, "review-unknown-line");
	}

	private Page form() {
		Page page = open(desktop());
		page.navigate("/review");
		return page;
	}

	private static String masked(Page page, String text) {
		return (String) page.evaluate("(text) => document.getElementById('review').mask(text)", text);
	}

	private static String changed(String text, Random random) {
		List<MatchResult> words = WORD.matcher(text).results().filter((one) -> one.group(1) != null).toList();
		MatchResult place = words.get(random.nextInt(words.size()));
		String word = place.group();
		int letter = random.nextInt(word.length());
		List<String> others = Stream
			.of("", "0", "-1", "70000", word + "s", word.toUpperCase(Locale.ROOT), word.substring(0, word.length() - 1),
					word.substring(0, letter) + word.substring(letter + 1),
					word.substring(0, letter + 1) + word.substring(letter), word.replaceFirst("[/:]\\d+$", ""),
					word.replaceFirst("(\\d+[.]){3}\\d+", "db1.invalid"), word.replace('-', '_'),
					words.get(random.nextInt(words.size())).group())
			.filter((other) -> !other.equals(word))
			.toList();
		return text.substring(0, place.start()) + others.get(random.nextInt(others.size()))
				+ text.substring(place.end());
	}

	/** The end of the program's complaint, or empty if it accepts the file. */
	private String refusal(String name, String text) throws IOException {
		Path own = Files.createTempDirectory(this.folder, "judged");
		Files.writeString(own.resolve(name), text);
		Map<String, String> environment = new HashMap<>(Map.of("POSTGRES", LocalPostgres.programs() + "/postgres"));
		Requirement.PROGRAMS.unpacked().addTo(environment);
		Requirement.KEEPALIVED.addTo(environment);
		environment.merge("PATH", "/usr/sbin:/usr/bin", (first, last) -> first + ":" + last);
		Output output = new Command(List.of("unshare", "-rn", "sh", SAMPLES.resolve("judge.sh").toString(), name),
				environment, own, 60)
			.run();
		Assumptions.assumeFalse(output.text().startsWith("unshare:") && !Boolean.getBoolean("advisor.tests.complete"),
				output.text());
		return output.failed() ? "refused: " + output.text().substring(Math.max(0, output.text().length() - 250)) : "";
	}

	/** The view parses the file without loading it. */
	private static String refusal(LocalPostgres server, String rules) throws IOException {
		JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(server.url(), "postgres", ""));
		Files.writeString(Path.of(sql.queryForObject("SHOW hba_file", String.class)), rules);
		return String.join(" ", sql
			.queryForList("SELECT coalesce(error, 'invalid') FROM pg_hba_file_rules WHERE type IS NULL", String.class));
	}

}
