package dev.pghaadvisor.web.files;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;

/** The first copy of a file that makes the design, without its comments. */
public record MainConfig(String title, String host, String name, String text) {

	public static List<MainConfig> of(ClusterPlan plan) {
		SortedMap<String, byte[]> files = new TreeMap<>();
		Components.forHosts(plan).forEach((file) -> files.put(file.path(), file.bytes()));
		return FileTree.configs(files, "")
			.stream()
			.map((config) -> new MainConfig(config.title(), FileTree.host(config.path()), FileTree.name(config.path()),
					new String(Objects.requireNonNull(files.get(config.path())), StandardCharsets.UTF_8)
						.replaceAll("(?m)^\\h*#(?!!).*\\n", "")
						.strip()))
			.toList();
	}

}
