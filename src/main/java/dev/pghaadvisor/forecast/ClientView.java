package dev.pghaadvisor.forecast;

import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Platform.EtcdApi;
import dev.pghaadvisor.rules.Design;

/**
 * Describes an outage for clients that connect per transaction, keep their session, or
 * have no timeouts. The texts follow lab observations. The codes are PostgreSQL's
 * SQLSTATEs.
 */
final class ClientView {

	private static final String FEW_READ_ONLY = " A few clients may get 25006 (read-only).";

	private static final String NO_READ_ONLY = "No read-only errors are expected.";

	private ClientView() {
	}

	static String of(Scenario scenario, Design design, ClientAccess entry, EtcdApi etcdApi, boolean synchronous) {
		boolean full = design == Design.FULL;
		return switch (scenario) {
			case POSTGRES_CRASH -> full
					? "New connections hang for up to 2 s each and then close. Open sessions close at once (57P02 or no code at all). All clients have to reconnect."
					: "New connections are refused or get 57P03 (starting up). Open sessions close at once.";
			case LEADER_POWEROFF, LEADER_NETSPLIT, SITE_CUT -> full
					? "Queries hang for about 3 s until HAProxy marks the leader down. Then sessions close, even those of clients without timeouts. "
							+ "New connections are accepted and closed at once." + FEW_READ_ONLY
					: hostLost(entry) + " Open sessions hang until the client's own timeout. "
							+ "Without tcp_user_timeout, that can take far longer than the outage.";
			case LEADER_PEERCUT -> peercut(synchronous);
			case LEADER_FREEZE ->
				"Connections are accepted and then hang. Open sessions hang too, until a timeout or until health checks close them."
						+ (full ? FEW_READ_ONLY : "");
			case LEADER_VMPAUSE -> "The same as after a power loss. " + (full
					? "Nothing more happens when the machine resumes, because HAProxy has closed its sessions."
					: (entry != ClientAccess.KEEPALIVED)
							? "When the machine resumes, a session that stayed open can write for a moment. "
									+ (synchronous ? "Those writes aren't confirmed." : "Those writes are lost.")
							: "When the machine resumes, there is a second outage of up to 5 s, and the old leader returns a few 25006 errors (read-only).");
			case PATRONI_KILL ->
				full ? "Sessions may close once. New connections are closed at once for a second or two."
						: "Clients notice nothing if Patroni is back before health checks fail.";
			case SWITCHOVER -> full
					? "Sessions end with 57P01. New connections hang for up to 2 s each, then work. " + NO_READ_ONLY
					: "Sessions end with 57P01. New connections get 57P03, then are refused, then work. " + (entry
						.balanced()
								? "Some load balancers use any host while none is healthy. A few writes then fail with 25006 (read-only)."
								: NO_READ_ONLY);
			case REPLICA_POWEROFF -> (synchronous
					? "If the replica was the synchronous standby, commits hang until Patroni drops it, and then complete. "
					: "Writers notice nothing. ") + reads(full);
			case ETCD_MEMBER_KILL, WITNESS_POWEROFF -> "Clients notice nothing.";
			case ETCD_QUORUM_LOSS ->
				"Clients notice nothing while every database host answers. If one is down too, writes fail with 25006 (read-only) or are refused until etcd is back. "
						+ (full ? "Reads continue." : "Replicas still answer reads.");
			case KEEPALIVED_KILL -> full
					? "There is a short pause while the VIP moves to the other HAProxy host. Sessions through the first host are reset."
					: "Connection attempts time out until the VIP is back on the same host. Open sessions may survive.";
			case HAPROXY_KILL ->
				"All sessions through that HAProxy close. New connections are refused for a moment. The first connections after the restart may reach a replica and get 25006 (read-only).";
			case LB_POWEROFF -> switch (entry) {
				case KEEPALIVED ->
					"Sessions hang until the VIP has moved, and then they are reset. New connections time out until then.";
				case CLOUD_LB, EXTERNAL_LB ->
					"Sessions through that host hang until the load balancer or the client's own timeout closes them. New connections time out until the probes notice.";
				case MULTI_HOST ->
					"Sessions through that host hang until the client's own timeout. New connections switch to another host after their connect timeout.";
			};
			case DISK_FULL ->
				"Writes fail with 53100 (disk full). Then sessions close, and new connections keep getting 57P03.";
			case RESTART_ALL ->
				"No host answers until it has booted. Then the first connections may get 25006 (read-only) for up to 3 s.";
			case ETCD_LEADER_PAUSE -> (synchronous ? "Commits may hang while the host is paused, but they don't fail."
					: "Writers notice nothing.")
					+ ((etcdApi == EtcdApi.V3)
							? " In rare cases, Patroni 4.0.7 restarts PostgreSQL on the leader, which looks like a crash."
							: "")
					+ (full ? " Readers on that host hang for about 5 s, until health checks exclude it." : "");
			case SLOW_READER -> "The slow client gets all its data. Other clients notice nothing.";
			case REPLICA_REBUILD ->
				(synchronous ? "Commits may hang for a few seconds at the start, but they don't fail. "
						: "Writers notice nothing. ") + reads(full);
			case BOTH_LOST, ALL_DARK ->
				"The same as after a power loss, until hosts are back. Then the first connections may get 25006 (read-only) for a moment.";
			case FAILOVER_AGAIN -> "The same as after a power loss, twice." + (full ? FEW_READ_ONLY : "");
			case LEADER_LOSSY ->
				(full ? "Sessions close now and then. New connections are closed at once, some for tens of seconds."
						: "Statements and connection attempts take seconds. Some exceed the client's timeouts.")
						+ " If the leader changes, a few writes fail with 25006 (read-only).";
		};
	}

	private static String hostLost(ClientAccess entry) {
		return switch (entry) {
			case KEEPALIVED -> "New connections time out, because no host has the VIP.";
			case CLOUD_LB, EXTERNAL_LB ->
				"New connections time out until the load balancer's probes notice. If no host is healthy, some load balancers use any host, and writes fail with 25006 (read-only).";
			case MULTI_HOST ->
				"Drivers wait for the failed host until their connect timeout. Then they reject the replicas until one of them leads.";
		};
	}

	private static String peercut(boolean synchronous) {
		String fenced = " Then the old leader is read-only (25006) for up to 2 s, and sessions close.";
		return synchronous
				? "Commits hang on the old leader and aren't confirmed." + fenced
						+ " No committed transaction is lost, except where a client cancelled the wait."
				: "Writes still succeed for a while, but they are lost afterwards." + fenced;
	}

	private static String reads(boolean full) {
		return full ? "Readers on that replica are disconnected and find another replica within seconds."
				: "Any readers on that replica hang until they time out, and then find another replica.";
	}

}
