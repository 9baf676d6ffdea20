package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.AllowedLayouts;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.requirement.Requirement.Status;
import dev.pghaadvisor.forecast.requirement.Shortfalls;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/**
 * The warnings about a plan. Rules only read answers, so they get the answers that
 * describe this plan.
 */
final class PlanWarnings {

	/** Answers that only the playbooks act on. */
	private static final Set<String> INSTALLED = Set.of("monitoring", "existing-data");

	private PlanWarnings() {
	}

	static List<Finding> of(RuleBook book, Assessment cluster, Map<String, Status> verdicts) {
		ClusterPlan plan = cluster.plan();
		List<Finding> warnings = new ArrayList<>();
		ruled(book, plan).filter((finding) -> applies(finding, plan))
			.filter((finding) -> book.traits(finding.rule()).denies().map(verdicts::get).orElse(null) != Status.MET)
			.flatMap((finding) -> forFiles(book, finding, plan.shape()).stream())
			.sorted(Comparator.comparing((finding) -> rank(book, finding)))
			.forEach((finding) -> warnings.add(weighed(book, finding, plan.advice().answers())));
		plan.parts().forEach((part) -> warnings.addAll(part.concerns(plan)));
		ThirdMachine.of(plan).ifPresent(warnings::add);
		warnings.addAll(Shortfalls.of(cluster));
		return warnings;
	}

	private static Finding weighed(RuleBook book, Finding finding, Answers answers) {
		if (book.traits(finding.rule()).normalInALab() && "lab".equals(answers.options().get("criticality"))
				&& finding.effect() instanceof Effect.Warn warn) {
			return new Finding(finding.rule(), finding.kind(),
					new Effect.Warn(warn.message(), warn.change(), Harm.NOTE, warn.fix()), finding.answers(),
					finding.because(), finding.sources());
		}
		return finding;
	}

	/** Lost commits come first, and risks that only follow from an unknown come last. */
	private static int rank(RuleBook book, Finding finding) {
		return book.traits(finding.rule()).losesCommits() ? 0
				: "unknown".equals(finding.answers().get("failure-domains")) ? 2 : 1;
	}

	private static Stream<Finding> ruled(RuleBook book, ClusterPlan plan) {
		Advice advice = plan.advice();
		Map<String, String> facts = new HashMap<>();
		if (plan.shape().single() || advice.given().isPresent()
				|| advice.settings().reason(Footprint.CHOICE.id()).rule().equals(AllowedLayouts.RULE)) {
			facts.put(HostsAvailable.CHOICE.id(), hosts(plan).id());
		}
		if (OtherSite.of(plan).isEmpty() && advice.answers().is("sites", "two", "distant")
				&& hosts(plan).compareTo(HostsAvailable.TWO) > 0) {
			facts.put("sites", "one");
		}
		facts.entrySet()
			.removeIf((fact) -> advice.answers().is(fact.getKey(), fact.getValue())
					|| !book.questionnaire().offers(fact.getKey(), fact.getValue()));
		if (facts.isEmpty()) {
			return advice.warnings().stream();
		}
		advice.answers().settled().forEach(facts::putIfAbsent);
		Advice built = book.asIf(Answers.of(book.questionnaire(), facts), plan.shape().design(),
				plan.shape().nodes().failover());
		return Stream.concat(advice.warnings().stream().filter((one) -> one.effect() instanceof Effect.Block),
				built.warnings().stream());
	}

	private static HostsAvailable hosts(ClusterPlan plan) {
		Topology nodes = plan.shape().nodes();
		if (nodes.single()) {
			return OtherSite.of(plan).isPresent() ? HostsAvailable.TWO : HostsAvailable.ONE;
		}
		if (nodes.databases() == 2) {
			return plan.shape().hasExistingEtcd() ? HostsAvailable.TWO : HostsAvailable.TWO_AND_WITNESS;
		}
		return !nodes.etcdOnDatabaseHosts() ? HostsAvailable.EIGHT
				: (nodes.hosts() < HostsAvailable.FIVE.most()) ? HostsAvailable.THREE : HostsAvailable.FIVE;
	}

	/**
	 * No answer says that the inventory names an existing etcd, where HAProxy runs, or
	 * that the user's settings keep commits from waiting.
	 */
	private static boolean applies(Finding finding, ClusterPlan plan) {
		Shape shape = plan.shape();
		return switch (finding.rule()) {
			// With an existing etcd, the bundle has no standby cluster.
			case "existing-etcd-by-hand" ->
				!shape.hasExistingEtcd() && !(OtherSite.isWanted(plan) && OtherSite.isPossible(shape));
			case "el-files-have-no-backups" -> !shape.addOns().backedUp();
			case "full-2w-shares-its-fate" -> shape.entryOnDatabaseHosts();
			case "etcd-beside-heavy-writes", "etcd-on-slow-disks" -> shape.etcdOnDatabaseHosts();
			// Its advice is a standby. The verdict on sites covers platforms without one.
			case "one-server-is-at-one-site" -> OtherSite.isPossible(shape);
			case "three-machines-can-hold-everything" ->
				plan.inventory().isExample() && plan.advice().answers().is("hosts", "three");
			// Users who went from a witness to three database hosts aren't sent back.
			case "three-machines-can-have-a-witness" ->
				plan.inventory().isExample() && plan.advice().answers().is("hosts", "three")
						&& !"witness".equals(plan.advice().answers().given().get("backups"));
			case "standby-server-can-lack-commits" -> plan.hasStandbyServer();
			case "synchronous-commits-wait", "quorum-commits-wait", "sync-continues-alone", "pair-continues-alone",
					"confirmed-commits-cross-sites", "commits-wait-without-a-standby",
					"commits-wait-without-a-replica" ->
				plan.unsafeSettings().isEmpty();
			default -> true;
		};
	}

	/**
	 * A serious risk stays in the script zip's report, even if only the Ansible zip has
	 * the way to deal with it.
	 */
	private static Optional<Finding> forFiles(RuleBook book, Finding finding, Shape shape) {
		if (shape.platform().installed() || suitsConfigFiles(book, finding, shape)) {
			return Optional.of(finding);
		}
		if (shape.platform().smallZip() && book.traits(finding.rule()).onlyWithPlaybooks()
				&& finding.effect() instanceof Effect.Warn warn
				&& Set.of(Harm.GRAVE, Harm.SERIOUS).contains(warn.harm())) {
			return Optional.of(new Finding(finding.rule(),
					new Effect.Warn(warn.message(), Message.of("small-zip.risk.change"), warn.harm(), warn.fix()),
					finding.answers(), finding.because(), finding.sources()));
		}
		return Optional.empty();
	}

	/** A rule with a condition on the platform already knows what its bundle has. */
	private static boolean suitsConfigFiles(RuleBook book, Finding finding, Shape shape) {
		return finding.answers().containsKey("platform")
				|| !book.traits(finding.rule()).onlyWithPlaybooks() && finding.answers()
					.entrySet()
					.stream()
					.filter((answer) -> INSTALLED.contains(answer.getKey())
							|| answer.getKey().equals("backups") && !shape.addOns().backedUp())
					.allMatch((answer) -> answer.getValue().equals("none") || answer.getValue().equals("own"));
	}

}
