package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs a playbook with the bundle's output plugin. No task connects to a host. */
@Requires(Requirement.PROGRAMS)
@Exhaustive
class BriefOutputIT {

	private Path bundle;

	@BeforeEach
	void writeAPlaybook(@TempDir Path folder) throws IOException {
		this.bundle = BundleFolders.unpack(folder, Sample.IMPORT.bundle());
		Files.writeString(this.bundle.resolve("own.yml"), """
				- hosts: pg1
				  gather_facts: false
				  tasks:
				    - {name: Quiet, assert: {that: true}}
				    - {name: Ignored, fail: {}, ignore_errors: true}
				    - {name: Change, assert: {that: true}, changed_when: true}
				    - {debug: {msg: Hello}}
				    - {name: Stop, fail: {msg: "{{ item }}"}, loop: "{{ problems | default([]) }}"}
				- {import_playbook: plays/summary.yml, vars: {pg_ha_summary: Done.}}
				""");
	}

	@Test
	void showsChangesAndMessagesAndEndsWithTheNextCommand() {
		assertThat(run()).containsSubsequence("changed pg1: Change", "pg1: Hello", "changed=1")
			.doesNotContain("Quiet", "Ignored")
			.endsWith("Done.\nNext: ansible-playbook status.yml");
		assertThat(run("-v")).contains("TASK [Quiet]");
	}

	@Test
	void onlyAMissingConfirmationIsAPreview() {
		String preview = "'To continue, add -e really=yes.'";
		assertThat(run("-e", "{problems: [" + preview + "]}")).contains("PREVIEW").doesNotContain("FAILED", "Done.");
		assertThat(run("-e", "{problems: [" + preview + ", Broken.]}")).endsWith("FAILED on pg1: Stop\nBroken.");
	}

	@Test
	void aLoginWithoutRootIsOnlyMentionedAfterAFailure() throws IOException {
		Files.writeString(this.bundle.resolve("own.yml"),
				"""
						- hosts: pg1
						  gather_facts: false
						  connection: local
						  vars: {ansible_python_interpreter: "{{ ansible_playbook_python }}"}
						  tasks:
						    - command:
						        argv: [python3, -c, "import os, runpy; os.geteuid = lambda: 1000; runpy.run_path('plays/operation_host.py', run_name='__main__')",
						          "{{ {'name': 'pg1', 'addresses': []} | to_json | b64encode }}"]
						    - {fail: {msg: Permission denied}, when: broken is defined}
						- {import_playbook: plays/summary.yml, vars: {pg_ha_summary: Done.}}
						""");
		assertThat(run()).contains("Done.").doesNotContain("NO ACCESS");
		assertThat(run("-e", "broken=yes")).containsSubsequence("Permission denied", "NO ACCESS to pg1", "Add -b -K");
	}

	private String run(String... options) {
		return Playbooks.run(this.bundle, Stream.concat(Stream.of("own.yml"), Stream.of(options)).toList())
			.text()
			.strip();
	}

}
