package dev.pghaadvisor.lab.drill;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

import dev.pghaadvisor.lab.client.Applications;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.network.Urls;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.support.Output;

/**
 * Monitors and queries a deployed cluster. Commands run out of band because a drill might
 * have cut the network.
 */
public final class RunningCluster {

	private static final String LEADER_LOOP = "journalctl -u patroni -o short-unix --no-pager -n 400 "
			+ "| grep 'the leader with the lock' | tail -n 1 | cut -d' ' -f1";

	private final Servers servers;

	private final ClusterPlan plan;

	private final Applications applications;

	private final Map<String, List<Watch>> watches = new LinkedHashMap<>();

	/** Hosts that are currently unreachable. */
	private final Set<String> away = new HashSet<>();

	RunningCluster(Servers servers, ClusterPlan plan, Applications applications) {
		this.servers = servers;
		this.plan = plan;
		this.applications = applications;
		servers.give("watch.py", Deployment.script("watch.py"));
		plan.hosts().stream().map((host) -> host.name().value()).forEach(this::watch);
	}

	void watch(String name) {
		boolean database = this.plan.host(name).has(Role.POSTGRESQL);
		if (database || this.plan.host(name).has(Role.KEEPALIVED)) {
			String address = this.plan.inventory().vip().address().toString();
			this.watches.computeIfAbsent(name, (key) -> new ArrayList<>())
				.add(Watch.start(this.servers.beside(name), address, database ? address(name) : "",
						this.plan.transport()));
		}
	}

	void stopWatching(String host) {
		this.watches.getOrDefault(host, List.of()).forEach(Watch::close);
	}

	void stopWatchingAll() {
		this.watches.values().forEach((each) -> each.forEach(Watch::close));
	}

	/** Returns false if the host was already unreachable. */
	boolean markUnreachable(String host) {
		return this.away.add(host);
	}

	void markReachable(String host) {
		this.away.remove(host);
	}

	/** The states of all hosts on a shared timeline. */
	Map<String, List<Watch.Seen>> seen() {
		Map<String, List<Watch.Seen>> seen = new LinkedHashMap<>();
		this.watches.forEach(
				(name, watches) -> seen.put(name, watches.stream().flatMap((watch) -> watch.seen().stream()).toList()));
		return seen;
	}

	/** Returns the leader, waiting for one if necessary. */
	public String leader() {
		for (int attempt = 0; attempt < 60; attempt++) {
			Output answer = this.servers.machine(reachable())
				.inside("sh", "-c", "pg-ha-cluster leader")
				.within(30)
				.run();
			if (!answer.failed()) {
				return answer.text().strip();
			}
			Stage.pause(1);
		}
		return ask(reachable(), "pg-ha-cluster leader");
	}

	/** The etcd leader, or empty if there is none. */
	Optional<String> etcdLeader() {
		return names(Role.ETCD).stream()
			.filter((name) -> !this.away.contains(name))
			.filter((name) -> ask(name, etcdctl() + "-w simple endpoint status | cut -d, -f5").strip().equals("true"))
			.findFirst();
	}

	String etcdctl() {
		return ((this.plan.transport() == Transport.TLS) ? "pg-ha-etcdctl" : "etcdctl")
				+ " --command-timeout=5s --endpoints=" + this.plan.urls().etcd(Urls.LOOPBACK) + " ";
	}

	Optional<String> holder() {
		for (Map.Entry<String, List<Watch.Seen>> each : seen().entrySet()) {
			List<Watch.Seen> seen = each.getValue();
			if (!seen.isEmpty() && seen.getLast().address()) {
				return Optional.of(each.getKey());
			}
		}
		return Optional.empty();
	}

	/** The time of the leader's last Patroni loop, in seconds since the epoch. */
	double lastLoop(String leader) {
		String time = ask(leader, LEADER_LOOP);
		return time.isEmpty() ? System.currentTimeMillis() / 1000.0 : Double.parseDouble(time);
	}

