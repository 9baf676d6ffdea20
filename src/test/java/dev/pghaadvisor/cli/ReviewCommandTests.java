package dev.pghaadvisor.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.forecast.Forecasts;
import dev.pghaadvisor.plan.ClusterPlan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Reviews files and folders from the command line, including every golden bundle. */
class ReviewCommandTests {

	@TempDir
	private Path folder;

	private String out;

	private String err;

	@ParameterizedTest
	@EnumSource
	void aGoldenBundleHasOnlyFindingsThatItsReportStatesAndGetsItsOwnForecast(Persona persona) throws IOException {
		ClusterPlan plan = persona.plan();
		for (BundleFile file : Components.bundle(plan, Map.of()).files().values()) {
			Files.createDirectories(this.folder.resolve(file.path()).getParent());
			Files.write(this.folder.resolve(file.path()), file.bytes());
		}
		String versions = "patroni=" + plan.shape().platform().testedVersions().getOrDefault("patroni", "");
		assertThat(run(this.folder, "--format", "json", "--fail-on", "never", "--versions", versions)).as(this.err)
			.isZero();
		JsonNode review = JsonMapper.shared().readTree(this.out);
		// Without backups, the generated files discard WAL, and the report warns of that.
		boolean warned = plan.advice().warnings().stream().anyMatch((warning) -> warning.rule().contains("backups"));
		// The report for one server says that nothing fails over.
		assertThat(review.path("findings")
			.valueStream()
			.map((one) -> one.path("check").asString())
			.filter((check) -> !(plan.shape().single() && check.equals("etcd-too-few-members"))))
			.isSubsetOf((!plan.shape().addOns().backedUp() && warned) ? List.of("archive-unsafe") : List.of());
		assertThat(review.path("notes").toString()).doesNotContain("line");
		if (plan.shape().single()) {
			// Its own forecast has no failover to compare.
			return;
		}
		// An external load balancer isn't in the files.
		Forecast own = Forecasts.leaderFailure(Forecasts.aroundBalancer(plan));
		assertThat(Stream.of("best", "expected", "worst").map((name) -> review.path("forecast").path(name).asDouble()))
			.containsExactly(own.best(), own.expected(), own.worst());
	}

	@Test
	void theExitCodeFollowsTheSeverityAndTheIgnoredChecks() throws IOException {
		Path file = Files.writeString(this.folder.resolve("show-config.yml"), "ttl: 30\nloop_wait: 10\n");
		assertThat(run(file)).isEqualTo(1);
		assertThat(this.out).contains("Writes stop when etcd loses its majority", "line 1", "failsafe_mode: true");
		assertThat(run(file, "--fail-on", "Data loss")).isZero();
		assertThat(run(file, "--ignore", "failsafe-off")).isZero();
		assertThat(run(file, "--ignore", "failsave-off")).isEqualTo(2);
		assertThat(this.err).contains("Did you mean failsafe-off?");
	}

	@Test
	void unreadableInputGivesItsCause() throws IOException {
		assertThat(run(this.folder.resolve("absent"))).isEqualTo(2);
		assertThat(this.err).contains("absent: No such file");
		Files.writeString(this.folder.resolve("patroni.yml.j2"), "scope: {{ name }}\n");
		assertThat(run(this.folder)).isEqualTo(2);
		assertThat(this.err).contains("patroni.yml.j2, line 1: This is a template");
	}

	private int run(Object... arguments) {
		StringWriter output = new StringWriter();
		StringWriter errors = new StringWriter();
		int code = Commands.run(new PrintWriter(output), new PrintWriter(errors),
				Stream.concat(Stream.of("review"), Stream.of(arguments).map(String::valueOf)).toArray(String[]::new));
		this.out = output.toString();
		this.err = errors.toString();
		return code;
	}

}
