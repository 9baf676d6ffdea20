package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.text.Message;

/** Decides which files belong to the same cluster. */
final class Clusters {

	private static final int MOST = 8;

	private final List<Part> parts;

	private final List<List<PatroniFile>> groups = new ArrayList<>();

	/** The hosts of each group's members and DCS. */
	private final List<Set<String>> hosts;

	Clusters(List<Part> parts) {
		this.parts = parts;
		List<PatroniFile> files = PatroniVariables.members(parts);
		List<Set<String>> listed = Stream
			.concat(Part.values(parts, HaproxyFile.class).stream().flatMap((file) -> file.writes().stream()),
					Part.values(parts, MemberList.class).stream())
			.limit(Upload.MAX_FILES)
			.map(Clusters::mentioned)
			.toList();
		// Files without bootstrap.dcs don't say whether they are a standby, so they join
		// the others.
		for (PatroniFile file : files.stream()
			.sorted(Comparator.comparing((one) -> !one.at("bootstrap/dcs").isSet()))
			.toList()) {
			this.groups.stream()
				.filter((group) -> !areApart(group.get(0), file, files, listed))
				.max(Comparator.comparing((group) -> scope(group.get(0)).equals(scope(file))))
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
	 * cluster.
	 */
	private static boolean areApart(PatroniFile one, PatroniFile other, List<PatroniFile> all,
			List<Set<String>> listed) {
		if ((other.at("bootstrap/dcs").isSet() && one.isStandbyCluster() != other.isStandbyCluster())
				|| !one.at("citus/group").text().equals(other.at("citus/group").text())) {
			return true;
		}
		if (!one.isStandbyCluster() && listed.stream()
			.anyMatch((names) -> names.contains(one.address().host()) && names.contains(other.address().host()))) {
			return false;
		}
		Set<String> own = names(one.dcsEndpoints().addresses().stream());
		Set<String> others = names(other.dcsEndpoints().addresses().stream());
		boolean disjoint = !own.isEmpty() && !others.isEmpty() && Collections.disjoint(own, others);
		if (scope(one).equals(scope(other)) || scope(one).isEmpty() || scope(other).isEmpty()) {
			return disjoint && own.size() > 1 && others.size() > 1
					&& Stream.concat(own.stream(), others.stream())
						.map((host) -> Address.of(host).isIp())
						.distinct()
						.count() == 1;
		}
		return (disjoint && !own.equals(Set.of(one.address().host()))) || one.isStandbyCluster()
				|| !one.otherDcs().equals(other.otherDcs())
				|| Stream.of(one, other)
					.allMatch((file) -> all.stream()
						.filter((peer) -> peer.at("scope").text().equals(file.at("scope").text()))
						.count() > 1);
	}

	private static String scope(PatroniFile file) {
		return Address.isPlaceholder(file.at("scope").text()) ? "" : file.at("scope").text();
	}

	private static Set<String> names(Stream<Address> addresses) {
		return addresses.limit(Upload.MAX_PARTS)
			.filter((address) -> address.isKnown() && !address.isLoopback())
			.map(Address::host)
			.collect(Collectors.toSet());
	}

	private static Set<String> mentioned(Object value) {
		if (value instanceof Proxy proxy) {
			return names(proxy.servers().stream().map(Proxy.Server::address));
		}
		if (value instanceof EtcdFile etcd) {
			return names(Stream.concat(etcd.peers().stream().map(Address::of),
					etcd.at("advertise-client-urls").addresses().stream()));
		}
		return (value instanceof MemberList list) ? names(list.rows().stream().map(MemberList.Row::address)) : Set.of();
	}

	List<ClusterFiles> all() {
		return IntStream.range(0, this.groups.size())
			.mapToObj((group) -> new ClusterFiles(this.groups.get(group),
					(this.groups.size() == 1) ? this.parts
							: this.parts.stream().flatMap((part) -> share(part, group).stream()).toList()))
			.toList();
	}

	/** The output of commands that could be from several clusters. */
	List<Part> unassigned() {
		return this.parts.stream().filter(this::isAmbiguous).toList();
	}

	private boolean isAmbiguous(Part part) {
		return (part.value() instanceof Shared || part.value() instanceof MemberList)
				&& owners(part.value(), part.passage().first()).size() > 1;
	}

	/** One HAProxy can serve several clusters. */
	private Optional<Part> share(Part part, int group) {
		Line first = part.passage().first();
		if (part.value() instanceof HaproxyFile file) {
			boolean nearest = owners(file, first).contains(group);
			List<Proxy> own = file.proxies().stream().filter((proxy) -> {
				List<Integer> named = byAddress(proxy);
				return named.isEmpty() ? nearest : named.contains(group);
			}).toList();
			return own.stream().allMatch((proxy) -> proxy.servers().isEmpty()) ? Optional.empty() : Optional
				.of(new Part(part.passage(), HaproxyFile.of(file.global(), own, file.dangling(), file.fragment())));
		}
		return Optional.of(part).filter((one) -> !isAmbiguous(one) && owners(one.value(), first).contains(group));
	}

	private List<Integer> byAddress(Object value) {
		Set<String> named = mentioned(value);
		List<Integer> members = groupsWhere(
				(group) -> this.groups.get(group).stream().anyMatch((file) -> named.contains(file.address().host())));
		return (members.isEmpty() || value instanceof EtcdFile)
				? groupsWhere((group) -> !Collections.disjoint(this.hosts.get(group), named)) : members;
	}

	private List<Integer> owners(Object value, Line first) {
		List<Integer> named = (value instanceof Shared shared) ? groupsWhere((group) -> this.groups.get(group)
			.stream()
			.anyMatch((file) -> file.isStandbyCluster() == shared.isStandbyCluster())) : byAddress(value);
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
