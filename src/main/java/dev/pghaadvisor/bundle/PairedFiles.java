package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adapts a cluster's folder to a bundle with two clusters, of which only one leads. */
final class PairedFiles {

	/** Playbooks that only make sense on a cluster that accepts writes. */
	private static final Set<String> LEADING = Set.of("drill.yml", "restore.yml", "upgrade.yml", "rollback.yml",
			"import.yml");

	/** Playbooks that change what both clusters share. */
	private static final Set<String> SHARED = Set.of("rotate.yml", "renew.yml", "import.yml");

	private PairedFiles() {
	}

	static List<BundleFile> of(Cluster cluster, List<BundleFile> own) {
		List<BundleFile> files = new ArrayList<>();
		for (BundleFile file : own) {
			if (cluster.second() && SHARED.contains(file.path())) {
				files.add(render(cluster, file.path(), "elsewhere"));
			}
			else if (cluster.second() && file.path().equals("README.md")) {
				files.add(render(cluster, file.path(), "readme"));
			}
			else if (LEADING.contains(file.path())) {
				files.add(startingWith("leading-site", file));
			}
			else if (file.path().equals("verify.yml")) {
				files.add(startingWith("check-site", file));
			}
			else {
				files.add(file.path().equals("rotate.yml") ? startingWith("both-sites", file) : file);
			}
		}
		files.add(render(cluster, "plays/leading-site.yml", "leading"));
		files.add(render(cluster, "plays/check-site.yml", "check"));
		files.add(render(cluster, "tasks/site-step.yml", "step"));
		files.add(render(cluster, "tasks/follow-site-step.yml", "follow"));
		if (cluster.second()) {
			files.removeIf((file) -> file.path().equals("IMPORT.md"));
		}
		else {
			files.add(render(cluster, "plays/both-sites.yml", "both"));
			files.add(render(cluster, "promote.yml", "promote"));
			files.add(render(cluster, "STANDBY.md", "guide"));
		}
		return files;
	}

	/** Imports a play between a playbook's opening comment and its first play. */
	private static BundleFile startingWith(String play, BundleFile playbook) {
		return BundleFile.plain(playbook.path(),
				playbook.text()
					.replaceFirst("(?m)^(?=- name:)",
							Templates.render("bundle/imports", Map.of("plays", List.of(play))) + "\n"));
	}

	private static BundleFile render(Cluster cluster, String path, String template) {
		return BundleFile.plain(path, Templates.render("standby/" + template, Map.of("cluster", cluster)));
	}

}
