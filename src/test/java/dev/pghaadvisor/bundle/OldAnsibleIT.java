package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Before 2.19, Ansible turns templated text that looks like JSON into Python's notation.
 * On Debian 12, these tests run with 2.14, the oldest version that a bundle accepts.
 */
@Requires(Requirement.PROGRAMS)
@Exhaustive
class OldAnsibleIT {

	private static final String JSON = "{\"leads\": true, \"name\": \"pg1\"}";

	private static final List<Bundle> BUNDLES = List.of(Sample.IMPORT.bundle(), Sample.STANDBY.bundle());

	@TempDir
	private Path folder;

	private static Stream<String> inputs() {
		return BUNDLES.stream()
			.flatMap(Playbooks::of)
			.flatMap(Playbooks::mappings)
			.filter((arguments) -> arguments.containsKey("stdin"))
			.map((arguments) -> String.valueOf(arguments.get("stdin")))
			.distinct();
	}

	/**
	 * A lookup's result is never converted, and a cluster's name can't look like JSON.
	 */
	@Test
	void everyInputEndsWithAFilterThatKeepsText() {
		assertThat(inputs().filter((input) -> input.matches("(?s)[{\\[](?!\\{ (lookup\\(|topology.cluster )).*")))
			.isNotEmpty()
			.allMatch((input) -> input.matches("(?s)\\{\\{((?!\\{\\{).)*\\| (to_json|string|b64encode) }}"));
	}

	/** Before 2.19, Ansible puts a condition into an if tag, which allows no bare if. */
	@Test
	void noConditionHasAnInlineIfOutsideParentheses() {
		assertThat(BUNDLES.stream()
			.flatMap(Playbooks::of)
			.flatMap(Playbooks::mappings)
			.flatMap((task) -> Stream.of("when", "that", "until", "failed_when", "changed_when")
				.filter(task::containsKey)
				.map((key) -> String.valueOf(task.get(key)))))
			.isNotEmpty()
			.noneMatch((condition) -> condition.replaceAll("\\(([^()]|\\([^()]*\\))*\\)", "").contains(" if "));
	}

	/** Two lines of JSON aren't valid Python, so only a single host shows the fault. */
	@Test
	void programsReceiveJsonFromASingleHost() throws IOException {
		Map<String, Object> variables = new HashMap<>(
				Map.of("ansible_connection", "local", "ansible_python_interpreter", "{{ ansible_playbook_python }}",
						"request", new Yaml().<Object>load(JSON), "pg_ha_fields", "inventory {}"));
		List.of("described", "packed", "state").forEach((name) -> variables.put(name, Map.of("stdout", JSON)));
		List<Object> tasks = new ArrayList<>();
		inputs().filter((input) -> input.matches("(?s).*\\b(request|described|packed|state)\\b.*"))
			.forEach(
					(input) -> tasks.add(Map.of("command", Map.of("cmd", "tee input" + tasks.size(), "stdin", input))));
		Files.writeString(this.folder.resolve("hosts.yml"),
				new Yaml().dump(Map.of("postgresql", Map.of("hosts", Map.of("pg1", variables)))));
		Files.writeString(this.folder.resolve("play.yml"),
				new Yaml().dump(List.of(Map.of("hosts", "all", "gather_facts", false, "tasks", tasks))));
		Playbooks.run(this.folder, List.of("-i", "hosts.yml", "play.yml")).orThrow();
		assertThat(tasks).hasSizeGreaterThanOrEqualTo(5);
		for (int i = 0; i < tasks.size(); i++) {
			assertThat(this.folder.resolve("input" + i)).content().as("%s", tasks.get(i)).startsWith(JSON + "\n");
		}
	}

	@Test
	void knowsTheModulesAndKeywordsOfEveryPlaybook() throws IOException {
		for (Bundle bundle : BUNDLES) {
			Path unpacked = BundleFolders.unpack(Files.createTempDirectory(this.folder, "bundle"), bundle);
			Playbooks
				.run(unpacked,
						Stream
							.concat(Stream.of("--syntax-check"),
									Playbooks.of(bundle).map(BundleFile::path).filter((path) -> !path.contains("/")))
							.toList())
				.orThrow();
		}
	}

}