	/**
	 * Returns whether there is one leader, all replicas are streaming from it, and both
	 * writers can commit.
	 */
	boolean healthy() {
		return this.away.isEmpty() && this.applications.write()
				&& !this.servers.machine(reachable())
					.inside("sh", "-c", "pg-ha-cluster healthy")
					.within(30)
					.run()
					.failed();
	}

	/**
	 * Reads the committed row numbers from the leader, starting at the given number. The
	 * replicas don't have to be streaming.
	 */
	Set<String> rows(long from) {
		String rows = this.servers.machine(writable())
			.inside("sh", "-c",
					"cd / && runuser -u postgres -- psql -XAtq -F' ' -d " + this.plan.inventory().database()
							+ " -c 'SELECT client, number FROM drill WHERE number >= " + from + "'")
			.run()
			.orThrow();
		return new HashSet<>(rows.lines().toList());
	}

	String writable() {
		return names(Role.POSTGRESQL).stream()
			.filter((name) -> !this.away.contains(name))
			.filter((name) -> ask(name, "runuser -u postgres -- psql -XAtqc 'SELECT NOT pg_is_in_recovery()' || true")
				.equals("t"))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("No database accepts writes"));
	}

	/** Waits for the condition and returns false on timeout. */
	boolean becomes(BooleanSupplier condition, int within) {
		long giveUp = System.nanoTime() + within * 1_000_000_000L;
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() > giveUp) {
				return false;
			}
			Stage.pause(1);
		}
		return true;
	}

	public void mustBecome(BooleanSupplier condition, int within, String words) {
		if (!becomes(condition, within)) {
			throw new IllegalStateException("Not within " + within + " s: " + words + "\n"
					+ this.servers.machine(reachable())
						.inside("sh", "-c", "hactl list; pg-ha-cluster healthy; journalctl -n 30 --no-pager")
						.run()
						.text());
		}
	}

	/** The other members and etcd hosts, excluding dedicated proxies. */
	List<String> peers(String host) {
		return this.plan.hosts()
			.stream()
			.filter((other) -> other.has(Role.POSTGRESQL) || other.has(Role.ETCD))
			.map((other) -> other.name().value())
			.filter((name) -> !name.equals(host))
			.toList();
	}

	List<String> names(Role role) {
		return this.plan.with(role).stream().map((host) -> host.name().value()).toList();
	}

	String address(String name) {
		return this.plan.host(name).address().toString();
	}

	private String reachable() {
		return names(Role.POSTGRESQL).stream().filter((name) -> !this.away.contains(name)).findFirst().orElseThrow();
	}

	String ask(String host, String commandLine) {
		return in(host, commandLine).strip();
	}

	boolean answers(String host, String commandLine) {
		return !this.servers.machine(host).inside("sh", "-c", commandLine).run().failed();
	}

	String in(String host, String commandLine) {
		return this.servers.machine(host).inside("sh", "-c", "cd / && { " + commandLine + "\n}").run().orThrow();
	}

	/** The running version of each program. */
	public Map<String, String> versions() {
		Map<String, String> packages = new LinkedHashMap<>();
		packages.put("postgresql", "postgresql-" + this.plan.shape().platform().postgresql());
		packages.put("patroni", "patroni");
		packages.put("etcd", "etcd-server");
		packages.put("haproxy", "haproxy");
		packages.put("keepalived", "keepalived");
		packages.put("pgbouncer", "pgbouncer");
		packages.put("pgbackrest", "pgbackrest");
		Map<String, String> versions = new LinkedHashMap<>();
		packages.forEach((program, name) -> this.plan.hosts()
			.stream()
			.map((host) -> ask(host.name().value(),
					"dpkg-query -W -f '${db:Status-Status} ${Version}' " + name + " 2>/dev/null || true"))
			.filter((answer) -> answer.startsWith("installed "))
			.findFirst()
			.ifPresent((answer) -> versions.put(program, answer.substring("installed ".length()))));
		return versions;
	}

}
