package dev.pghaadvisor.report.offers;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import dev.pghaadvisor.advice.OfferOutcome;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/** Names an offer after the cluster that it opens. */
record Label(Recommendation now, OfferOutcome result) {

	/** The questions of custom rules are named by their text. */
	Message of(Map<String, String> change) {
		Set<Message> parts = new LinkedHashSet<>();
		new TreeMap<>(change)
			.forEach((question, option) -> parts.add(question.equals("hosts") ? machines() : answer(question, option)));
		ClusterPlan before = this.now.plan();
		if (before != null && after().single() != before.shape().single()) {
			parts.add(machines());
		}
		if (before != null && after().has(Role.HAPROXY) && !before.shape().nodes().has(Role.HAPROXY)
				&& !(change.containsKey("hosts") && machines().key().equals("action.add-proxies"))) {
			parts.add(Message.of("action.add-haproxy"));
		}
		return Message.joined("; ", parts);
	}

	/** What we would recommend, for answers that have no design now. */
	Message outcome() {
		if (after().single()) {
			return Message.of(this.result.plan().hasStandbyServer() ? "outcome.two-servers" : "outcome.one-server");
		}
		return Message.of((after().design() == Design.FULL) ? "outcome.full" : "outcome.simple",
				this.result.machines());
	}

	private Message answer(String question, String option) {
		return Message.find("action." + question + "." + option)
			.orElseGet(() -> AnswerWords.answer(question, option, this.now.advice().answers().questionnaire()));
	}

	/** An answer only sets a limit, so the result says what the hosts are for. */
	private Message machines() {
		Topology after = after();
		if (after.single()) {
			return Message.of(this.result.plan().hasStandbyServer() ? "action.two-servers" : "action.one-server");
		}
		ClusterPlan plan = this.now.plan();
		Topology before = (plan != null) ? plan.shape().nodes() : null;
		boolean ownLayers = after.dedicated(Role.HAPROXY) > 0 || !after.etcdOnDatabaseHosts();
		if (before == null || before.databases() != after.databases() && !ownLayers) {
			return after.hasWitness() && after.databases() == 2 ? Message.of("action.pair")
					: Message.of("action.databases", after.databases());
		}
		int proxies = after.dedicated(Role.HAPROXY) - before.dedicated(Role.HAPROXY);
		if (proxies > 1 && after.hosts() - before.hosts() == proxies) {
			return Message.of("action.add-proxies", proxies);
		}
		return Message.of("action.machines", this.result.machines());
	}

	private Topology after() {
		return this.result.plan().shape().nodes();
	}

}
