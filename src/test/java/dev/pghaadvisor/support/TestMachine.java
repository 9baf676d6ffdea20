package dev.pghaadvisor.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Facts about the test machine that determine what can be installed.
 *
 * @param root whether the tests run as root
 * @param debian whether packages come from apt
 * @param complete whether a skipped test counts as a failure
 */
record TestMachine(boolean root, boolean debian, boolean complete) {

	/** Detects the properties of the current machine. */
	static TestMachine here() {
		return new TestMachine("root".equals(System.getProperty("user.name")),
				Files.isExecutable(Path.of("/usr/bin/apt-get")), Boolean.getBoolean("advisor.tests.complete"));
	}

	/** Installs the missing tools. Requires network access. */
	static void install(List<Tool> tools) {
		List<String> install = new ArrayList<>(List.of("apt-get", "install", "-y", "-q", "--no-install-recommends"));
		tools.stream().map(Tool::debianPackage).distinct().forEach(install::add);
		Command command = Command.of(install).with("DEBIAN_FRONTEND", "noninteractive").within(600);
		if (command.run().failed()) {
			Command.of("apt-get", "update", "-q").within(300).run();
			command.run().orThrow();
		}
	}

}
