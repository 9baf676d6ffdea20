package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.List;

/**
 * The plays that site.yml, verify.yml and reshape.yml import, in order. A component takes
 * part through files that are named after it, such as {@code plays/start-etcd.yml}.
 *
 * @param cluster the cluster
 */
public record Plays(Cluster cluster) {

	/**
	 * The "apply" plays wait until all replicas stream. Cloning a large database takes
	 * hours, so the "start" plays let clients in before that.
	 */
	public List<String> site() {
		List<String> plays = new ArrayList<>(List.of("files"));
		if (this.cluster.paired()) {
			plays.add(plays.indexOf("files"), "rebuild-standby");
		}
		plays.addAll(ofComponents("start"));
		plays.addAll(ofComponents("apply"));
		plays.add("endpoint");
		return plays;
	}

	/** The "use" plays connect as applications do. */
	public List<String> verify() {
		List<String> plays = new ArrayList<>(this.cluster.paired() ? List.of("check-site") : List.of());
		plays.addAll(ofComponents("verify"));
		plays.add("use-endpoint");
		plays.addAll(ofComponents("use"));
		return plays;
	}

	public List<String> reshape() {
		List<String> rest = site();
		rest.remove("rebuild-standby");
		List<String> plays = new ArrayList<>(List.of("reshape-plan"));
		plays.addAll(take(rest, "files", "start-tls"));
		plays.add("reshape-retire");
		if (this.cluster.plan().inventory().wasSimple()) {
			plays.add("reshape-to-full");
		}
		plays.addAll(take(rest, "start-host"));
		plays.add("reshape-admit");
		// etcd only restarts in a healthy cluster, so it comes after the new replicas.
		List<String> last = take(rest, "start-etcd", "endpoint");
		plays.addAll(rest);
		plays.addAll(last);
		return plays;
	}

	private static List<String> take(List<String> plays, String... wanted) {
		List<String> taken = plays.stream().filter(List.of(wanted)::contains).toList();
		plays.removeAll(taken);
		return taken;
	}

	private List<String> ofComponents(String stage) {
		return this.cluster.components()
			.stream()
			.filter((component) -> component.needsPlays(this.cluster))
			.map((component) -> stage + "-" + component.id())
			.filter((play) -> AnsibleFiles.has("plays/" + play + ".yml"))
			.toList();
	}

}
