package dev.pghaadvisor.web.hosts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Message;

/** Decides which of the listed hosts belong to the cluster, and what they run. */
final class Selection {

	private static final String VIP = "virtual_ip|vip|cluster_vip|keepalived_vip|vip_address|virtual_ipaddress|floating_ip";

	private static final String USER = "ansible_user|ansible_ssh_user|ssh_user";

	private static final String LOGIN = USER + "|user|username|login";

	private static final String PORT = "ansible_port|ansible_ssh_port|ssh_port";

	private static final String SITE = "site|zone|availability_zone|az|datacenter|dc|location|standort";

	private static final String CLUSTER = "patroni_cluster_name|patroni_scope|pg_cluster|cluster_name|scope|cluster|env|environment";

	private static final Pattern USED = Pattern.compile(String.join("|", "", VIP, LOGIN, PORT, SITE, CLUSTER,
			"ansible_(ssh_)?host|((private|internal|public|external|bind)_)?(ip(v4)?|ip_?address|(ip_)?add?resse?)",
			Mentions.ROLE.pattern()));

	private final Listing listing;

	private final List<Mentions> all;

	private final boolean databasesStated;

	/** A cluster needs two hosts, so names alone must not rule out more. */
	private final boolean namesRuleOut;

	private final boolean severalGroups;

	Selection(Listing listing) {
		this.listing = listing;
		this.all = listing.hosts().stream().map((entry) -> Mentions.of(entry, listing)).toList();
		this.databasesStated = this.all.stream().anyMatch((one) -> one.isStated() && one.purpose().isDatabase());
		this.namesRuleOut = this.all.stream().filter((one) -> !one.named().isUnrelated()).count() >= 2;
		this.severalGroups = this.all.stream().map(Mentions::groups).distinct().count() > 1;
	}

	PastedHosts hosts() {
		List<PastedHost> hosts = new ArrayList<>();
		List<String> vips = new ArrayList<>();
		Map<Set<String>, String> clusters = new LinkedHashMap<>();
		for (Mentions one : this.all) {
			Purpose purpose = purpose(one);
			PastedHost host = host(one, purpose);
			if (this.listing.variable(one.entry(), "status|state")
				.matches("(?i)terminated|deleted|decommissioned|retired")) {
				this.listing.note("hosts.out-of-service", host.title());
			}
			else if (purpose.isUnrelated() && purpose.has(Word.VIP) && vips.isEmpty()) {
				vips.addAll(Addresses.of(one.entry()).candidates());
			}
			else if (purpose.isUnrelated()) {
				this.listing.note("hosts.unrelated", host.title());
			}
			else {
				hosts.add(host);
				clusters.putIfAbsent((purpose.isDatabase() || host.roles().isEmpty()) ? cluster(one) : Set.of(),
						host.title());
			}
		}
		noteUnused();
		this.all.forEach((one) -> vips.add(this.listing.variable(one.entry(), VIP)));
		return new PastedHosts(completed(hosts), this.listing.notes(), doubt(clusters),
				vips.stream().filter(Addresses::resemblesAddress).findFirst().orElse(""),
				hosts.stream().anyMatch((host) -> !Set.of(Role.PGBACKREST).containsAll(host.roles())));
	}

	/** The rest of the text decides about a host that has no role of its own. */
	private Purpose purpose(Mentions host) {
		Purpose purpose = host.purpose();
		Purpose alone = (purpose.roles().isEmpty() && !purpose.isUnrelated()) ? Purpose.UNCLEAR : purpose;
		if (purpose.isUnclear() || purpose.has(Word.VIP) || host.isStated()) {
			return alone;
		}
		if (!this.databasesStated) {
			// A name such as db1 says nothing that its position doesn't.
			if (purpose.isDatabase() || !this.namesRuleOut && purpose.isUnrelated()) {
				return Purpose.of();
			}
			return (purpose.words().isEmpty() && this.severalGroups) ? Purpose.UNCLEAR : purpose;
		}
		if (purpose.roles().isEmpty() && purpose.has(Word.KEEPALIVED)) {
			return Purpose.of(Word.HAPROXY);
		}
		// A company's inventory has many groups that are no part of the cluster.
		boolean elsewhere = !host.groups().isEmpty() && (purpose.roles().isEmpty() || purpose.isDatabase());
		return elsewhere ? Purpose.of(Word.OTHER_JOB) : alone;
	}

