package dev.pghaadvisor.web.reports;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.store.Snapshot;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.TypedCoverPage;

/**
 * How today's advice differs from a stored report.
 *
 * @param sentence the largest difference
 * @param fields the form that shows today's advice, from which the sentence was worded
 */
public record TodaysAdvice(Message sentence, Map<String, String> fields) {

	/** The settings that decide which commits survive a failover. */
	private static final List<String> REPLICATION = List.of("synchronous-mode", "synchronous-strict",
			"synchronous-node-count");

	static Optional<TodaysAdvice> of(Revision revision, boolean byAuthor) {
		Snapshot then = revision.report().snapshot();
		if (then.isChange() || then.overridesAdvice()) {
			return Optional.empty();
		}
		Map<String, String> fields = revision.asked();
		TypedCoverPage.revise(fields, then.cover(), revision.report().created(), byAuthor);
		return difference(then, revision.today().of(fields)).map((sentence) -> new TodaysAdvice(sentence, fields));
	}

	private static Optional<Message> difference(Snapshot then, TodaysClusters.Outline today) {
		Topology nodes = today.nodes();
		if (nodes == null) {
			return then.design().isEmpty() ? Optional.empty() : Optional.of(Message.of("today.no-design"));
		}
		int machines = today.machines();
		if (then.design().isEmpty()) {
			return Optional.of(Message.of("today.possible", machines));
		}
		Design design = nodes.design();
		if (!design.id().equals(then.design())) {
			return Optional.of(Message.of((design == Design.FULL) ? "today.full" : "today.without-haproxy"));
		}
		if (machines != then.machines()) {
			return Optional.of(Message.of("today.machines", machines, then.machines()));
		}
		Map<String, String> settings = then.settings();
		boolean replicates = REPLICATION.stream()
			.filter((name) -> settings.containsKey(name) && today.settings().containsKey(name))
			.allMatch((name) -> Objects.equals(settings.get(name), today.settings().get(name)));
		return replicates ? Optional.empty() : Optional.of(Message.of("today.replication"));
	}

}
