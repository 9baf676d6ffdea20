package dev.pghaadvisor.bundle;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.ClusterRequest;

import org.springframework.util.function.SingletonSupplier;

import static dev.pghaadvisor.advice.Recommendations.ADVISOR;

/**
 * A named request, with the cluster and the files that a user gets for it. Each instance
 * plans and renders once, so tests share the work through the constants here and in
 * {@link Persona}.
 */
public final class Sample {

	/** The wizard's cluster if no answer is changed. */
	public static final Sample DEFAULT = of("default", Map.of());

	static final Sample DEFAULT_SCRIPT = DEFAULT.asScriptZip();

	static final Sample IMPORT = Persona.WIKI.sample().with(Map.of("existing-data", "other"), Map.of()).named("import");

	static final Sample STANDBY = Persona.MONITORING.sample()
		.with(Map.of("sites", "two", "rpo", "seconds", "backups", "host"), Map.of("design", "simple"))
		.named("standby");

	/**
	 * Also has more roles, huge pages, a watchdog and a change of design, which each add
	 * tasks.
	 */
	static final Sample EXISTING_ETCD = Persona.BRANCH_OFFICE.sample()
		.with(Map.of("etcd", "existing", "watchdog", "softdog"),
				Map.of("etcdEndpoints", List.of("https://etcd1.example.org:2379"), "size", "full-2db_haproxy",
						"formerDesign", "simple", "databaseRoles", List.of("feed app"), "databaseMemoryGb", 64))
		.named("existing-etcd");

	static final Sample RHEL = Persona.BRANCH_OFFICE.sample()
		.with(Map.of("platform", "rhel-9"), Map.of())
		.named("rhel");

	static final List<Sample> PRESETS = ADVISOR.ruleBook()
		.presets()
		.stream()
		.map((preset) -> of("preset-" + preset.id(), preset.answers()))
		.toList();

	private final String name;

	private final ClusterRequest request;

	private final Supplier<Recommendation> recommendation;

	private final Supplier<Bundle> bundle = SingletonSupplier.of(() -> Components.bundle(plan(), Map.of()));

	Sample(String name, ClusterRequest request) {
		this.name = name;
		this.request = request;
		this.recommendation = SingletonSupplier
			.of(() -> Advised.of(ADVISOR, request).withFiles(ADVISOR, request.files()).recommendation());
	}

	public static Sample of(String name, Map<String, String> answers) {
		return new Sample(name, new ClusterRequest(answers, Map.of(), null));
	}

	static List<Sample> all() {
		return Stream
			.of(Persona.samples(), List.of(DEFAULT, DEFAULT_SCRIPT, IMPORT, STANDBY, EXISTING_ETCD, RHEL), PRESETS)
			.flatMap(List::stream)
			.toList();
	}

	/** Returns a variant with other answers, and inventory fields in the API's format. */
	public Sample with(Map<String, String> changes, Map<String, ?> fields) {
		Map<String, String> answers = new HashMap<>(this.request.answers());
		answers.putAll(changes);
		Map<String, Object> inventory = new HashMap<>(this.request.inventory().fields());
		inventory.putAll(fields);
		return new Sample(this.name + " " + changes,
				new ClusterRequest(answers, InventoryRequest.of(inventory), null, this.request.files()));
	}

	public Sample asScriptZip() {
		return new Sample(this.name + "-script",
				new ClusterRequest(this.request.answers(), this.request.inventory(), null, BundleKind.CONFIGS));
	}

	private Sample named(String other) {
		return new Sample(other, this.request);
	}

	/** The name of its golden file, if it has one. */
	String name() {
		return this.name;
	}

	public ClusterRequest request() {
		return this.request;
	}

	public Recommendation recommendation() {
		return this.recommendation.get();
	}

	public ClusterPlan plan() {
		return Objects.requireNonNull(recommendation().plan(), () -> "No cluster fits " + this.name);
	}

	/** The zip's files, without the reports. */
	public Bundle bundle() {
		return this.bundle.get();
	}

	@Override
	public String toString() {
		return this.name;
	}

}
