package dev.pghaadvisor.lab.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.component.Components;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The two bundles that the lab deploys, one per design. Each bundle has a record of the
 * test steps that passed.
 */
enum DeployedBundle {

	/** Three hosts with example names. */
	SIMPLE(Persona.MONITORING, SimpleDeploymentIT.class, Map.of()),

	/** Names with capitals or hyphens must be quoted in SQL. */
	FULL(Persona.MARKETPLACE, FullDeploymentIT.class,
			Map.of("cluster", "prod-eu-1", "database", "My-App", "applicationUser", "App-Writer_1", "databaseRoles",
					List.of("Bill-Owner My-Billing=owner", "Reader-1 My-App")));

	/** This file is committed to the repository and written only by {@link #record}. */
	static final Path RECORDS = Path.of("src/test/resources/records/deployments.json");

	private static final JsonMapper JSON = JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

	/** Documentation files, which no host or playbook uses. */
	private static final Pattern PROSE = Pattern
		.compile("(README|INSTALL|OPERATIONS|TROUBLESHOOTING|UPGRADE)[.]md|report[.].*|answers[.]yaml|SHA256SUMS");

	private final Persona persona;

	private final Class<?> test;

	private final Map<String, Object> inventory;

	DeployedBundle(Persona persona, Class<?> test, Map<String, Object> inventory) {
		this.persona = persona;
		this.test = test;
		this.inventory = inventory;
	}

	/**
	 * A record of a successful deployment.
	 *
	 * @param sha256 the checksum of everything that was installed or run
	 * @param date the date the deployment finished
	 * @param versions the installed software versions
	 * @param steps the steps that passed, in order
	 */
	record Passed(String sha256, LocalDate date, Map<String, String> versions, List<String> steps) {
	}

	Persona persona() {
		return this.persona;
	}

	/** Names, databases and roles, in the API's format. */
	Map<String, Object> inventory() {
		return this.inventory;
	}

	/**
	 * Returns whether a cluster built from the current files has survived a failover.
	 */
	boolean isProven() {
		Passed passed = passed();
		return passed != null && passed.sha256().equals(sha256())
				&& passed.steps().containsAll(names((step) -> !step.isAnnotationPresent(UnlessProven.class)));
	}

	/** The last recorded deployment, if there is one. */
	@Nullable Passed passed() {
		return records().get(this.persona.shape());
	}

	/** Replaces the record with the current deployment. */
	void record(Map<String, String> versions, Collection<String> passed) {
		SortedMap<String, Passed> records = records();
		records.put(this.persona.shape(), new Passed(sha256(), LocalDate.now(ZoneOffset.UTC), new TreeMap<>(versions),
				names((step) -> passed.contains(step.getAnnotation(DisplayName.class).value()))));
		try {
			Files.writeString(RECORDS, JSON.writeValueAsString(records) + "\n");
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot write " + RECORDS, ex);
		}
	}

	/** Returns the names of the test steps that are relevant to users. */
	private List<String> names(Predicate<Method> steps) {
		return AnnotationSupport.findAnnotatedMethods(this.test, DisplayName.class, HierarchyTraversalMode.TOP_DOWN)
			.stream()
			.filter(steps)
			.sorted(Comparator.comparingInt((method) -> method.getAnnotation(Order.class).value()))
			.map((method) -> method.getAnnotation(DisplayName.class).value())
			.toList();
	}

	private String sha256() {
		try {
			MessageDigest digest = MessageDigest.getInstance("SHA-256");
			for (BundleFile file : Components.bundle(this.persona.plan(this.inventory), Map.of()).files().values()) {
				if (!PROSE.matcher(file.path()).matches()) {
					digest.update((file.path() + '\0' + file.mode() + '\0').getBytes(StandardCharsets.UTF_8));
					digest.update(file.bytes());
				}
			}
			return HexFormat.of().formatHex(digest.digest());
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every JVM has SHA-256", ex);
		}
	}

	private static SortedMap<String, Passed> records() {
		try {
			return Files.exists(RECORDS) ? JSON.readValue(Files.readString(RECORDS), new TypeReference<>() {
			}) : new TreeMap<>();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read " + RECORDS, ex);
		}
	}

}
