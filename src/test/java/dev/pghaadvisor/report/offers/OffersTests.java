package dev.pghaadvisor.report.offers;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Evaluation;
import dev.pghaadvisor.advice.PlatformGap;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Follows every offer of seeded answers. */
@Exhaustive
class OffersTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private final Map<String, String> wrong = new TreeMap<>();

	private final Set<String> kinds = new TreeSet<>();

	@Test
	void everyOfferDoesWhatItSaysAndNamesWhatGetsWorse() {
		Random random = SeededAnswers.random(20270103);
		Stream
			.concat(Stream
				.of("host-failures=two", "hosts=three&team=dba-on-call", "sites=two&hosts=three", "replication=quorum",
						"platform=rhel-9", "rto=45s&sites=three", "connections=over-500",
						"etcd=existing&hosts=two&sites=two", "etcd=existing&hosts=two&reporting=replica")
				.map((query) -> Recommendations.answers(query)), Stream.generate(() -> SeededAnswers.next(random)))
			.map((answers) -> ADVISOR.consult(answers, Map.of()))
			.filter(Recommendation::hasBundle)
			.limit(Sweep.cases(30, 100))
			.forEach(this::followAll);
		assertThat(this.wrong).isEmpty();
		assertThat(this.kinds).containsExactly("layers", "remedy", "warning");
	}

	private void followAll(Recommendation now) {
		ReportView view = new ReportWriter(ADVISOR).view(now);
		view.decision()
			.unmet()
			.forEach((verdict) -> follow("remedy", now, verdict.fix(),
					(then) -> unmet(then).noneMatch(verdict.question()::equals)));
		view.warnings()
			.forEach((warning) -> follow("warning", now, warning.fix(),
					(then) -> then.warnings().stream().noneMatch((one) -> one.rule().equals(warning.rule()))));
		Optional.ofNullable(view.decision().layers())
			.ifPresent((layers) -> follow("layers", now, layers.fix(), (then) -> machines(then) > machines(now)
					&& then.plan().shape().nodes().roles().get(0).equals(Set.of(Role.POSTGRESQL))));
	}

	private void follow(String kind, Recommendation now, ReportView.Fix fix, Predicate<Evaluation> promise) {
		if (fix == null) {
			return;
		}
		this.kinds.add(kind);
		Map<String, String> answers = Recommendations.answers(fix.query());
		Evaluation then = ADVISOR.evaluate(answers, Map.of());
		ClusterPlan before = now.plan();
		ClusterPlan after = then.plan();
		Map<String, String> changed = new HashMap<>(answers);
		changed.entrySet().removeAll(now.given().entrySet());
		String costs = fix.givesUp().toString();
		Map<String, Boolean> faults = new HashMap<>();
		faults.put("breaks its promise", !promise.test(then));
		faults.put("changes the system without need",
				!after.advice().answers().is("platform", before.advice().answers().option("platform"))
						&& now.requirements().stream().noneMatch((one) -> PlatformGap.isOne(one, before)));
		faults.put("only raises a limit",
				!changed.isEmpty() && Set.of("hosts", "second-site").containsAll(changed.keySet())
						&& after.shape().equals(before.shape()) && after.synchronous().equals(before.synchronous())
						&& machines(then) == machines(now));
		faults.put("hides machines", machines(then) > machines(now) && !costs.contains(machines(then) + " machines"));
		faults.put("hides lost copies", after.shape().nodes().databases() < before.shape().nodes().databases()
				&& !costs.matches(".*(hosts have the data|only have one replica|Nothing fails over).*"));
		faults.put("hides a weaker mode",
				(before.synchronous().strict() && !after.synchronous().strict()
						|| before.synchronous().on() && !after.synchronous().on())
						&& !costs.matches(".*(lose commit|lose the latest|single copy|Nothing fails over).*"));
		faults.put("hides a longer outage",
				!now.assessment().outage().unbounded() && !then.assessment().outage().unbounded()
						&& then.assessment().outage().seconds() > now.assessment().outage().seconds() + 3
						&& !costs.contains(said("trade.outage")));
		faults.put("hides a requirement",
				then.requirements()
					.stream()
					.filter((one) -> one.missed() && now.advice().answers().isAsked(one.question())
							&& unmet(now.evaluation()).noneMatch(one.question()::equals))
					.anyMatch((one) -> !costs.contains("“" + Message.of("requirement." + one.question()) + "”")));
		faults.forEach((fault, found) -> {
			if (found) {
				this.wrong.putIfAbsent(fix.words().english() + " " + fault, now.given() + " " + costs);
			}
		});
	}

	private static Stream<String> unmet(Evaluation evaluation) {
		return evaluation.requirements().stream().filter((one) -> !one.met()).map(Requirement::question);
	}

	private static int machines(Recommendation recommendation) {
		return machines(recommendation.evaluation());
	}

	private static int machines(Evaluation evaluation) {
		return OtherSite.of(evaluation.plan()).map(OtherSite::total).orElse(evaluation.plan().allHosts().size());
	}

}
