package dev.pghaadvisor.forecast.evidence;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import org.apache.commons.io.function.Uncheck;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.function.SingletonSupplier;

/** What the lab has measured, with one recording for each cluster. */
public final class Measurements {

	private static final String BUNDLED = "classpath*:evidence/*.json";

	private static final String ENDING = ".json";

	/**
	 * A recommendation needs only the recordings of its own shapes, so each is read on
	 * first use.
	 */
	private final SortedMap<String, Supplier<Evidence>> files;

	private static final Supplier<Measurements> SHIPPED = SingletonSupplier.of(() -> new Measurements(list()));

	private Measurements(SortedMap<String, Supplier<Evidence>> files) {
		this.files = files;
	}

	/** Lists the evidence files that ship with the advisor. */
	public static Measurements bundled() {
		return SHIPPED.get();
	}

	private static SortedMap<String, Supplier<Evidence>> list() {
		SortedMap<String, Supplier<Evidence>> files = new TreeMap<>();
		// Spring can list folders in nested jars.
		for (Resource file : Uncheck.get(() -> new PathMatchingResourcePatternResolver().getResources(BUNDLED),
				() -> "Cannot read " + BUNDLED)) {
			String name = String.valueOf(file.getFilename());
			files.put(name, SingletonSupplier.of(() -> read(name, file)));
		}
		return files;
	}

	private static Evidence read(String name, Resource file) {
		String json = Uncheck.get(() -> file.getContentAsString(StandardCharsets.UTF_8), () -> "Cannot read " + name);
		return named(name, Evidence.read(name, json));
	}

	/**
	 * Creates measurements from a map of file name to evidence.
	 * @throws IllegalArgumentException if a file name doesn't match its platform and
	 * footprint
	 */
	public static Measurements of(Map<String, Evidence> files) {
		SortedMap<String, Supplier<Evidence>> given = new TreeMap<>();
		files.forEach((name, evidence) -> given.put(name, SingletonSupplier.of(named(name, evidence))));
		return new Measurements(given);
	}

	private static Evidence named(String name, Evidence evidence) {
		String start = evidence.platform() + "-" + evidence.footprint();
		if (!name.equals(start + ENDING) && !(name.startsWith(start + "-") && name.endsWith(ENDING))) {
			throw new IllegalArgumentException(
					name + ": the name must start with " + start + " and end with " + ENDING);
		}
		return evidence;
	}

	/** Evidence, sorted by file name. */
	public SortedMap<String, Evidence> files() {
		SortedMap<String, Evidence> all = new TreeMap<>();
		this.files.forEach((name, evidence) -> all.put(name, evidence.get()));
		return all;
	}

	/** Returns the recording of an identical cluster. */
	public Optional<Recording> of(Shape shape, Timers timers) {
		return recordings(shape).filter((one) -> one.evidence().timers().equals(timers)).findFirst();
	}

	/** Reads the recordings of a design on a platform, one at a time. */
	Stream<Evidence> of(Platform platform, Design design) {
		return this.files.entrySet()
			.stream()
			.filter((file) -> file.getKey().startsWith(platform.id() + "-" + design.id()))
			.map((file) -> file.getValue().get());
	}

	private Stream<Recording> recordings(Shape shape) {
		String start = shape.platform().id() + "-" + shape.size();
		return this.files.entrySet()
			.stream()
			.filter((file) -> file.getKey().startsWith(start) && file.getValue().get().isAbout(shape))
			.map((file) -> new Recording(file.getKey(), file.getValue().get()));
	}

	/**
	 * Adds measurements to forecasts.
	 * @param forecasts the forecasts for this shape and these timers
	 * @param earlierFiles tests whether the evidence was recorded with an earlier version
	 * of the generated files
	 */
	public List<Forecast> beside(List<Forecast> forecasts, Shape shape, Timers timers,
			Predicate<Evidence> earlierFiles) {
		Optional<Recording> same = of(shape, timers);
		List<Recording> near = recordings(shape)
			.filter((one) -> one.evidence().timers().synchronousMode() == timers.synchronousMode())
			.sorted(Comparator.comparing((one) -> one.evidence().timers().distance(timers)))
			.toList();
		return forecasts.stream()
			.map((forecast) -> same.flatMap((one) -> one.measured(forecast, earlierFiles.test(one.evidence())))
				.or(() -> near.stream().flatMap((one) -> one.nearest(forecast, earlierFiles).stream()).findFirst())
				.orElse(forecast))
			.toList();
	}

	/** Number of failures injected into clusters built from unchanged files. */
	public int failures() {
		return files().values()
			.stream()
			.filter(Evidence::asShipped)
			.flatMap((evidence) -> evidence.drills().stream())
			.mapToInt((drill) -> new DrillSummary(drill).runs())
			.sum();
	}

}
