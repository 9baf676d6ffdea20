package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.RoundTripTests;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.bundle.AnswersFile;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

import static dev.pghaadvisor.advice.Recommendations.ADVISOR;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each answers.yaml that the advisor writes gives the same cluster when it is read alone.
 */
class PortableAnswersTests {

	private static final String OWN = """
			version: 2
			answers: {workload: large, backups: own, packages: pgdg} # Ticket 7
			inventory:
			  vip: 10.8.0.10/24
			  hosts:
			  - {name: db1, address: 10.8.0.11}
			  - {name: db2, address: 10.8.0.12}
			  - {name: db3, address: 10.8.0.13}
			""";

	@TempDir
	private Path home;

	/** The pages and the API only write the generated file. */
	@Test
	void seededRequestsKeepTheirCluster() throws IOException {
		Random random = SeededAnswers.random(20270102);
		for (int left = Sweep.cases(4, 200); left > 0;) {
			Map<String, String> answers = SeededAnswers.next(random);
			Map<String, Object> request = new TreeMap<>(Map.of("answers", answers));
			if (random.nextInt(4) > 0) {
				request.put("version", 2);
			}
			ClusterPlan advised = file(new Yaml().dumpAsMap(request)).advise(ADVISOR).recommendation().plan();
			if (advised != null) {
				left--;
				request.put("inventory", RoundTripTests.entered(advised, random.nextBoolean()));
				assertPortable(new Yaml().dumpAsMap(request));
			}
		}
	}

	private void assertPortable(String request) throws IOException {
		ClusterPlan running = alone(request);
		String generated = AnswersFile.yaml(running);
		assertThat(AnswersFile.values(alone(generated))).as(request).isEqualTo(AnswersFile.values(running));
		Bundle bundle = new Bundle("main",
				Stream.of(AnswersYaml.NAME, Checksums.NAME)
					.map((name) -> new BundleFile(name, 0644, generated.getBytes(StandardCharsets.UTF_8)))
					.toList());
		String kept = OwnAnswers.keptIn(bundle, file(request).file(), ADVISOR, running, true)
			.file(AnswersYaml.NAME)
			.text();
		assertThat(Components.hostTexts(alone(kept))).as(request).isEqualTo(Components.hostTexts(running));
		assertThat(AnswersFile.values(Input.plan(file(kept).advise(ADVISOR, running)))).as(request)
			.isEqualTo(AnswersFile.values(running));
	}

	@ParameterizedTest
	@ValueSource(strings = { "full", "configs" })
	void anEarlierReleasesFileIsCompletedAndKeepsItsText(String kind) throws IOException {
		Folder folder = Folder.installed(this.home.resolve("folder"), OWN + "files: " + kind);
		folder.write(AnswersYaml.NAME, OWN + "  design: full\n  size: full-3\n  entry: keepalived\n");
		assertThat(folder.bundle(0)).startsWith(said("change.headline.nothing"));
		assertKeptAndPortable(folder);
		assertThat(folder.read(AnswersYaml.NAME)).contains("interface: auto", "databaseMemoryGb: 64");
	}

	@Exhaustive
	@ParameterizedTest
	@ValueSource(strings = { "", ", roles: [postgresql]" })
	void hostsWithoutRolesKeepTheirsWhileReplicasComeAndGo(String roles) throws IOException {
		Folder folder = Folder.installed(this.home.resolve("folder"), OWN);
		folder.write(AnswersYaml.NAME, OWN);
		for (int host = 4; host <= 5; host++) {
			folder.edit("\\z", "  - {name: db%1$d, address: 10.8.0.1%1$d%2$s}\n".formatted(host, roles));
			assertThat(folder.bundle(0)).startsWith("Add db" + host + " to main").isEqualTo(folder.bundle(0));
			assertKeptAndPortable(folder);
			folder.delete("former");
		}
		folder.edit(".*name: db4.*\n", "");
		assertThat(folder.bundle(0)).startsWith("Remove db4");
		assertKeptAndPortable(folder);
	}

	@Exhaustive
	@Test
	void standbyHostsWithoutRolesKeepTheirs() throws IOException {
		String own = OWN.replace("workload: large", "sites: distant")
				+ "  standbyVip: 10.9.0.10/24\n  standbyHosts: [dr1 10.9.0.11, dr2 10.9.0.12, dr3 10.9.0.13]\n";
		Folder folder = Folder.installed(this.home.resolve("folder"), own);
		folder.write(AnswersYaml.NAME, own.replace("13]", "13, dr4 10.9.0.14 roles=postgresql]"));
		assertThat(folder.bundle(0)).startsWith("Add dr4 to main").isEqualTo(folder.bundle(0));
	}

	private void assertKeptAndPortable(Folder folder) throws IOException {
		String own = folder.read(AnswersYaml.NAME);
		assertThat(own).startsWith(OWN.substring(0, OWN.indexOf("inventory:")));
		assertThat(folder.read(AnswersFile.PRISTINE)).endsWith(AnswersFile.yaml(alone(own)));
	}

	private ClusterPlan alone(String text) throws IOException {
		Advised advised = file(text).advise(ADVISOR);
		return Input.plan(advised.withFiles(ADVISOR, advised.files()));
	}

	private Input file(String text) throws IOException {
		return new Input(Files.writeString(this.home.resolve("copy.yaml"), text));
	}

}
