package dev.pghaadvisor.bundle;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.request.ClusterRequest;

/**
 * A sample user's answers and the resulting recommendation, based on the shipped rules
 * and example addresses. Each persona's bundle is validated by each component, and
 * deployed.
 */
public enum Persona {

	/** A monitoring database whose agents reconnect automatically. */
	MONITORING("debian-13-simple-3", Map.of("criticality", "internal")),

	/** A shop whose catalogue is read from replicas. */
	SHOP("debian-13-full-8", Map.of("read-scaling", "now", "availability", "99.99", "layers", "separate")),

	/** A publisher with five hosts. */
	PUBLISHER("debian-13-full-5",
			Map.of("read-scaling", "now", "criticality", "revenue", "hosts", "five", "failover-errors",
					"not-tolerated")),

	/** A branch office with three hosts. */
	BRANCH_OFFICE("debian-13-full-3", Map.of("read-scaling", "now", "hosts", "three")),

	/** A registry that can't upgrade from Debian 12 yet. */
	REGISTRY("debian-12-simple-3", Map.of("criticality", "internal", "platform", "debian-12")),

	/** A fleet of devices in several subnets, with multi-host drivers. */
	FLEET("debian-13-simple-3-multi-host",
			Map.of("criticality", "internal", "network", "routed", "drivers", "multi-host")),

	/** Reporting from replicas across several subnets. */
	REPORTING("debian-13-full-3-multi-host",
			Map.of("routing", "advanced", "hosts", "three", "network", "routed", "drivers", "multi-host")),

	/** A cloud start-up that serves its pages from replicas. */
	STARTUP("debian-13-simple-3-cloud-lb", Map.of("criticality", "internal", "network", "aws", "read-scaling", "now"),
			Map.of("design", "simple")),

	/** An office with two servers and a witness. */
	OFFICE("debian-13-simple-2w", Map.of("criticality", "internal", "hosts", "two-and-witness")),

	/** A small shop with two servers and a witness. */
	KIOSK("debian-13-full-2w", Map.of("read-scaling", "now", "hosts", "two-and-witness")),

	/** Devices that write all day and retry failed writes. */
	TELEMETRY("debian-13-simple-6", Map.of("criticality", "internal", "write-load", "heavy", "layers", "separate")),

	/** A bank with three data centres. */
	BANK("debian-13-simple-3-three-sites", Map.of("criticality", "internal", "sites", "three"),
			Map.of("design", "simple")),

	/** A hospital with two data centres and a third site that only votes. */
	HOSPITAL("debian-13-full-4w-three-sites", Map.of("criticality", "mission-critical", "sites", "two-and-witness"),
			Map.of("size", "full-4w")),

	/** An exchange that must survive the failure of any two of its five hosts. */
	EXCHANGE("debian-13-simple-4w", Map.of("criticality", "internal", "host-failures", "two", "hosts", "five"),
			Map.of("size", "simple-4w")),

	/** A ledger with strict synchronous mode, a reporting replica and extensions. */
	LEDGER("debian-13-full-3-reporting",
			Map.of("criticality", "revenue", "hosts", "three", "without-standby", "stop", "reporting", "replica",
					"extensions", "preloaded")),

	/** A booking system on Debian 12 that reads from replicas. */
	BOOKING("debian-12-full-8",
			Map.of("read-scaling", "now", "availability", "99.99", "layers", "separate", "platform", "debian-12")),

	/** A team that is testing the next Debian release. */
	PILOT("debian-14-simple-3", Map.of("criticality", "internal", "platform", "debian-14")),

	/** A reporting database on the next Debian release. */
	PREVIEW("debian-14-full-3", Map.of("read-scaling", "now", "hosts", "three", "platform", "debian-14")),

	/** An agency that runs Ubuntu and wants the latest PostgreSQL. */
	AGENCY("ubuntu-24-pgdg-18-simple-3",
			Map.of("criticality", "internal", "platform", "ubuntu-24", "postgresql", "18")),

