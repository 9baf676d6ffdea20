package dev.pghaadvisor.lab;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.network.Urls;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import org.jspecify.annotations.Nullable;

/**
 * A deployed cluster with its applications, fault injection and monitoring. Faults are
 * injected out of band because a drill might have cut the network.
 */
final class Stage implements AutoCloseable {

	private static final String LEADER_LOOP = "journalctl -u patroni -o short-unix --no-pager -n 400 "
			+ "| grep 'the leader with the lock' | tail -n 1 | cut -d' ' -f1";

	private final Servers servers;

	private final ClusterPlan plan;

	private final ClientEndpoint endpoint;

	private final Applications applications;

	private final Map<String, List<Watch>> watches = new LinkedHashMap<>();

	/** Hosts that are currently unreachable. */
	private final Set<String> away = new HashSet<>();

	private int stalls;

	private final String password;

	private @Nullable SlowReader slow;

	private @Nullable LostClient lost;

	private Stage(Servers servers, ClusterPlan plan, ClientEndpoint endpoint, Applications applications,
			String password) {
		this.endpoint = endpoint;
		this.password = password;
		this.servers = servers;
		this.plan = plan;
		this.applications = applications;
		servers.give("watch.py", Deployment.resource("/lab/watch.py"));
		plan.hosts().stream().map((host) -> host.name().value()).forEach(this::watch);
	}

	/** Starts the applications and waits until their requests succeed. */
	static Stage set(Servers servers, ClusterPlan plan, String password) {
		ClientEndpoint endpoint = ClientEndpoint.open(servers, plan);
		Stage stage = new Stage(servers, plan, endpoint, Applications.start(servers, plan, endpoint, password),
				password);
		stage.mustBecome(stage.applications::write, 120, "the applications write");
		return stage;
	}

	private void watch(String name) {
		boolean database = this.plan.host(name).has(Role.POSTGRESQL);
		if (database || this.plan.host(name).has(Role.KEEPALIVED)) {
			String address = this.plan.inventory().vip().address().toString();
			this.watches.computeIfAbsent(name, (key) -> new ArrayList<>())
				.add(Watch.start(this.servers.beside(name), address, database ? address(name) : "",
						this.plan.transport()));
		}
	}

	ClusterPlan plan() {
		return this.plan;
	}

	Applications applications() {
		return this.applications;
	}

	/** The states of all hosts on a shared timeline. */
	Map<String, List<Watch.Seen>> seen() {
		Map<String, List<Watch.Seen>> seen = new LinkedHashMap<>();
		this.watches.forEach(
				(name, watches) -> seen.put(name, watches.stream().flatMap((watch) -> watch.seen().stream()).toList()));
		return seen;
	}

	/** The hosts that currently match each target. */
	Map<Target, List<String>> cast() {
		Map<Target, List<String>> cast = new EnumMap<>(Target.class);
		String leader = leader();
		cast.put(Target.LEADER, List.of(leader));
		mustBecome(this::healthy, 120, "one member leads and the others follow");
		// With only two database hosts, there is no synchronous standby until Patroni's
		// next loop.
		mustBecome(() -> answers(leader, "pg-ha-cluster candidate"), 60, "a member can take over");
		cast.put(Target.REPLICA, List.of(ask(leader, "pg-ha-cluster candidate")));
		List<String> every = this.plan.hosts().stream().map((host) -> host.name().value()).toList();
		cast.put(Target.EVERY_HOST, every);
		cast.put(Target.EVERY_OTHER_HOST, every.stream().filter((name) -> !name.equals(leader)).toList());
		cast.put(Target.CLIENT, List.of("client"));
		cast.put(Target.WITNESS,
				this.plan.hosts()
					.stream()
					.filter((host) -> this.plan.shape().footprint().hasWitness() && !host.has(Role.POSTGRESQL))
					.map((host) -> host.name().value())
					.toList());
		cast.put(Target.LEADER_SITE,
				this.plan.hosts()
					.stream()
					.filter((host) -> this.plan.site(host) != null
							&& Objects.equals(this.plan.site(host), this.plan.site(this.plan.host(leader))))
					.map((host) -> host.name().value())
					.toList());
		List<String> members = names(Role.ETCD);
		String etcdLeader = etcdLeader().orElse(members.get(0));
		cast.put(Target.ETCD_LEADER, List.of(etcdLeader));
		List<String> most = new ArrayList<>(List.of(etcdLeader));
		members.stream().filter((name) -> !name.equals(etcdLeader)).limit(members.size() / 2).forEach(most::add);
		cast.put(Target.MOST_OF_ETCD, most);
		cast.put(Target.WAY_IN, (this.plan.shape().entry() != ClientAccess.KEEPALIVED) ? List.of()
				: List.of(holder().orElseThrow(() -> new IllegalStateException("No host has the VIP"))));
		return cast;
	}

