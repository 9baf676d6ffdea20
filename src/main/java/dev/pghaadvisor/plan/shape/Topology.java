package dev.pghaadvisor.plan.shape;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Failover;
import dev.pghaadvisor.text.Message;

/**
 * A cluster's topology: the roles of each host. Quorum and the failures that the cluster
 * survives follow from these roles.
 *
 * @param roles each host's roles, in inventory order. If no host runs etcd, the cluster
 * uses an existing etcd
 */
public record Topology(List<Set<Role>> roles) {

	/** The roles that users assign. The other programs follow from the design. */
	public static final List<Role> ASSIGNED = List.of(Role.POSTGRESQL, Role.ETCD, Role.HAPROXY);

	public static final int MOST_DATABASES = 16;

	private static final int MOST_PROXIES = 8;

	private static final int SITES = 3;

	private static final Pattern GROUP = Pattern
		.compile("([1-9][0-9]?)((?:db|etcd|haproxy)(?:_(?:etcd|haproxy)){0,2})");

	public Topology {
		roles = roles.stream().map(Set::copyOf).toList();
		if (roles.stream().anyMatch(Set::isEmpty)) {
			throw new IllegalArgumentException("Every host needs a role");
		}
		if (roles.stream().noneMatch((host) -> host.contains(Role.POSTGRESQL))) {
			throw new IllegalArgumentException("At least one host must run PostgreSQL");
		}
	}

	/** Returns these nodes followed by more hosts with the given roles. */
	public Topology plus(int hosts, Role... more) {
		List<Set<Role>> all = new ArrayList<>(this.roles);
		all.addAll(Collections.nCopies(hosts, Set.of(more)));
		return new Topology(all);
	}

	/** The same databases and etcd members in the simple design. */
	public Topology withoutProxies() {
		return new Topology(this.roles.stream()
			.map((host) -> host.stream().filter((role) -> role != Role.HAPROXY).collect(Collectors.toSet()))
			.filter((host) -> !host.isEmpty())
			.toList());
	}

	/** Adds hosts for HAProxy. Without any, it runs on the database hosts. */
	public Topology withProxies(int dedicated) {
		return (dedicated > 0) ? plus(dedicated, Role.HAPROXY) : new Topology(this.roles.stream()
			.map((host) -> host.contains(Role.POSTGRESQL) ? EnumSet.of(Role.HAPROXY, host.toArray(Role[]::new)) : host)
			.toList());
	}

	public static Topology of(int hosts, Role... roles) {
		return new Topology(Collections.nCopies(hosts, Set.of(roles)));
	}

	/** Reads an {@link #id()}. Returns empty unless it describes a safe layout. */
	public static Optional<Topology> parse(String id) {
		Optional<Topology> preset = Named.find(Footprint.class, id).map(Footprint::nodes);
		if (preset.isPresent() || id.length() > 400) {
			return preset;
		}
		List<Set<Role>> hosts = new ArrayList<>();
		for (String part : id.substring(id.indexOf('-') + 1).split("-")) {
			Matcher group = GROUP.matcher(part);
			if (!group.matches()) {
				return Optional.empty();
			}
			hosts.addAll(Collections.nCopies(Integer.parseInt(group.group(1)),
					ASSIGNED.stream()
						.filter((role) -> group.group(2).contains(word(role)))
						.collect(Collectors.toSet())));
		}
		return hosts.stream().anyMatch((host) -> host.contains(Role.POSTGRESQL))
				? Optional.of(new Topology(hosts)).filter((nodes) -> nodes.id().equals(id) && nodes.unsafe().isEmpty())
				: Optional.empty();
	}

	/** The preset that has these nodes, if there is one. */
	public Optional<Footprint> preset() {
		return Arrays.stream(Footprint.values()).filter((preset) -> preset.nodes().equals(this)).findFirst();
	}

	/**
	 * The preset of the same design that comes closest, which the rules' settings refer
	 * to.
	 */
	public Footprint nearest() {
		return preset().orElseGet(() -> Arrays.stream(Footprint.values())
			.filter((preset) -> preset.design() == design() && preset.nodes().single() == single())
			.min(Comparator.comparing((Footprint preset) -> Math.abs(preset.nodes().databases() - databases()))
				.thenComparing((preset) -> Math.abs(preset.hosts() - hosts())))
			.orElseThrow());
	}

	/**
	 * The preset's id, or else each run of hosts with the same roles, such as
	 * {@code simple-3db_etcd-2db}.
	 */
	public String id() {
		return preset().map(Footprint::id).orElseGet(() -> {
			StringBuilder id = new StringBuilder(design().id());
			for (int first = 0, next = 1; next <= hosts(); next++) {
				if (next == hosts() || !this.roles.get(next).equals(this.roles.get(first))) {
					id.append('-')
						.append(next - first)
						.append(ASSIGNED.stream()
							.filter(this.roles.get(first)::contains)
							.map(Topology::word)
							.collect(Collectors.joining("_")));
					first = next;
				}
			}
			return id.toString();
		});
	}

	private static String word(Role role) {
		return (role == Role.POSTGRESQL) ? "db" : role.id();
	}

