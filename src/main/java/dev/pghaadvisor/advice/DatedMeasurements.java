package dev.pghaadvisor.advice;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.intent.ImpliedAnswers;
import dev.pghaadvisor.advice.intent.ParsedRequest;
import dev.pghaadvisor.advice.planner.PlanBuilder;
import dev.pghaadvisor.advice.planner.Planner;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.evidence.DrillSummary;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.evidence.Recording;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.InvalidAnswersException;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Lab measurements, and whether each one matches the current generated files. */
final class DatedMeasurements {

	private final Measurements measurements;

	/**
	 * Checking a recording generates its host files, so each is only checked once it is
	 * shown.
	 */
	private final Map<Evidence, Boolean> current = Collections.synchronizedMap(new IdentityHashMap<>());

	private final RuleBook book;

	DatedMeasurements(Measurements measurements, RuleBook book) {
		this.measurements = measurements;
		this.book = book;
	}

	Measurements measurements() {
		return this.measurements;
	}

	/**
	 * Returns whether the recorded answers still generate the same fingerprint. Returns
	 * false if custom rules reject or block those answers.
	 */
	private static boolean isCurrent(Evidence evidence, RuleBook book) {
		try {
			return planRecording(book, evidence.options(), evidence.shape().nodes())
				.filter((plan) -> Components.fingerprint(plan).equals(evidence.bundleSha256()))
				.isPresent();
		}
		catch (InvalidAnswersException | IllegalArgumentException | IllegalStateException ex) {
			return false;
		}
	}

	/**
	 * Plans a recording's answers on its hosts, which today's advice might not choose.
	 */
	static Optional<ClusterPlan> planRecording(RuleBook book, Map<String, String> answers, Topology nodes) {
		Answers recorded = Answers.recorded(book.questionnaire(), answers);
		ParsedRequest asNew = ImpliedAnswers
			.addTo(ParsedRequest.of(recorded, InventoryRequest.of(inLab(new AskedCluster.New(nodes.design())))));
		return new Planner(book, asNew).layout().map((today) -> {
			if (today.nodes().equals(nodes)) {
				return new PlanBuilder(asNew, today).plan();
			}
			ParsedRequest asBuilt = ParsedRequest.of(asNew.answers(),
					InventoryRequest.of(new Built(nodes, today.shape().entry()).toMap()));
			return new PlanBuilder(asBuilt, new Planner(book, asBuilt).layout().orElseThrow()).plan();
		});
	}

	/** The lab names its hosts' interface. */
	private static Map<String, String> inLab(AskedCluster cluster) {
		Map<String, String> fields = new HashMap<>(cluster.toMap());
		fields.put(InventoryFields.INTERFACE.id(), "eth0");
		return fields;
	}

	boolean withEarlierFiles(Evidence evidence) {
		return !this.current.computeIfAbsent(evidence, (shown) -> isCurrent(shown, this.book));
	}

	/** Combines a design's forecasts with the measurements from an identical cluster. */
	DesignForecast designForecast(Assessment cluster, @Nullable Balancer balancer) {
		ClusterFacts facts = cluster.facts();
		Shape shape = facts.shape();
		List<Forecast> forecasts = cluster.forecasts();
		if (!facts.isAsGenerated()) {
			// Other timers affect outage times, and no recording covers them.
			return new DesignForecast(cluster, forecasts, List.of(), Map.of());
		}
		Timers timers = Timers.of(facts.patroni(), facts.synchronous(), balancer, facts.probes());
		Shape recorded = shape.withoutAddOns();
		Optional<Evidence> same = this.measurements.of(recorded, timers).map(Recording::evidence);
		List<Message> sentences = same.map((evidence) -> sentences(evidence, shape.addOns())).orElse(List.of());
		return new DesignForecast(cluster,
				this.measurements.beside(forecasts, recorded, timers, this::withEarlierFiles), sentences,
				same.map(Evidence::outages).orElse(Map.of()));
	}

	private List<Message> sentences(Evidence evidence, AddOns addOns) {
		boolean earlierFiles = withEarlierFiles(evidence);
		List<Message> sentences = new ArrayList<>();
		List<DrillSummary> drills = evidence.drills().stream().map(DrillSummary::new).toList();
		sentences.add(Message.of(earlierFiles ? "measured.recorded-earlier" : "measured.recorded",
				evidence.recorded().toString(), evidence.shape().platform().title(), evidence.programs()));
		sentences.add(lost(drills));
		if (evidence.timers().synchronousMode() && !evidence.timers().strict() && !evidence.timers().quorum()) {
			sentences.add(Message.of("measured.earlier-loss"));
		}
		if (!evidence.timers().synchronousMode() && drills.stream().allMatch((drill) -> drill.lostWrites() == 0)) {
			sentences.add(Message.of("measured.asynchronous-loss"));
		}
		drills.stream().filter((drill) -> drill.scenario() == Scenario.SWITCHOVER).forEach((drill) -> {
			sentences.add((drill.readOnlyErrors() == 0) ? Message.of("measured.no-read-only")
					: Message.of("measured.read-only", drill.readOnlyErrors(), exact(drill.readOnlySeconds())));
		});
		drills.stream()
			.filter((drill) -> drill.scenario() == Scenario.LEADER_VMPAUSE)
			.map(DatedMeasurements::afterPause)
			.filter((sentence) -> !sentence.isEmpty())
			.forEach(sentences::add);
		if (!evidence.versions().containsKey("pgbackrest") && !addOns.equals(AddOns.NONE)) {
			sentences.add(Message.of("measured.no-add-ons"));
		}
		else if (addOns.pooled()) {
			sentences.add(Message.of("measured.no-pooler"));
		}
		sentences.add(Message.of("measured.all-runs"));
		return List.copyOf(sentences);
	}

	private static Message lost(List<DrillSummary> drills) {
		int runs = drills.stream().mapToInt(DrillSummary::runs).sum();
		int lost = drills.stream().mapToInt(DrillSummary::lostWrites).sum();
		if (lost == 0) {
			return Message.of("measured.nothing-lost", runs);
		}
		return Message.of("measured.lost", lost, runs,
				Message.joined(", ", drills.stream()
					.filter((drill) -> drill.lostWrites() > 0)
					.map((drill) -> Message.of("measured.lost-in", drill.lostWrites(), drill.scenario().title()))
					.toList()));
	}

	/**
	 * Describes the split brain that occurred when a paused leader resumed. Returns no
	 * text if no split brain occurred.
	 */
	private static Message afterPause(DrillSummary drill) {
		if (drill.twoWritableLeadersSeconds() == 0 && drill.lostWrites() == 0) {
			return Message.NONE;
		}
		return Message.of("measured.paused")
			.then(Message.of((drill.lostWrites() == 0) ? "measured.two-writers" : "measured.two-writers-lost",
					exact(drill.twoWritableLeadersSeconds()), drill.lostWrites(), drill.runs()));
	}

	private static Decimal exact(double seconds) {
		return new Decimal(BigDecimal.valueOf(seconds));
	}

}
