package dev.pghaadvisor.review;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.CheckScript;
import dev.pghaadvisor.review.config.Proxy;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.rules.Design;

/**
 * The hosts and the entry point, as far as the files show them.
 *
 * @param hosts each host's roles by its name or address, database hosts first
 * @param vip the instance of the virtual IP for writes, if there is one
 * @param managed the virtual IP of vip-manager, if that is used
 */
record Layout(Map<String, Set<Role>> hosts, Optional<Proxy> proxy, Optional<VrrpInstance> vip, boolean proxied,
		Optional<String> managed) {

	private static final int MOST_HOSTS = 16;

	static Layout of(Setup setup) {
		Optional<Proxy> proxy = setup.writes().stream().findFirst().filter((one) -> !setup.isPoolerTier(one));
		Optional<VrrpInstance> vip = setup.writeVips().stream().findFirst();
		Hosts hosts = new Hosts();
		setup.members().forEach((member) -> hosts.add(member.name(), member.address(), Role.POSTGRESQL));
		// One member's file says nothing about the others, but HAProxy lists them all.
		if (setup.list().isEmpty()
				&& proxy.filter((one) -> one.servers().size() > setup.members().size()).isPresent()) {
			hosts.clear();
			proxy.get().servers().forEach((server) -> hosts.add(server.name(), server.address(), Role.POSTGRESQL));
		}
		List<Address> etcd = Stream
			.concat(setup.etcd().stream().flatMap((file) -> file.peers().stream()).map(Address::of),
					setup.patroni().stream().flatMap((file) -> file.etcdEndpoints().addresses().stream()))
			.toList();
		etcd.stream()
			.filter((address) -> address.isIp() == etcd.get(0).isIp())
			.forEach((address) -> hosts.add("", address, Role.ETCD));
		boolean proxied = proxy.isPresent() || vip.filter((one) -> one.tests(CheckScript.Tests.PROXY)).isPresent();
		List<Address> front = vip.map(VrrpInstance::hosts).orElse(List.of());
		front.forEach((address) -> hosts.add("", address, proxied ? Role.HAPROXY : Role.POSTGRESQL));
		if (proxied && front.isEmpty()) {
			// A folder such as hosts/pg1/ names the host.
			List<String> folders = List.of(proxy.map((one) -> one.header().line().file()).orElse("").split("/"));
			boolean beside = hosts.roles.keySet().stream().anyMatch(folders::contains);
			hosts.roles.values()
				.stream()
				.filter((roles) -> beside && roles.contains(Role.POSTGRESQL))
				.forEach((roles) -> roles.add(Role.HAPROXY));
			if (!beside) {
				hosts.roles.put("HAProxy", EnumSet.of(Role.HAPROXY));
			}
		}
		vip.ifPresent((one) -> hosts.roles.values()
			.stream()
			.filter((roles) -> roles.contains(proxied ? Role.HAPROXY : Role.POSTGRESQL))
			.forEach((roles) -> roles.add(Role.KEEPALIVED)));
		return new Layout(hosts.roles, proxy, vip, proxied,
				setup.companions().vipManagers().stream().map((manager) -> manager.ip().text()).findFirst());
	}

	/** The design, or empty if no file shows an entry point. */
	Optional<Design> design() {
		return this.proxied ? Optional.of(Design.FULL) : Optional.of(Design.SIMPLE).filter((simple) -> hasVip());
	}

	boolean hasVip() {
		return this.vip.isPresent() || this.managed.isPresent();
	}

	/** The nodes for a forecast, with at least this many database hosts. */
	Nodes nodes(int least) {
		long databases = this.hosts.values().stream().filter((roles) -> roles.contains(Role.POSTGRESQL)).count();
		List<Set<Role>> all = new ArrayList<>(this.hosts.values());
		all.addAll(Collections.nCopies((int) Math.max(0, least - databases), Set.of(Role.POSTGRESQL)));
		return new Nodes(all);
	}

	/** Recognises a host by its name or its address. */
	private static final class Hosts {

		private final Map<String, Set<Role>> roles = new LinkedHashMap<>();

		private final Map<String, String> names = new HashMap<>();

		void add(String name, Address address, Role role) {
			String typed = name.isEmpty() ? this.names.getOrDefault(address.host(), address.host()) : name;
			String label = typed.matches("[\\w.:<>-]{1,60}") ? typed : "?";
			if (this.roles.size() < MOST_HOSTS
					&& !(name.isEmpty() && address.isLoopback() && !this.names.containsKey(address.host()))) {
				this.names.putIfAbsent(address.host(), label);
				this.roles.computeIfAbsent(label, (first) -> EnumSet.noneOf(Role.class)).add(role);
			}
		}

		void clear() {
			this.roles.clear();
			this.names.clear();
		}

	}

}