	/** Explains why these roles can't make a safe cluster, and what to enter. */
	public Optional<InputError> unsafe() {
		int proxies = count((host) -> host.contains(Role.HAPROXY));
		if (equals(Footprint.SIMPLE_1.nodes())) {
			return Optional.empty();
		}
		if (databases() < 2) {
			return refusal(Message.of("nodes.one-database"), Message.of("nodes.one-database.valid"));
		}
		if (databases() > MOST_DATABASES) {
			return refusal(Message.of("nodes.many-databases", databases()),
					Message.of("nodes.many-databases.valid", MOST_DATABASES));
		}
		if (!Set.of(0, 3, 5, 7).contains(etcdMembers())) {
			return refusal(
					(etcdMembers() < 3) ? Message.of("nodes.few-etcd")
							: (etcdMembers() > 7) ? Message.of("nodes.many-etcd")
									: Message.of("nodes.even-etcd", etcdMembers(), etcdMembers() - 1),
					Message.of("nodes.etcd.valid"));
		}
		if (proxies == 1 || proxies > MOST_PROXIES && dedicated(Role.HAPROXY) > 0) {
			return refusal((proxies == 1) ? Message.of("nodes.one-proxy") : Message.of("nodes.many-proxies", proxies),
					Message.of("nodes.proxies.valid", MOST_PROXIES));
		}
		return (dedicated(Role.HAPROXY) == 0 || dedicated(Role.HAPROXY) == proxies) ? Optional.empty()
				: refusal(Message.of("nodes.mixed-proxies"), Message.of("nodes.mixed-proxies.valid"));
	}

	private static Optional<InputError> refusal(Message reason, Message valid) {
		return Optional.of(new InputError("hosts", reason, List.of(valid)));
	}

	public Design design() {
		return has(Role.HAPROXY) ? Design.FULL : Design.SIMPLE;
	}

	/** Returns whether one host runs PostgreSQL, so that nothing can fail over. */
	public boolean single() {
		return databases() == 1;
	}

	public Failover failover() {
		return single() ? Failover.MANUAL : Failover.AUTOMATIC;
	}

	public int hosts() {
		return this.roles.size();
	}

	public boolean has(Role role) {
		return count((host) -> host.contains(role)) > 0;
	}

	public int databases() {
		return count((host) -> host.contains(Role.POSTGRESQL));
	}

	/** Counts the hosts that have a role but no database. */
	public int dedicated(Role role) {
		return count((host) -> host.contains(role) && !host.contains(Role.POSTGRESQL));
	}

	public int etcdMembers() {
		return count((host) -> host.contains(Role.ETCD));
	}

	/** The number of etcd members that must agree. */
	public int quorum() {
		return etcdMembers() / 2 + 1;
	}

	public boolean etcdOnDatabaseHosts() {
		return etcdMembers() > dedicated(Role.ETCD);
	}

	/**
	 * Returns whether a host without a database gives the etcd on the database hosts an
	 * odd number of members.
	 */
	public boolean hasWitness() {
		return etcdOnDatabaseHosts() && dedicated(Role.ETCD) == 1;
	}

	/** The positions of the hosts that run nothing but etcd. */
	public List<Integer> onlyEtcd() {
		return positions(Role.ETCD).filter((position) -> this.roles.get(position).size() == 1).boxed().toList();
	}

	/** Returns whether the cluster survives the loss of any two database hosts. */
	public boolean survivesTwo() {
		int lostVotes = Math.min(2, etcdMembers() - dedicated(Role.ETCD));
		return databases() > 2 && (etcdMembers() == 0 || etcdMembers() - lostVotes >= quorum());
	}

	/**
	 * The most hosts with a role that one of three sites can have. The other two sites
	 * then keep at least half of them.
	 */
	public int perSite(Role role) {
		return count((host) -> host.contains(role)) / 2;
	}

	/**
	 * Spreads the etcd members over three sites, then the other hosts. Returns each
	 * host's site, from 1.
	 */
	List<Integer> sites() {
		Integer[] sites = new Integer[hosts()];
		for (Role role : List.of(Role.ETCD, Role.POSTGRESQL, Role.HAPROXY)) {
			int[] taken = new int[SITES];
			positions(role).filter((position) -> sites[position] != null)
				.forEach((position) -> taken[sites[position] - 1]++);
			positions(role).filter((position) -> sites[position] == null)
				.boxed()
				.sorted(Comparator.comparing((position) -> !this.roles.get(position).contains(Role.POSTGRESQL)))
				.forEach((position) -> {
					int site = IntStream.range(0, SITES)
						.boxed()
						.min(Comparator.comparing((one) -> taken[one]))
						.orElseThrow();
					taken[site]++;
					sites[position] = site + 1;
				});
		}
		return List.of(sites);
	}

	private IntStream positions(Role role) {
		return IntStream.range(0, hosts()).filter((position) -> this.roles.get(position).contains(role));
	}

	private int count(Predicate<Set<Role>> test) {
		int count = 0;
		for (Set<Role> host : this.roles) {
			count += test.test(host) ? 1 : 0;
		}
		return count;
	}

}
