package dev.pghaadvisor.advice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.intent.ParsedRequest;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;

/** Builds recommendations for tests from the shipped rules. */
public final class Recommendations {

	public static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.of(Map.of()));

	/**
	 * A medium database without backups, monitoring, a watchdog or a pooler, whose
	 * commits only wait if no loss is allowed.
	 */
	public static final Map<String, String> BARE = Map.ofEntries(Map.entry("workload", "medium"),
			Map.entry("backups", "none"), Map.entry("monitoring", "none"), Map.entry("watchdog", "none"),
			Map.entry("pooler", "none"), Map.entry("replication", "by-need"), Map.entry("without-standby", "continue"),
			Map.entry("read-age", "minute"), Map.entry("read-fallback", "nowhere"),
			Map.entry("second-site", "by-need"));

	public static final Map<String, String> MONITORING = bare(
			Map.of("criticality", "internal", "failover-errors", "tolerated"));

	public static final Map<String, String> SHOP = bare(Map.of("criticality", "revenue", "availability", "99.99", "rpo",
			"zero", "read-scaling", "now", "layers", "separate"));

	/** The file name of a made-up lab recording. */
	public static final String RECORDED = "debian-13-simple-3.json";

	private Recommendations() {
	}

	public static Recommendation simple() {
		return ADVISOR.consult(MONITORING, Map.of());
	}

	public static Recommendation full() {
		return ADVISOR.consult(SHOP, Map.of());
	}

	public static Recommendation blocked() {
		return ADVISOR.consult(Map.of("hosts", "two", "host-failures", "two"), Map.of());
	}

	/** Adds answers to a {@link #BARE} cluster. */
	public static Map<String, String> bare(Map<String, String> answers) {
		Map<String, String> all = new HashMap<>(BARE);
		all.putAll(answers);
		return all;
	}

	public static Map<String, String> bare(String query) {
		return bare(answers(query));
	}

	/**
	 * Reads a request as a generated answers.yaml, whose omitted answers are the
	 * defaults.
	 */
	public static Recommendation generated(Map<String, String> answers, Map<String, ?> inventory) {
		return Advised.of(ADVISOR, new ClusterRequest(answers, new HashMap<>(inventory), "earlier")).recommendation();
	}

	/** The advice that a recording's answers get, whatever the wizard suggests. */
	public static Recommendation ofRecording(Advisor advisor, Evidence evidence) {
		return advisor.consult(ParsedRequest.of(Answers.recorded(advisor.questionnaire(), evidence.options()),
				InventoryRequest.of(Map.of("interface", "eth0"))));
	}

	/** The plan for a recording's answers and roles. */
	public static ClusterPlan recorded(Map<String, String> answers, Topology nodes) {
		return DatedMeasurements.planRecording(ADVISOR.ruleBook(), answers, nodes).orElseThrow();
	}

	/** Reads answers in the form of a query string. */
	public static Map<String, String> answers(String query) {
		Map<String, String> answers = new HashMap<>();
		Stream.of(query.split("&"))
			.filter((pair) -> !pair.isEmpty())
			.forEach((pair) -> answers.put(pair.split("=")[0], pair.split("=")[1]));
		return answers;
	}

	/**
	 * An inventory with real addresses, and one host for each list of roles. An empty
	 * text states no role.
	 */
	public static Map<String, Object> hosts(String... roles) {
		List<Map<String, String>> hosts = new ArrayList<>();
		for (String own : roles) {
			Map<String, String> host = new HashMap<>(Map.of("name", "db" + (hosts.size() + 1), "address",
					"10.8.0." + (hosts.size() + 11), "roles", own));
			host.remove("roles", "");
			hosts.add(host);
		}
		return new HashMap<>(Map.of("hosts", hosts, "vip", "10.8.0.10", "backupHostAddress", "10.8.0.41"));
	}

	/** Loads made-up evidence. */
	public static Evidence evidence(String name) throws IOException {
		return Evidence.read(name, Files.readString(Path.of("src/test/resources/evidence-fixtures", name)));
	}

	/** Returns an advisor that uses only the given evidence. */
	public static Advisor advisor(Evidence evidence) {
		return new Advisor(RuleBook.bundled(), Measurements.of(Map.of(RECORDED, evidence)));
	}

	/** Returns the forecasts for both designs, starting with the recommended one. */
	public static List<Forecast> forecasts(Recommendation recommendation) {
		return recommendation.explanation()
			.designForecasts()
			.stream()
			.flatMap((one) -> one.forecasts().stream())
			.toList();
	}

	static Optional<DesignForecast> forecast(Recommendation recommendation, Design design) {
		return recommendation.explanation()
			.designForecasts()
			.stream()
			.filter((one) -> one.shape().design() == design)
			.findFirst();
	}

}
