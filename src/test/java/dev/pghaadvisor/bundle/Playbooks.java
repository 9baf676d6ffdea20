package dev.pghaadvisor.bundle;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Requirement;
import org.yaml.snakeyaml.Yaml;

/** Finds a bundle's plays and tasks, and runs Ansible on this machine. */
final class Playbooks {

	private Playbooks() {
	}

	/** Returns the files that contain plays or tasks. */
	static Stream<BundleFile> of(Bundle bundle) {
		return bundle.files().values().stream().filter(Playbooks::isOne);
	}

	static boolean isOne(BundleFile file) {
		return file.path().matches("(?!(second/)?hosts/).*\\.ya?ml")
				&& file.text().lines().anyMatch((line) -> line.startsWith("- "));
	}

	/** Generated playbooks only import other files. */
	static boolean hasTasks(BundleFile file) {
		return isOne(file) && file.text().replace("ansible.builtin.import_playbook", "").contains("ansible.builtin.");
	}

	/** Returns every mapping in a file: plays, tasks and their arguments. */
	static Stream<Map<?, ?>> mappings(BundleFile file) {
		return within(new Yaml().load(file.text()));
	}

	private static Stream<Map<?, ?>> within(Object node) {
		if (node instanceof Map<?, ?> map) {
			return Stream.concat(Stream.of(map), map.values().stream().flatMap(Playbooks::within));
		}
		return (node instanceof List<?> list) ? list.stream().flatMap(Playbooks::within) : Stream.empty();
	}

	/** Runs Debian's ansible-playbook, or the one that {@code -Dansible=PATH} names. */
	static Output run(Path folder, List<String> arguments) {
		Map<String, String> environment = new HashMap<>(System.getenv());
		if (System.getProperty("ansible") == null) {
			Requirement.PROGRAMS.addTo(environment);
		}
		return new Command(arguments, environment, folder, 300)
			.after(List.of("env", "LC_ALL=C.UTF-8", System.getProperty("ansible", "ansible-playbook")))
			.run();
	}

}
