package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.AllowedLayouts;
import dev.pghaadvisor.advice.layout.DecisionReason;
import dev.pghaadvisor.advice.layout.Subject;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.forecast.requirement.Requirements;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the recommendation against other clusters by their verdicts alone. Each
 * exception has a named case.
 */
class RankingTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private static final int CASES = Sweep.cases(15, 60);

	@Test
	void theOtherDesignWinsIfItMeetsMoreOnTheSameMachines() {
		Evaluation advised = plan("network=aws&rto=45s");
		Evaluation simple = plan("network=aws&rto=45s", Map.of("design", "simple"));
		assertThat(advised.plan().shape().size()).isEqualTo("full-3");
		assertThat(unmet(advised)).isEmpty();
		assertThat(advised.decision(Subject.DESIGN).cause()).isInstanceOfSatisfying(DecisionReason.ByNeed.class,
				(need) -> assertThat(need.question()).isEqualTo("rto"));
		assertThat(unmet(simple)).containsExactly("rto");
		assertThat(simple.notices().get(0).change().english()).contains(said("chosen.instead-of-full"));
		assertThat(plan("network=aws&rto=45s", Map.of("design", "full")).notices()).isEmpty();
	}

	@Test
	void theOtherDesignWinsIfItMeetsTheSameOnFewerMachines() {
		String query = "criticality=internal&sites=three&rto=45s";
		assertThat(plan(query).plan().shape().size()).isEqualTo("full-3");
		assertThat(unmet(plan(query))).isEmpty();
		assertThat(machines(plan(query, Map.of("design", "simple")))).isEqualTo(7);
	}

	@Test
	void aTieGoesToTheFavourite() {
		assertThat(plan("criticality=business").plan().shape().size()).isEqualTo("full-3");
		assertThat(plan("criticality=internal").plan().shape().size()).isEqualTo("simple-3");
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource({ "a large and critical database, criticality=mission-critical&workload=large, full-8",
			"a broken connection is an incident, failover-errors=not-tolerated, full-5",
			"the user separates the layers, layers=separate, full-8" })
	void hostsThatARuleAddsOnPurposeStay(String name, String query, String size) {
		assertThat(plan(query).plan().shape().size()).isEqualTo(size);
	}

	@Test
	void secondsOfOutageNeverBuyALessDurableCluster() {
		String query = "rto=45s&sites=three&hosts=three&etcd=existing";
		Map<String, String> simple = Map.of("design", "simple");
		assertThat(unmet(plan(query + "&replication=by-need&hosts=two", simple))).doesNotContain("rto");
		assertThat(unmet(plan(query, simple))).contains("rto");
		assertThat(plan(query, simple).plan().synchronous().strict()).isTrue();
	}

	@Test
	void twoServersNeverWinBecauseTheirDataLossHasNoBound() {
		String query = "criticality=lab&workload=large&replication=quorum&sites=distant&hosts=two-and-witness";
		assertThat(unmet(plan(query + "&hosts=two"))).doesNotContain("rpo");
		assertThat(unmet(plan(query))).contains("rpo");
		assertThat(plan(query).plan().shape().single()).isFalse();
	}

	@Test
	void tooFewHostsForStrictModeIsOneFault() {
		String query = "rpo=zero&without-standby=stop&sites=two&hosts=two-and-witness&host-failures=one";
		assertThat(plan(query).plan().synchronous().strict()).isTrue();
		assertThat(unmet(plan(query))).contains("rto", "host-failures").doesNotContain("hosts");
	}

	@Test
	void minutesOfLossGetAsynchronousReplication() {
		assertThat(plan("rpo=minutes").plan().synchronous().on()).isFalse();
		assertThat(unmet(plan("rpo=minutes"))).isEmpty();
		assertThat(plan("rpo=seconds").plan().synchronous().strict()).isTrue();
	}

	@Test
	@Exhaustive
	void noAllowedClusterIsPlainlyBetter() {
		List<String> wrong = new ArrayList<>();
		seeded().map(Recommendation::evaluation)
			.filter((advised) -> !advised.plan().shape().single())
			.forEach(
					(advised) -> AllowedLayouts.ALL.stream()
						.filter((nodes) -> isAllowed(nodes, advised))
						.forEach((nodes) -> onSize(advised, nodes).filter((other) -> isPlainlyBetter(other, advised))
							.ifPresent((other) -> wrong
								.add(nodes.id() + unmet(other) + " beats " + advised.plan().shape().size()
										+ unmet(advised) + " for " + advised.advice().answers().given()))));
		assertThat(wrong).isEmpty();
	}

	/**
	 * A witness only replaces a database host if the user has no third one, or a site for
	 * it.
	 */
	private static boolean isAllowed(Topology nodes, Evaluation advised) {
		Answers answers = advised.advice().answers();
		Shape own = advised.plan().shape();
		boolean hostsFit = answers.is("sites", "two-and-witness")
				? nodes.hasWitness() && nodes.databases() >= own.nodes().databases()
				: (nodes.databases() == 2) == (own.nodes().databases() == 2);
		boolean lacksSubnet = answers.is("network", "routed") && own.entry() == ClientAccess.KEEPALIVED
				&& nodes.dedicated(Role.HAPROXY) == 0;
		return advised.advice().allows(nodes.design()) && hostsFit && !lacksSubnet
				&& nodes.hosts() <= own.nodes().hosts();
	}

	private static Optional<Evaluation> onSize(Evaluation advised, Topology nodes) {
		Map<String, Object> inventory = new HashMap<>(new Built(nodes, advised.plan().shape().entry()).toMap());
		Optional.ofNullable(advised.plan().inventory().probes())
			.ifPresent((probes) -> inventory.put("probeIntervalSeconds", probes.intervalSeconds()));
		Map<String, String> answers = new HashMap<>(advised.advice().answers().options());
		try {
			return Optional.of(ADVISOR.evaluate(answers, inventory));
		}
		catch (InvalidInventoryException ex) {
			return Optional.empty();
		}
	}

	private static boolean isPlainlyBetter(Evaluation other, Evaluation advised) {
		if (!unmet(advised).containsAll(unmet(other)) || machines(other) > machines(advised)) {
			return false;
		}
		Answers answers = advised.advice().answers();
		boolean extraHosts = answers.is("failover-errors", "not-tolerated") || answers.is("layers", "separate")
				|| (answers.is("criticality", "mission-critical") && answers.is("workload", "large"));
		boolean survivesLess = answers.is("host-failures", "two") && !other.plan().shape().nodes().survivesTwo();
		return !survivesLess && (unmet(other).size() < unmet(advised).size()
				|| (machines(other) < machines(advised) && !extraHosts));
	}

	@Test
	@Exhaustive
	void noRemedyIsTheOtherDesignOnTheSameMachinesAndNoneIsOverlooked() {
		List<String> wrong = new ArrayList<>();
		seeded().forEach((advised) -> {
			Evaluation now = advised.evaluation();
			Evaluation other = ADVISOR.evaluate(advised.given(), Map.of("design", now.advice().design().other().id()));
			for (Requirement need : advised.requirements()) {
				if (meets(other, need, now) && machines(other) <= machines(now)) {
					wrong.add("The other design meets " + need.question() + " for " + advised.given());
				}
				if (advised.explanation()
					.remedy(need)
					.filter((remedy) -> Stream
						.of("remedy.none", "remedy.lower", "remedy.lower-target", "offer.lower-target")
						.anyMatch((key) -> remedy.inYaml().contains(said(key))))
					.isPresent()) {
					Stream.concat(Stream.of(other), withOtherMeans(advised, need))
						.filter((changed) -> meets(changed, need, now))
						.limit(1)
						.forEach((changed) -> wrong.add(need.question() + " is met with "
								+ changed.advice()
									.answers()
									.given()
									.entrySet()
									.stream()
									.filter((one) -> !advised.given().entrySet().contains(one))
									.toList()
								+ " for " + advised.given()));
				}
			}
		});
		assertThat(wrong).isEmpty();
	}

	@Test
	@Exhaustive
	void aChangeThatPromisesTheSimpleDesignGivesIt() {
		Stream
			.concat(Stream
				.of("rto=45s", "network=aws&rto=45s", "read-scaling=planned", "replication=sync",
						"criticality=lab&availability=99.999")
				.map((query) -> ADVISOR.consult(Recommendations.answers(query), Map.of())), seeded())
			.filter((advised) -> advised.advice().design() == Design.FULL)
			.forEach((advised) -> advised.explanation().counterfactuals().stream().limit(8).forEach((promise) -> {
				Map<String, String> changed = advised.advice().answers().with(promise.change()).given();
				assertThat(ADVISOR.evaluate(changed, Map.of()).advice().design()).as(changed.toString())
					.isEqualTo(Design.SIMPLE);
			}));
	}

	/** Changes one thing that a user can buy or set, without lowering a need. */
	private static Stream<Evaluation> withOtherMeans(Recommendation advised, Requirement need) {
		return Stream
			.of("platform=debian-13", "packages=pgdg", "storage=nvme", "hosts=eight-or-more", "layers=separate",
					"drivers=multi-host", "load-balancer=existing", "replication=strict", "team=dba-on-call",
					"backups=host")
			.map(Recommendations::answers)
			.filter((change) -> !change.containsKey(need.question()))
			.map((change) -> ADVISOR.evaluate(advised.advice().answers().with(change).given(), Map.of()));
	}

	private static boolean meets(Evaluation changed, Requirement need, Evaluation now) {
		return !need.met() && changed.plan() != null && !unmet(changed).contains(need.question())
				&& unmet(now).containsAll(unmet(changed));
	}

	private static Stream<Recommendation> seeded() {
		Random random = SeededAnswers.random(20270110);
		return Stream.generate(() -> SeededAnswers.next(random))
			.map((answers) -> ADVISOR.consult(answers, Map.of()))
			.filter(Recommendation::hasBundle)
			.limit(CASES);
	}

	private static List<String> unmet(Evaluation evaluation) {
		Map<String, Requirement.Status> statuses = Requirements.statuses(evaluation.assessment());
		return statuses.keySet()
			.stream()
			.filter((question) -> statuses.get(question) != Requirement.Status.MET)
			.toList();
	}

	private static int machines(Evaluation evaluation) {
		return OtherSite.of(evaluation.plan()).map(OtherSite::total).orElse(evaluation.plan().allHosts().size());
	}

	private static Evaluation plan(String query) {
		return plan(query, Map.of());
	}

	private static Evaluation plan(String query, Map<String, ?> inventory) {
		return ADVISOR.evaluate(Recommendations.answers(query), inventory);
	}

	@Test
	void theFasterDesignWinsAMissedLimitWithOrWithoutHosts() {
		Map<String, String> answers = Recommendations.answers("network=aws&rto=30s");
		Map<String, Object> hosts = Recommendations.hosts("", "", "");
		hosts.keySet().retainAll(List.of("hosts"));
		answers.put("backups", "own");
		assertThat(Recommendations.ADVISOR.evaluate(answers, Map.of()).plan().shape().size()).isEqualTo("full-3");
		assertThat(Recommendations.ADVISOR.evaluate(answers, hosts).plan().shape().size()).isEqualTo("full-3");
	}

}
