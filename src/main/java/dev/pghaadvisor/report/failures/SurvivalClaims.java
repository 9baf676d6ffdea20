package dev.pghaadvisor.report.failures;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.forecast.survival.Survival;
import dev.pghaadvisor.plan.shape.HostSlot;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/**
 * Words what a cluster with automatic failover survives, and what can stop its writes.
 */
public record SurvivalClaims(Survival survival) {

	public List<Message> survives() {
		Topology nodes = this.survival.shape().nodes();
		List<HostSlot> fatal = this.survival.fatalHosts();
		List<Message> claims = new ArrayList<>();
		if (fatal.size() < nodes.hosts()) {
			claims.add(fatal.isEmpty() ? Message.of("survives.any-host")
					: Message.of("survives.other-hosts", Survival.names(fatal)));
		}
		claims.add(Message.of("survives.etcd"));
		if (this.survival.spansSites() && this.survival.fatalSites().isEmpty()) {
			claims.add(Message.of("survives.any-site"));
		}
		if (fatal.isEmpty() && nodes.databases() > 2) {
			claims.add(Message.of("survives.two-copies"));
		}
		if (fatal.isEmpty() && !this.survival.shape().entryOnDatabaseHosts()) {
			claims.add(Message.of("survives.entry-stays"));
		}
		List<List<HostSlot>> pairs = fatalDatabasePairs();
		if (pairs.isEmpty()) {
			claims.add(Message.of("survives.any-two"));
		}
		else if (this.survival.survivesTwoReplicas()) {
			claims.add(Message.of("side.two-replicas"));
		}
		else if (2 * pairs.size() < this.survival.databasePairs().size()) {
			claims.add(Message.of("survives.other-pairs", Survival.namesOfPairs(pairs)));
		}
		return claims;
	}

	public List<Message> doesNotSurvive() {
		List<HostSlot> fatal = this.survival.fatalHosts();
		List<Message> claims = new ArrayList<>();
		if (!fatal.isEmpty()) {
			claims.add(Message.of("stops.hosts", Survival.names(fatal)));
		}
		if (this.survival.spansSites() && !this.survival.fatalSites().isEmpty()) {
			claims.add(Message.of("stops.sites", String.join(", ", this.survival.fatalSites())));
		}
		List<List<HostSlot>> pairs = fatalDatabasePairs();
		if (fatal.isEmpty() && !pairs.isEmpty()) {
			claims.add(this.survival.survivesTwoReplicas() ? Message.of("stops.leader-and-standby")
					: pairs.equals(this.survival.databasePairs()) ? Message.of("stops.any-two")
							: Message.of("stops.pairs", Survival.namesOfPairs(pairs)));
		}
		claims.add(Message.of("stops.etcd"));
		if (this.survival.shape().design() == Design.FULL) {
			claims.add(Message.of("stops.proxies"));
		}
		return claims;
	}

	private List<List<HostSlot>> fatalDatabasePairs() {
		return this.survival.databasePairs().stream().filter((pair) -> !this.survival.survives(pair)).toList();
	}

}
