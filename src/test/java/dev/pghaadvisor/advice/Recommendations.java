package dev.pghaadvisor.advice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.rules.RuleBook;

/** Builds recommendations for tests from the shipped rules. */
public final class Recommendations {

	public static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.of(Map.of()));

	public static final Map<String, String> MONITORING = Map.of("criticality", "internal", "failover-errors",
			"tolerated");

	public static final Map<String, String> SHOP = Map.of("criticality", "revenue", "availability", "99.99", "rpo",
			"zero", "read-scaling", "now");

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

	/** Loads made-up evidence. */
	public static Evidence evidence(String name) throws IOException {
		return Evidence.read(name, Files.readString(Path.of("src/test/resources/evidence-fixtures", name)));
	}

	/** Returns an advisor that uses only the given evidence. */
	public static Advisor advisor(Evidence evidence) {
		return new Advisor(RuleBook.bundled(), Measurements.of(Map.of(RECORDED, evidence)));
	}

}