	/** Resolves a target that is assigned on first use. */
	List<String> next(Target target) {
		return switch (target) {
			case NEXT_LEADER -> List.of(writable());
			case NEXT_ETCD_LEADER -> {
				mustBecome(() -> etcdLeader().isPresent(), 30, "etcd has a leader");
				yield List.of(etcdLeader().orElseThrow());
			}
			case CURRENT_LEADER, CURRENT_ETCD_LEADER, LEADER, REPLICA, WITNESS, LEADER_SITE, WAY_IN, ETCD_LEADER,
					MOST_OF_ETCD, EVERY_HOST, EVERY_OTHER_HOST, CLIENT ->
				throw new IllegalStateException(target + " is not one that is looked up once");
		};
	}

	/** Returns the leader, waiting for one if necessary. */
	String leader() {
		for (int attempt = 0; attempt < 60; attempt++) {
			Output answer = this.servers.machine(reachable())
				.inside("sh", "-c", "pg-ha-cluster leader")
				.within(30)
				.run();
			if (!answer.failed()) {
				return answer.text().strip();
			}
			pause(1);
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

	private String etcdctl() {
		return ((this.plan.transport() == Transport.TLS) ? "pg-ha-etcdctl" : "etcdctl")
				+ " --command-timeout=5s --endpoints=" + this.plan.urls().etcd(Urls.LOOPBACK) + " ";
	}

	private Optional<String> holder() {
		for (Map.Entry<String, List<Watch.Seen>> each : seen().entrySet()) {
			List<Watch.Seen> seen = each.getValue();
			if (!seen.isEmpty() && seen.get(seen.size() - 1).address()) {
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

	private String writable() {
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
			pause(0.25);
		}
		return true;
	}

	void mustBecome(BooleanSupplier condition, int within, String words) {
		if (!becomes(condition, within)) {
			throw new IllegalStateException("Not within " + within + " s: " + words + "\n"
					+ this.servers.machine(reachable())
						.inside("sh", "-c", "hactl list; pg-ha-cluster healthy; journalctl -n 30 --no-pager")
						.run()
						.text());
		}
	}

	static void pause(double seconds) {
		try {
			Thread.sleep(Math.max(0, Math.round(seconds * 1000)));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted", ex);
		}
	}

	void act(Action action, Collection<String> hosts) {
		if (hosts.isEmpty()) {
			throw new IllegalArgumentException("No target host for " + action + " in " + this.plan.shape().id());
		}
		hosts.forEach((host) -> act(action, host));
	}

	private void act(Action action, String host) {
		switch (action) {
			case POWER_OFF -> {
				if (!this.away.add(host)) {
					throw new IllegalStateException(host + " is away already");
				}
				this.servers.powerOff(host);
				this.watches.getOrDefault(host, List.of()).forEach(Watch::close);
			}
			case POWER_ON -> {
				this.servers.powerOn(host, address(host));
				watch(host);
				this.away.remove(host);
			}
			case CUT -> this.servers.network().cut(host);
			case HEAL -> this.servers.network().heal(host);
			case CUT_FROM_PEERS -> {
				List<String> peers = peers(host);
				this.servers.network().deafen(host, peers.stream().map(this::address).toList());
				peers.forEach((peer) -> this.servers.network().deafen(peer, List.of(address(host))));
			}
			case HEAL_PEERS -> {
				this.servers.network().hear(host);
				peers(host).forEach(this.servers.network()::hear);
			}
			case DEAFEN -> this.servers.network().deafen(host, peers(host).stream().map(this::address).toList());
			case MUTE -> peers(host).forEach((peer) -> this.servers.network().deafen(peer, List.of(address(host))));
			case HEAR -> this.servers.network().hear(host);
			case BE_HEARD -> peers(host).forEach(this.servers.network()::hear);
			case PAUSE -> {
				this.away.add(host);
				this.servers.machine(host).pause();
			}
			case RESUME -> {
				this.servers.machine(host).resume();
				this.away.remove(host);
			}
			case STALL -> {
				act(Action.PAUSE, host);
				pause(1.5 + this.stalls * 7 % 16 / 10.0);
				this.stalls++;
				act(Action.RESUME, host);
			}
			case FREEZE -> {
				this.away.add(host);
				in(host, "pkill -STOP -u postgres");
			}
			case THAW -> {
				in(host, "pkill -CONT -u postgres");
				this.away.remove(host);
			}
			case CRASH_POSTGRESQL -> in(host, "kill -KILL $(head -n 1 /var/lib/postgresql/*/*/postmaster.pid)");
			case KILL_PATRONI -> kill(host, "patroni", "main");
			case KILL_ETCD -> kill(host, "etcd", "all");
			case KILL_KEEPALIVED -> kill(host, "keepalived", "all");
			case KILL_HAPROXY -> kill(host, "haproxy", "all");
			case KILL_SESSIONS -> in(host, "runuser -u postgres -- psql -XAtqc \"SELECT pg_terminate_backend(pid) "
					+ "FROM pg_stat_activity WHERE usename = '" + this.plan.inventory().applicationUser() + "'\"");
			case KILL_BACKEND -> in(host,
					"kill -KILL $(runuser -u postgres -- psql -XAtqc \"SELECT pid "
							+ "FROM pg_stat_activity WHERE usename = '" + this.plan.inventory().applicationUser()
							+ "' LIMIT 1\")");
			case STOP_KEEPALIVED -> onlyWith(Role.KEEPALIVED, host, "systemctl stop keepalived");
			case START_KEEPALIVED -> onlyWith(Role.KEEPALIVED, host, "systemctl start keepalived");
			case REMOVE_DATA -> in(host, "rm -rf /var/lib/postgresql/*/*/*");
			case WIPE_ETCD -> onlyWith(Role.ETCD, host,
					"systemctl stop etcd && mv /var/lib/etcd /root/kept-etcd && systemctl start --no-block etcd");
			case RESTORE_ETCD -> onlyWith(Role.ETCD, host,
					"systemctl stop etcd && rm -rf /var/lib/etcd && mv /root/kept-etcd /var/lib/etcd "
							+ "&& systemctl start --no-block etcd");
			case FORGE_ADVERTS -> this.servers.beside("client").command(forgery()).within(60).run().orThrow();
			case STOP_ETCD -> in(host, "systemctl stop etcd");
			case START_ETCD -> in(host, "systemctl start --no-block etcd");
			case LOSE_PACKETS -> this.servers.network().lose(host, 30);
			case DELIVER_PACKETS -> this.servers.network().deliver(host);
			case LIMIT_LINK -> this.servers.network().limit(host, 50);
			case FREE_LINK -> this.servers.network().free(host);
			case FILL_DISK -> in(host, FILL);
			case FREE_DISK -> in(host, "rm -f /var/lib/postgresql/ballast*");
			case SWITCH_OVER -> switchOver(host);
			case CONFIRM_NOTHING -> confirmNothing(host);
			case TAKE_WAY_IN -> takeWayIn(host);
			case LEAD_ETCD -> leadEtcd(host);
			// Generating hundreds of megabytes of random text keeps a CPU busy for a
			// while.
			case GROW -> this.servers.machine(host)
				.inside("sh", "-c", "cd / && { " + GROW.formatted(this.plan.inventory().database()) + "\n}")
				.within(300)
				.run()
				.orThrow();
			case COPY_ANEW -> in(host, "hactl reinit " + this.plan.inventory().cluster() + " " + host + " --force");
			case READ_SLOWLY -> this.slow = SlowReader.start(this.servers, this.plan, this.endpoint, this.password);
			case VANISH -> {
				this.lost = LostClient.start(this.servers, this.plan, this.endpoint, this.password);
				this.lost.vanish();
			}
		}
	}

	/** Inserts incompressible rows so that copying the database takes a while. */
	private static final String GROW = """
			runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 -d %s <<'END'
			DROP TABLE IF EXISTS ballast;
			CREATE TABLE ballast AS
				SELECT string_agg(md5(random()::text), '') AS stuff FROM generate_series(1, 6400000) AS n GROUP BY n / 64;
			END""";

	/**
	 * Makes the host the etcd leader. The timer might move leadership again later, but
	 * never away from a replica's host.
	 */
	private void leadEtcd(String host) {
		if (!names(Role.ETCD).contains(host)) {
			return;
		}
		String me = ask(host, etcdctl() + "-w simple endpoint status | cut -d, -f2").strip();
		mustBecome(() -> {
			Optional<String> leader = etcdLeader();
			// Another member might have been elected since the last check.
			leader.filter((name) -> !name.equals(host))
				.ifPresent((name) -> answers(name, etcdctl() + "move-leader " + me));
			return leader.filter(host::equals).isPresent();
		}, 30, host + " leads etcd");
	}

	/** Returns whether the slow client received its full result. */
	boolean served() {
		SlowReader reader = this.slow;
		return reader != null && reader.served();
	}

	/** Returns whether every member has closed the vanished client's sessions. */
	boolean givenUp() {
		LostClient client = this.lost;
		return client != null && names(Role.POSTGRESQL).stream()
			.allMatch((name) -> ask(name, "runuser -u postgres -- psql -XAtqc \"SELECT count(*) FROM pg_stat_activity "
					+ "WHERE application_name = '" + LostClient.NAME + "'\"")
				.equals("0"));
	}

	/** Cleans up the client that a drill started. */
	void dismiss() {
		if (this.slow != null) {
			this.slow.close();
			this.slow = null;
		}
		if (this.lost != null) {
			this.lost.close();
			this.lost = null;
		}
	}

	/** Fills the disk, then advances the WAL until PostgreSQL needs a new segment. */
	private static final String FILL = """
			cd /var/lib/postgresql
			free=$(df --output=avail -B 1 . | tail -n 1)
			fallocate -l "$free" ballast || head -c "$free" /dev/zero >ballast || true
			dd if=/dev/zero of=ballast-rest bs=4096 2>/dev/null || true
			for file in $(seq 200); do
				runuser -u postgres -- psql -XAtqc 'SELECT pg_switch_wal()' >/dev/null 2>&1 || break
				sleep 0.1
			done
			""";

	/** Blocks the other hosts from holding the VIP until it has moved to this host. */
	private void takeWayIn(String host) {
		if (!names(Role.HAPROXY).contains(host)) {
			return;
		}
		List<String> others = names(Role.KEEPALIVED).stream().filter((name) -> !name.equals(host)).toList();
		others.forEach((name) -> in(name, "systemctl stop keepalived"));
		mustBecome(() -> holder().filter(host::equals).isPresent(), 30, host + " has the virtual address");
		others.forEach((name) -> in(name, "systemctl start keepalived"));
	}

	private void switchOver(String leader) {
		mustBecome(() -> answers(leader, "pg-ha-cluster candidate"), 30, "a member can take over");
		String candidate = ask(leader, "pg-ha-cluster candidate");
		in(leader, "hactl switchover " + this.plan.inventory().cluster() + " --leader " + leader + " --candidate "
				+ candidate + " --force");
	}

	/** Requires wal_level = logical, which means restarting every member. */
	private void confirmNothing(String leader) {
		in(leader, "hactl edit-config --force -p wal_level=logical");
		mustBecome(() -> answers(leader, "hactl list | grep -q 'Pending restart'"), 60, "members ask for a restart");
		in(leader, "hactl restart " + this.plan.inventory().cluster() + " --force");
		mustBecome(this::healthy, 120, "the cluster is healthy after the restart");
		String program = "/usr/local/lib/silent_reader.py";
		in(leader, "cat >" + program + " <<'END'\n"
				+ new String(Deployment.resource("/lab/silent_reader.py"), StandardCharsets.UTF_8) + "END");
		in(leader, "systemd-run --unit=silent-reader --uid=postgres python3 " + program + " "
				+ this.plan.inventory().database());
		mustBecome(() -> ask(leader,
				"runuser -u postgres -- psql -XAtqc \"SELECT active FROM pg_replication_slots WHERE slot_name = 'silent'\"")
			.equals("t"), 30, "the logical reader is connected");
	}

	private void onlyWith(Role role, String host, String commandLine) {
		if (names(role).contains(host)) {
			in(host, commandLine);
		}
	}

	/**
	 * Sends VRRP advertisements with the cluster's virtual router ID to all possible
	 * listeners.
	 */
	private String[] forgery() {
		this.servers.give("forge_adverts.py", Deployment.resource("/lab/forge_adverts.py"));
		List<String> words = new ArrayList<>(List.of("python3", "/home/ops/forge_adverts.py",
				String.valueOf(this.plan.inventory().virtualRouterId()),
				this.plan.inventory().vip().address().toString()));
		names(Role.KEEPALIVED).stream().map(this::address).forEach(words::add);
		return words.toArray(String[]::new);
	}

	private void kill(String host, String unit, String whom) {
		in(host, "systemctl kill --signal=KILL --kill-whom=" + whom + " " + unit);
	}

	/** The other members and etcd hosts, excluding dedicated proxies. */
	private List<String> peers(String host) {
		return this.plan.hosts()
			.stream()
			.filter((other) -> other.has(Role.POSTGRESQL) || other.has(Role.ETCD))
			.map((other) -> other.name().value())
			.filter((name) -> !name.equals(host))
			.toList();
	}

	private List<String> names(Role role) {
		return this.plan.with(role).stream().map((host) -> host.name().value()).toList();
	}

	private String address(String name) {
		return this.plan.host(name).address().toString();
	}

	private String reachable() {
		return names(Role.POSTGRESQL).stream().filter((name) -> !this.away.contains(name)).findFirst().orElseThrow();
	}

	private String ask(String host, String commandLine) {
		return in(host, commandLine).strip();
	}

	private boolean answers(String host, String commandLine) {
		return !this.servers.machine(host).inside("sh", "-c", commandLine).run().failed();
	}

	private String in(String host, String commandLine) {
		return this.servers.machine(host).inside("sh", "-c", "cd / && { " + commandLine + "\n}").run().orThrow();
	}

	/** The running version of each program. */
	Map<String, String> versions() {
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

	@Override
	public void close() {
		dismiss();
		this.applications.close();
		this.endpoint.close();
		this.watches.values().forEach((each) -> each.forEach(Watch::close));
	}

}