	/** A wiki with a pooler, a backup host and monitoring. */
	WIKI("debian-13-simple-3-transaction-host-monitored",
			Map.of("criticality", "internal", "pooler", "transaction", "backups", "host", "monitoring", "prometheus")),

	/** A shop with a pooler, a backup host and monitoring. */
	MARKETPLACE("debian-13-full-8-transaction-host-monitored",
			Map.of("read-scaling", "now", "availability", "99.99", "layers", "separate", "pooler", "transaction",
					"backups", "host", "monitoring", "prometheus")),

	/** A club with one server, a pooler, a backup host and monitoring. */
	CLUB("debian-13-simple-1-transaction-host-monitored",
			Map.of("hosts", "one", "pooler", "transaction", "backups", "host", "monitoring", "prometheus")),

	/** An archive on Debian 12 with session pooling, S3 backups and monitoring. */
	ARCHIVE("debian-12-simple-3-multi-host-session-s3-monitored",
			Map.of("criticality", "internal", "platform", "debian-12", "network", "routed", "drivers", "multi-host",
					"pooler", "session", "backups", "s3", "monitoring", "prometheus"));

	/** Filled on first use, because Sample's constants start from personas. */
	private static final Map<Persona, Sample> SAMPLES = new ConcurrentHashMap<>();

	private final String shape;

	private final ClusterRequest request;

	Persona(String shape, Map<String, String> answers) {
		this(shape, answers, Map.of());
	}

	Persona(String shape, Map<String, String> answers, Map<String, Object> inventory) {
		// Each persona adds its own features to a bare cluster.
		Map<String, String> strict = new HashMap<>(Recommendations.BARE);
		strict.putAll(answers);
		strict.putAll(Map.of("rto", "30s", "rpo", "zero"));
		Map<String, Object> fields = new HashMap<>(inventory);
		fields.put("interface", "eth0");
		this.shape = shape;
		this.request = new ClusterRequest(strict, fields, null);
	}

	public static List<Sample> samples() {
		return Stream.of(values()).map(Persona::sample).toList();
	}

	/** Returns the persona whose answers produce the given shape. */
	public static Persona of(String shape) {
		for (Persona candidate : values()) {
			if (candidate.shape.equals(shape)) {
				return candidate;
			}
		}
		throw new IllegalArgumentException("Nobody needs " + shape);
	}

	/**
	 * Returns the first persona with the same platform and design. The lab checks that
	 * persona's bundle file by file.
	 */
	public Persona first() {
		Shape own = plan().shape();
		for (Persona candidate : values()) {
			Shape shape = candidate.plan().shape();
			if (shape.platform().equals(own.platform()) && shape.design() == own.design()) {
				return candidate;
			}
		}
		throw new IllegalStateException(this + " is not even the first one itself");
	}

	public String shape() {
		return this.shape;
	}

	public Map<String, String> answers() {
		return this.request.answers();
	}

	public Sample sample() {
		// With computeIfAbsent, loading Sample would update the map recursively.
		SAMPLES.putIfAbsent(this, new Sample(this.shape, this.request));
		return SAMPLES.get(this);
	}

	public Bundle bundle() {
		return sample().bundle();
	}

	public ClusterPlan plan() {
		return inOwnShape(sample().plan());
	}

	/**
	 * Returns the plan for an inventory in the API's format. Missing fields use example
	 * values.
	 */
	public ClusterPlan plan(Map<String, ?> inventory) {
		return inOwnShape(plan(Map.of(), inventory));
	}

	private ClusterPlan inOwnShape(ClusterPlan plan) {
		if (!plan.shape().id().equals(this.shape)) {
			throw new IllegalStateException("These answers lead to " + plan.shape().id());
		}
		return plan;
	}

	/** Returns the plan with some answers changed. */
	public ClusterPlan plan(Map<String, String> changes, Map<String, ?> inventory) {
		return sample().with(changes, inventory).plan();
	}

}
