package dev.pghaadvisor.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.advice.Recommendations.ADVISOR;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verdicts, warnings, suggestions and files agree, over seeded answers on every layout
 * and platform. Run more cases with {@code -Dproperties.cases=N}.
 */
@Exhaustive
class AdviceHoldsTests {

	private static final int CASES = Sweep.cases(25, 100);

	private static final ReportWriter WRITER = new ReportWriter(ADVISOR);

	/** Read from the sentences, so that a rule without {@code denies} is found too. */
	private static final Map<String, String> DENIALS = Map.of("availability",
			"No design can meet your availability|can't guarantee 99|Your target is", "rto",
			"can't guarantee a 30 s|too slow to guarantee|beyond your limit", "read-scaling",
			"no reads to replicas|can't send reads", "reporting", "no reporting replica|Not included: a reporting",
			"routing", "no proxy|haven't chosen a pooler", "host-failures", "needs a third database host", "sites",
			"doesn't survive the loss of its site|depends on where your etcd runs", "backups",
			"no backups|don't set up (your )?backups", "drivers", "addresses of all HAProxy|need a load balancer");

	private static final List<String> LAYOUTS = List.of("", ",", ",,", ",,,", ",,,,",
			"postgresql etcd,postgresql etcd,etcd", "postgresql etcd haproxy,postgresql etcd haproxy,postgresql etcd");

	private final Random random = SeededAnswers.random(20261230);

	@Test
	void noWarningDeniesAMetVerdict() {
		Map<String, Object> wrong = new TreeMap<>();
		requests(10 * CASES).forEach((request) -> {
			Recommendation advice = request.advice();
			Map<String, String> denials = new HashMap<>(DENIALS);
			if (advice.advice().answers().is("rpo", "zero")) {
				denials.put("rpo", "lose (the latest )?commit|commits can be lost|single copy\\.$");
			}
			advice.requirements()
				.stream()
				.filter((verdict) -> verdict.met() && denials.containsKey(verdict.question()))
				.forEach((verdict) -> advice.warnings()
					.stream()
					// A driver's fault is no failure of a host.
					.filter((warning) -> !warning.rule().equals("pdo-loses-pooled-writes"))
					.filter((warning) -> warning.message()
						.english()
						.matches(".*(" + denials.get(verdict.question()) + ").*"))
					.forEach((warning) -> wrong.putIfAbsent(warning.rule(), advice.given() + " " + request.typed())));
		});
		assertThat(wrong).isEmpty();
	}

	@Test
	void aSuggestionNamesEverythingThatItWeakens() {
		Map<String, Predicate<ClusterPlan>> strengths = Map.of("Nothing fails over", (plan) -> !plan.shape().single(),
				"no HAProxy|Nothing fails over", (plan) -> plan.shape().design() == Design.FULL,
				"lose commit|lose the latest|Nothing fails over", (plan) -> plan.synchronous().on(),
				"lose commit|lose the latest|single copy|Nothing fails over", (plan) -> plan.synchronous().strict(),
				"backups|Backups", (plan) -> plan.shape().addOns().backedUp());
		Map<String, Object> wrong = new TreeMap<>();
		List<String> said = new ArrayList<>();
		Stream.generate(() -> ADVISOR.consult(SeededAnswers.next(this.random), Map.of()))
			.filter(Recommendation::hasBundle)
			.limit(CASES)
			.forEach((now) -> fixes(WRITER.view(now)).forEach((fix) -> {
				Recommendation then = ADVISOR.consult(Recommendations.answers(fix.query()), Map.of());
				assertThat(then.hasBundle()).as(fix.query()).isTrue();
				String costs = fix.givesUp().stream().map(Message::english).collect(Collectors.joining(" "));
				said.add(costs);
				List<String> expected = new ArrayList<>();
				strengths.forEach((words, has) -> expected
					.addAll((has.test(now.plan()) && !has.test(then.plan())) ? List.of(words) : List.of()));
				unmet(then).filter(now.advice().answers()::isAsked)
					.filter((question) -> unmet(now).noneMatch(question::equals))
					.forEach((question) -> expected.add("“" + Message.of("requirement." + question) + "”"));
				expected.stream()
					.filter((words) -> !costs.matches(".*(" + words + ").*"))
					.forEach((words) -> wrong.putIfAbsent(words, now.given() + " " + fix));
			}));
		assertThat(wrong).isEmpty();
		assertThat(said).contains("").anyMatch((costs) -> costs.matches(".*(isn't|aren't) met.*"));
	}

	@Test
	void everyAcceptedHostGetsFilesOrIsNamedAsUnused() {
		Map<String, Object> wrong = new TreeMap<>();
		TreeSet<String> kinds = new TreeSet<>();
		// A small sample would miss one kind of request.
		requests(Math.max(CASES, 100)).forEach((request) -> {
			Recommendation advice = request.advice();
			String paths = String.join("\n", WRITER.bundle(advice).files().keySet());
			String kind = advice.plan().shape().platform().installed() + " " + OtherSite.of(advice.plan()).isPresent();
			kinds.add(kind);
			request.names()
				.stream()
				.filter((name) -> !paths.contains("hosts/" + name + "/"))
				.filter((name) -> advice.warnings()
					.stream()
					.noneMatch((warning) -> name.startsWith("far") ? warning.rule().equals("standby-hosts-are-unused")
							: warning.message().english().matches(".*Not used: .*\\b" + name + "\\b.*")))
				.forEach((name) -> wrong.putIfAbsent(name + " " + kind, advice.given() + " " + request.typed()));
		});
		assertThat(wrong).isEmpty();
		assertThat(kinds).contains("true true", "true false", "false false");
	}

	private static Stream<String> unmet(Recommendation advice) {
		return advice.requirements().stream().filter((one) -> !one.met()).map(Requirement::question);
	}

	private static Stream<ReportView.Fix> fixes(ReportView view) {
		return Stream
			.of(view.warnings().stream().map(ReportView.Notice::fix),
					view.decision().requirements().stream().map(Decision.Verdict::fix),
					Stream.ofNullable(view.decision().layers()).map(Decision.Layers::fix))
			.flatMap((some) -> some)
			.filter(Objects::nonNull);
	}

	/** The requests that get files, with example hosts or typed ones. */
	private Stream<Request> requests(int count) {
		return Stream.generate(this::request).filter(Objects::nonNull).limit(count);
	}

	private Request request() {
		Map<String, String> answers = SeededAnswers.next(this.random);
		int layout = this.random.nextInt(LAYOUTS.size() + 1);
		Map<String, Object> typed = new HashMap<>();
		List<String> names = new ArrayList<>();
		if (layout < LAYOUTS.size()) {
			String[] roles = LAYOUTS.get(layout).split(",", -1);
			typed.putAll(Recommendations.hosts(roles));
			Stream.iterate(1, (host) -> host + 1).limit(roles.length).forEach((host) -> names.add("db" + host));
			if (roles.length < 3) {
				answers.put("hosts", this.random.nextBoolean() ? "one" : "two");
			}
			if (this.random.nextBoolean()) {
				typed.put("standbyHosts", List.of("far1 10.9.0.11"));
				names.add("far1");
			}
		}
		try {
			Recommendation advice = ADVISOR.consult(answers, typed);
			return advice.hasBundle() ? new Request(advice, typed, names) : null;
		}
		catch (InvalidInventoryException ex) {
			return null;
		}
		catch (IllegalStateException ex) {
			throw new AssertionError(answers + " " + typed, ex);
		}
	}

	private record Request(Recommendation advice, Map<String, Object> typed, List<String> names) {
	}

}
