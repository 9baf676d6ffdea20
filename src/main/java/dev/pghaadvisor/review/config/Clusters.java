package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.text.Message;

/**
 * Decides which files belong to the same cluster.
 *
 * <p>
 * Patroni files are told apart by scope, namespace, ports, DCS and standby_cluster. Any
 * other file goes to the cluster whose addresses it names, or else to the nearest Patroni
 * file. A single member with another scope only breaks the failover if HAProxy or
 * patronictl list has it too.
 */
final class Clusters {

	private static final int MOST = 8;

	private final List<ParsedPassage> parts;

	private final List<List<PatroniFile>> groups = new ArrayList<>();

	/** The hosts of each group's members and DCS. */
	private final List<Set<String>> hosts;

	Clusters(List<ParsedPassage> parts) {
		this.parts = parts;
		List<PatroniFile> files = PatroniVariables.members(parts);
		List<Set<Address>> listed = Stream
			.concat(ParsedPassage.values(parts, HaproxyFile.class).stream().flatMap((file) -> file.writes().stream()),
					ParsedPassage.values(parts, MemberList.class).stream())
			.limit(Upload.MAX_FILES)
			.map(Clusters::endpoints)
			.toList();
		// Files without bootstrap.dcs don't say whether they are a standby, so they join
		// the others.
		for (PatroniFile file : files.stream()
			.sorted(Comparator.comparing((one) -> !one.at("bootstrap/dcs").isSet()))
			.toList()) {
			this.groups.stream()
				.filter((group) -> !areApart(group.get(0), file, files, listed))
				.max(Comparator.comparing((group) -> group.get(0).scope().equals(file.scope())
						&& !group.get(0).namesAnotherCluster(file)))
				.ifPresentOrElse((group) -> group.add(file), () -> this.groups.add(new ArrayList<>(List.of(file))));
			if (this.groups.size() > MOST) {
				throw new UnreadableInputException(List.of(Message.of("refusal.clusters", MOST)), true);
			}
		}
		this.groups.sort(Comparator.comparing((group) -> group.get(0).isStandbyCluster()));
		if (this.groups.isEmpty()) {
			this.groups.add(List.of());
		}
		this.hosts = this.groups.stream()
			.map((group) -> names(group.stream()
				.flatMap((file) -> Stream.concat(Stream.of(file.address()), file.dcsEndpoints().addresses().stream()))))
			.toList();
	}

	/**
	 * One member with another scope in the same DCS is more likely a mistake than a
	 * cluster, unless its port or a list of members says otherwise.
	 */
	private static boolean areApart(PatroniFile one, PatroniFile other, List<PatroniFile> all,
			List<Set<Address>> listed) {
		if ((other.at("bootstrap/dcs").isSet() && one.isStandbyCluster() != other.isStandbyCluster())
				|| !one.at("citus/group").text().equals(other.at("citus/group").text())) {
			return true;
		}
		boolean differ = one.namesAnotherCluster(other);
		// Two clusters can share their hosts.
		boolean otherPorts = differ && one.address().hasPort() && other.address().hasPort()
				&& !one.address().port().equals(other.address().port());
		BiPredicate<Set<Address>, PatroniFile> has = (list, file) -> otherPorts ? file.isAmong(list)
				: names(list.stream()).contains(file.address().host());
		if (!one.isStandbyCluster()
				&& listed.stream().anyMatch((list) -> has.test(list, one) && has.test(list, other))) {
			return false;
		}
		Set<String> own = names(one.dcsEndpoints().addresses().stream());
		Set<String> others = names(other.dcsEndpoints().addresses().stream());
		boolean disjoint = !own.isEmpty() && !others.isEmpty() && Collections.disjoint(own, others);
		if (!differ) {
			return disjoint && own.size() > 1 && others.size() > 1
					&& Stream.concat(own.stream(), others.stream())
						.map((host) -> Address.of(host).isIp())
						.distinct()
						.count() == 1;
		}
		return otherPorts || (disjoint && !own.equals(Set.of(one.address().host()))) || one.isStandbyCluster()
				|| !one.otherDcs().equals(other.otherDcs())
				|| listed.stream()
					.anyMatch((list) -> names(list.stream()).size() > 1 && has.test(list, one) != has.test(list, other))
				|| Stream.of(one, other)
					.allMatch((file) -> all.stream()
						.filter((peer) -> peer.scope().equals(file.scope()) && !peer.namesAnotherCluster(file))
						.count() > 1);
	}

	private static Set<String> names(Stream<Address> addresses) {
		return addresses.limit(Upload.MAX_PARTS)
			.filter(Address::isRemote)
			.map(Address::host)
			.collect(Collectors.toSet());
	}

