package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.view.Ssh;

/**
 * The commands that change a cluster with the script zip's install.sh.
 *
 * @param corrects whether a pending change might have stopped a member
 * @param files what to replace, by host
 * @param shared the patch for the settings in etcd as JSON, or empty
 * @param restarts the roles to restart, in order
 * @param members the running database hosts
 * @param ttl the running cluster's ttl in seconds
 * @param added the new hosts
 */
public record ChangeCommands(Ssh ssh, boolean sameFolder, boolean corrects, Map<String, List<String>> files,
		String shared, List<String> restarts, List<String> members, int ttl, List<String> added) {

	/**
	 * The only files that a change can add to a host. Earlier releases only gave the
	 * daily unit to the hosts that take backups, and had no drop-in for nftables.
	 */
	public static final List<String> ADDABLE = List.of("/usr/local/sbin/pg-ha-daily-backup",
			"/etc/systemd/system/pg-ha-backup.service", "/etc/systemd/system/pg-ha-backup.timer",
			"/etc/systemd/system/nftables.service.d/pg-ha.conf");

	/** Without backups, a zip has none of their files. */
	public static List<String> addable(boolean backedUp) {
		return ADDABLE.stream().filter((path) -> backedUp || !path.contains("backup")).toList();
	}

	/** Returns one shell command, so that the first failure stops the rest. */
	public String chain() {
		return Templates.render("installer/script/change_commands", Map.of("change", this))
			.lines()
			.filter((line) -> !line.isBlank())
			.collect(Collectors.joining(" &&\n"));
	}

	/** The hosts that are checked before anything changes. */
	public List<String> visited() {
		return Stream.concat(this.members.stream(), this.files.keySet().stream()).distinct().toList();
	}

	public List<String> filesOf(String host) {
		return this.files.getOrDefault(host, List.of());
	}

}
