package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs every playbook's check for misspelt variables. */
@Requires(Requirement.PROGRAMS)
@Exhaustive
class MisspeltVariablesIT {

	@TempDir
	private Path folder;

	@BeforeEach
	void writeTheChecks() throws IOException {
		List<Object> tasks = new ArrayList<>();
		Stream.of(Sample.IMPORT, Sample.STANDBY)
			.map(Sample::bundle)
			.flatMap(Playbooks::of)
			.flatMap(Playbooks::mappings)
			.filter((variables) -> variables.containsKey("pg_ha_own_options"))
			.distinct()
			.map((variables) -> Map.of("import_tasks", "misspelt.yml", "vars", variables))
			.forEach(tasks::add);
		assertThat(tasks).hasSizeGreaterThan(5);
		tasks.add(Map.of("debug",
				Map.of("msg", "Afterwards: {{ target }} {{ stage }} {{ drain }} {{ extensions | bool }}")));
		write("play.yml", new Yaml().dump(List.of(Map.of("hosts", "all", "gather_facts", false, "ignore_errors", true,
				"vars", Map.of("untouched", "", "pg_ha_state", "", "fits_purpose", "update"), "tasks", tasks))));
		write("misspelt.yml", AnsibleFiles.copy("tasks/misspelt.yml").text());
		write("hosts", "[postgresql]\npg1 ansible_connection=local target=pg1\n");
		write("group_vars/all.yml", """
				{locale: C, channel: stable, timeout: 30, type: logical, db: shop, stop: true, force: true, drain: 9,
				 stage: production, extensions: [postgis], date: '{{ nowhere }}'}
				""");
		write("host_vars/pg1.yml", "{dbname: shop, leader: pg1, deep: true}");
	}

	@Test
	void allowsTheUsersOwnVariables() throws IOException {
		write("own.yml",
				"{timeout: 30, type: vm, db: shop, databases: [shop], site: berlin, undo: false, at: '{{ nowhere }}'}");
		assertThat(run("-e", "@own.yml", "-e", "locale=C channel=yes clean=yes tz=UTC state=present mode=0644"))
			.contains("ignored=0", "Afterwards: pg1 check 9 False");
	}

	@Test
	void refusesMisspeltOptions() {
		String said = run("-e",
				"cancle=yes CANCEL=1 cancell=on cancl=true abort=yes fensed=yes stag=copy candidate=pg1", "-e",
				"{kep: true, databse: shop, drian: 10, time: '2026-01-31 12:00', stage: wrong}");
		assertThat(Pattern.compile("no variable (\\w+)\\. Did you mean (\\w+)")
			.matcher(said)
			.results()
			.map((found) -> found.group(1) + " " + found.group(2))).as(said)
			.containsOnly("cancle cancel", "CANCEL cancel", "cancell cancel", "cancl cancel", "abort cancel",
					"fensed fenced", "stag stage", "candidate to", "kep keep", "databse database", "drian drain",
					"time to");
		assertThat(said).contains("Afterwards: pg1 wrong");
	}

	private String run(String... variables) {
		return Playbooks
			.run(this.folder, Stream.concat(Stream.of("-i", "hosts", "play.yml"), Stream.of(variables)).toList())
			.orThrow();
	}

	private void write(String name, String text) throws IOException {
		Path path = this.folder.resolve(name);
		Files.createDirectories(path.getParent());
		Files.writeString(path, text);
	}

}