	private static Set<Address> endpoints(Object value) {
		Stream<Address> all = switch (value) {
			case Proxy proxy -> proxy.servers()
				.stream()
				.flatMap((one) -> Stream.of(one.address(), new Address(one.address().host(), proxy.checkPort(one))));
			case EtcdFile etcd -> Stream.concat(etcd.peers().stream().map(Address::of),
					etcd.at("advertise-client-urls").addresses().stream());
			case MemberList list -> list.rows().stream().map((row) -> row.address().orPort("5432"));
			default -> Stream.empty();
		};
		return all.limit(Upload.MAX_PARTS).collect(Collectors.toSet());
	}

	List<ClusterFiles> all() {
		return IntStream.range(0, this.groups.size())
			.mapToObj((group) -> new ClusterFiles(this.groups.get(group),
					(this.groups.size() == 1) ? this.parts
							: this.parts.stream().flatMap((part) -> share(part, group).stream()).toList()))
			.toList();
	}

	/** The files and outputs that could be from several clusters. */
	List<ParsedPassage> unassigned() {
		return this.parts.stream().filter(this::isAmbiguous).toList();
	}

	private boolean isAmbiguous(ParsedPassage part) {
		return (part.value() instanceof Shared || part.value() instanceof MemberList) ? owners(part).size() > 1
				: byPort(part).size() > 1;
	}

	/** One HAProxy can serve several clusters. */
	private Optional<ParsedPassage> share(ParsedPassage part, int group) {
		if (part.value() instanceof HaproxyFile file) {
			boolean nearest = owners(part).contains(group);
			List<Proxy> own = file.proxies().stream().filter((proxy) -> {
				List<Integer> named = byAddress(proxy);
				return named.isEmpty() ? nearest : named.contains(group);
			}).toList();
			return own.stream().allMatch((proxy) -> proxy.servers().isEmpty()) ? Optional.empty()
					: Optional.of(new ParsedPassage(part.passage(),
							HaproxyFile.of(file.global(), own, file.dangling(), file.fragment())));
		}
		return Optional.of(part).filter((one) -> !isAmbiguous(one) && owners(one).contains(group));
	}

	private List<Integer> byAddress(Object value) {
		Set<Address> endpoints = endpoints(value);
		List<Integer> exact = groupsWhere(
				(group) -> this.groups.get(group).stream().anyMatch((file) -> file.isAmong(endpoints)));
		if (!exact.isEmpty()) {
			return exact;
		}
		Set<String> named = names(endpoints.stream());
		List<Integer> members = groupsWhere(
				(group) -> this.groups.get(group).stream().anyMatch((file) -> named.contains(file.address().host())));
		return (members.isEmpty() || value instanceof EtcdFile)
				? groupsWhere((group) -> !Collections.disjoint(this.hosts.get(group), named)) : members;
	}

	/** A check or a pooler on a shared host names its cluster by a port. */
	private List<Integer> byPort(ParsedPassage part) {
		if (part.value() instanceof CheckScript || part.value() instanceof PgBouncerFile
				|| part.passage().kind() == Passage.Kind.KEEPALIVED) {
			List<Set<String>> ports = this.groups.stream()
				.map((group) -> group.stream()
					.flatMap(PatroniFile::endpoints)
					.map(Address::port)
					.collect(Collectors.toSet()))
				.toList();
			return groupsWhere((group) -> ports.get(group)
				.stream()
				.filter((port) -> ports.stream().filter((some) -> some.contains(port)).count() == 1 && ports.size() > 1)
				.anyMatch((port) -> part.passage().code().stream().anyMatch((line) -> line.text().contains(port))));
		}
		return List.of();
	}

	private List<Integer> owners(ParsedPassage part) {
		Object value = part.value();
		Line first = part.passage().first();
		List<Integer> named = (value instanceof Shared shared)
				? groupsWhere((group) -> this.groups.get(group)
					.stream()
					.anyMatch((file) -> file.isStandbyCluster() == shared.isStandbyCluster()))
				: byPort(part).isEmpty() ? byAddress(value) : byPort(part);
		if (named.size() == 1 || (!named.isEmpty() && value instanceof EtcdFile)) {
			return named;
		}
		List<Integer> closeness = this.groups.stream()
			.map((group) -> group.stream().mapToInt((file) -> first.closeness(file.root().line())).max().orElse(0))
			.toList();
		return groupsWhere((group) -> closeness.get(group).equals(Collections.max(closeness)));
	}

	private List<Integer> groupsWhere(Predicate<Integer> test) {
		return IntStream.range(0, this.groups.size()).boxed().filter(test).toList();
	}

}
