package dev.pghaadvisor.plan;

import java.util.EnumSet;
import java.util.List;

import dev.pghaadvisor.component.Break;
import dev.pghaadvisor.component.InvariantsTestBase;
import dev.pghaadvisor.component.Spoilt;
import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/** Checks that the invariants shared by all plans detect violations. */
class NetworkInvariantsTests extends InvariantsTestBase {

	@Override
	protected List<Invariant> invariants() {
		return NetworkInvariants.ALL;
	}

	@Override
	protected List<Break> breaks() {
		return List.of(new Break("hosts-as-the-shape-has-them", Design.FULL, (plan) -> {
			plan.hosts.set(0, new Host(new HostName("pg1"), new Ipv4Address("192.0.2.11"),
					EnumSet.of(Role.POSTGRESQL, Role.ETCD)));
			return plan;
		}, "do not match full-8"), new Break("names-and-addresses-once", Design.FULL, (plan) -> {
			Host first = plan.hosts.get(0);
			plan.hosts.set(1, new Host(first.name(), new Ipv4Address("192.0.2.100"), first.roles()));
			return plan;
		}, "pg1, 192.0.2.100 twice"), new Break("ports-mean-one-thing", Design.SIMPLE, (plan) -> {
			plan.flows
				.add(new Flow(Party.POSTGRESQL, Party.ETCD, Ports.PATRONI, "tcp", Message.plain("a second owner")));
			return plan;
		}, "port 8008 is used by both the database hosts and the etcd hosts"),
				new Break("firewall-opens-every-port", Design.FULL, (plan) -> {
					plan.flows.removeIf((flow) -> flow.port() == Ports.ETCD_PEER);
					return plan;
				}, "port [2380] for etcd is closed on etcd1"),
				new Break("firewall-opens-nothing-else", Design.FULL, (plan) -> {
					plan.flows.add(new Flow(Party.POSTGRESQL, Party.HAPROXY, 9999, "tcp", Message.plain("nothing")));
					return plan;
				}, "[9999] is open on lb1; [9999] is open on lb2"),
				new Break("hba-covers-whom-the-firewall-lets-in", Design.FULL, (plan) -> {
					plan.flows.removeIf((flow) -> flow.from() == Party.HAPROXY && flow.port() == Ports.POSTGRESQL);
					return plan;
				}, "no client for [192.0.2.31/32, 192.0.2.32/32]"), new Break("no-site-holds-a-majority", Design.SIMPLE,
						Spoilt::inOneOfThreeSites, "3 hosts with etcd in site1; 3 hosts with postgresql in site1"));
	}

}