	private static List<PastedHost> completed(List<PastedHost> hosts) {
		boolean any = hosts.stream().anyMatch((host) -> !host.roles().isEmpty());
		boolean clients = hosts.stream().filter((host) -> host.roles().contains(Role.PGBACKREST)).count() > 1;
		// Where some hosts have a role, those without any words run PostgreSQL.
		hosts.replaceAll((host) -> (any && host.roles().isEmpty() && !host.isUnclear())
				? host.with(Set.of(Role.POSTGRESQL)) : host);
		// An etcd host only keeps the backups if no other host could be meant.
		hosts.replaceAll(
				(host) -> (clients && host.roles().equals(StatedRoles.SHARED)) ? host.with(Set.of(Role.ETCD)) : host);
		hosts.sort(Comparator.comparing((host) -> host.roles().stream().mapToInt(Role::ordinal).min().orElse(0)));
		return hosts;
	}

	private PastedHost host(Mentions host, Purpose purpose) {
		Addresses addresses = Addresses.of(host.entry());
		// Beside a database's name, a plain "user" is a database user.
		String user = this.listing.variable(host.entry(), "database|dbname|db").isEmpty() ? LOGIN : USER;
		Map<String, String> fields = new HashMap<>(Map.of("name", host.name(), "sshAddress", addresses.ssh(), "sshPort",
				this.listing.variable(host.entry(), PORT).replaceFirst("^22$", ""), "sshUser",
				this.listing.variable(host.entry(), user), "site", this.listing.variable(host.entry(), SITE)));
		for (String word : host.entry().under("").toList()) {
			if (Addresses.isAddress(word) && word.contains("@")) {
				fields.put("sshUser", word.substring(0, word.indexOf('@')));
			}
			else if (purpose.words().isEmpty() && !Addresses.resemblesAddress(word)
					&& !ListedHost.isSame(word, host.name())) {
				this.listing.note("hosts.more-words", Printable.of(host.name()));
			}
		}
		fields.values().removeIf(String::isEmpty);
		List<String> found = addresses.candidates();
		fields.put("address", (found.size() == 1) ? found.get(0) : "");
		Message several = Message.of("hosts.several-addresses", String.join(", ", found.stream().limit(5).toList()));
		return new PastedHost(fields, purpose.isUnclear() ? Set.of() : purpose.roles(),
				purpose.has(Word.WITNESS) && !purpose.has(Word.ETCD), purpose.isUnclear() ? host.quoted() : "",
				several.when(found.size() > 1));
	}

	/** The variable and the groups that can name a database host's cluster. */
	private Set<String> cluster(Mentions host) {
		Set<String> names = new HashSet<>(Set.of(this.listing.variable(host.entry(), CLUSTER)));
		for (String group : host.parents()) {
			if (Purpose.ofName(group).isDatabase() || Word.in(group).contains(Word.STAGE)
					|| group.contains("cluster")) {
				List<String> parts = new ArrayList<>(List.of(Listing.key(group).split("_")));
				parts.removeIf(
						(part) -> part.matches("\\D*") && Set.of(Word.RANK, Word.REPLICA).containsAll(Word.in(part)));
				names.add(String.join("_", parts));
			}
		}
		names.remove("");
		return names;
	}

	private static Message doubt(Map<Set<String>, String> hostByCluster) {
		Set<String> first = hostByCluster.keySet().stream().max(Comparator.comparing(Set::size)).orElse(Set.of());
		Optional<Set<String>> other = hostByCluster.keySet()
			.stream()
			.filter((one) -> !first.containsAll(one))
			.findFirst();
		return other
			.map((one) -> Message.of("hosts.different-clusters", hostByCluster.getOrDefault(first, ""),
					hostByCluster.getOrDefault(one, "")))
			.orElse(Message.NONE);
	}

	private void noteUnused() {
		Set<String> names = this.listing.groupVariableNames();
		for (Mentions one : this.all) {
			names.addAll(one.entry()
				.values()
				.keySet()
				.stream()
				.filter((column) -> !one.entry().isNamedIn(column, one.name()))
				.toList());
		}
		names.removeIf(USED.asMatchPredicate());
		if (!names.isEmpty()) {
			this.listing.note("hosts.unused-columns",
					String.join(", ", names.stream().limit(40).map(Printable::of).toList()));
		}
	}

}
