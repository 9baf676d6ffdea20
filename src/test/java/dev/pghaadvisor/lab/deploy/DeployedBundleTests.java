package dev.pghaadvisor.lab.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.lab.deploy.DeployedBundle.Passed;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the lab page with {@code src/test/resources/records/deployments.json}.
 * {@code -Dgoldens=update} regenerates the table.
 */
class DeployedBundleTests {

	private static final Path PAGE = Path.of("docs", "lab.md");

	/** The placeholder for a bundle that the lab hasn't deployed yet. */
	private static final Passed NOT_YET = new Passed("", LocalDate.EPOCH, Map.of(), List.of());

	private static final Pattern TABLE = Pattern.compile("(?m)^\\| Deployed by the lab .*\\n(\\|.*\\n)+");

	@Test
	void pageMatchesTheRecords() throws IOException {
		String page = Files.readString(PAGE);
		String expected = TABLE.matcher(page).replaceFirst(Matcher.quoteReplacement(table()));
		if (System.getProperty("goldens", "").equals("update")) {
			Files.writeString(PAGE, expected);
		}
		assertThat(Files.readString(PAGE)).containsPattern(TABLE).isEqualTo(expected);
	}

	private static String table() {
		Set<String> steps = new LinkedHashSet<>();
		records().forEach((passed) -> steps.addAll(passed.steps()));
		StringBuilder table = new StringBuilder(row("Deployed by the lab",
				(bundle) -> (bundle == DeployedBundle.SIMPLE) ? "simple, 3 hosts" : "full, 8 hosts, all add-ons")
				+ "|---|---|---|\n");
		steps.forEach(
				(step) -> table.append(row(step, (bundle) -> passed(bundle).steps().contains(step) ? "passed" : "–")));
		return table + row("Date", (bundle) -> (passed(bundle) == NOT_YET) ? "never" : passed(bundle).date().toString())
				+ row("Versions",
						(bundle) -> passed(bundle).versions()
							.entrySet()
							.stream()
							.map((version) -> version.getKey() + " "
									+ version.getValue().replaceFirst("^[0-9]+:", "").replaceFirst("[-+].*", ""))
							.collect(Collectors.joining(", ")));
	}

	private static String row(String title, Function<DeployedBundle, String> cell) {
		return Arrays.stream(DeployedBundle.values())
			.map(cell)
			.collect(Collectors.joining(" | ", "| " + title + " | ", " |\n"));
	}

	private static List<Passed> records() {
		return Arrays.stream(DeployedBundle.values()).map(DeployedBundleTests::passed).toList();
	}

	private static Passed passed(DeployedBundle bundle) {
		return Objects.requireNonNullElse(bundle.passed(), NOT_YET);
	}

}
