package dev.pghaadvisor.lab.record;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Preset;
import dev.pghaadvisor.rules.RuleBook;

/**
 * A cluster for which the lab records evidence.
 *
 * @param name the file name, made up of the shape and the option
 * @param options the answers, which leave none to the wizard's suggestions
 * @param altered a description of the experimental change to the files, or empty if there
 * is none
 * @param alteration the shell command that applies the change in the bundle directory
 */
public record RecordedCluster(String name, Map<String, String> options, String altered, String alteration) {

	private static final RuleBook BOOK = RuleBook.bundled();

	/** The values of haproxy.cfg and postgres0.yml in Patroni 4.0.7. */
	private static final String SAMPLES = """
			sed -i -E 's/inter [0-9]+ms .* rise 1/inter 3s fall 3 rise 2/; s/timeout connect .*/timeout connect 4s/
			s/timeout check .*/timeout check 5s/; /option redispatch/d' hosts/*/etc/haproxy/haproxy.cfg
			sed -i -E 's/ ttl: .*/ ttl: 30/; s/ (loop_wait|retry_timeout): .*/ \\1: 10/
			s/ primary_start_timeout: .*/ primary_start_timeout: 300/; s/ failsafe_mode: .*/ failsafe_mode: false/
			s/ maximum_lag_on_failover: .*/ maximum_lag_on_failover: 1048576/' hosts/*/etc/patroni/config.yml""";

	private static final String SAMPLES_NOTE = "The timers and health checks are those of Patroni's sample files. In haproxy.cfg: inter 3s fall 3 rise 2, timeout connect 4s, timeout check 5s and no redispatch. "
			+ "In Patroni: ttl 30, loop_wait 10, retry_timeout 10, primary_start_timeout 300, maximum_lag_on_failover 1 MB and no failsafe_mode.";

	/** The Evidence page compares our files with Patroni's samples. */
	private static final String WITH_SAMPLES = "-patroni-samples";

	private static final List<Persona> SHAPES = List.of(Persona.values());

	/** Turns TLS off to measure its overhead. */
	private static final String PLAIN = "-plain";

	private static final String ASYNCHRONOUS = "-asynchronous";

	/**
	 * The name suffix for clusters that use the personas' strict RPO and RTO answers.
	 */
	private static final String STRICT = "-rpo-zero-rto-30s";

	private static final String DEFAULTS = "-defaults";

	private static final String PRESET = "-preset-";

	/** The answers in which these presets differed when they were recorded. */
	private static final Map<String, Map<String, String>> EARLIER_PRESETS = Map.of("debian-13-full-8-preset-shop",
			Map.of("rto", "45s"), "debian-13-full-4w-preset-payments",
			Map.of("host-failures", "two", "workload", "medium"));

	public RecordedCluster {
		options = Map.copyOf(options);
	}

	/**
	 * Finds a cluster by name. Each shape has variants with default RPO and RTO, with the
	 * strict {@link Persona} answers, and with Patroni's sample settings.
	 */
	public static RecordedCluster of(String name) {
		if (name.endsWith(WITH_SAMPLES)) {
			RecordedCluster shipped = of(name.substring(0, name.length() - WITH_SAMPLES.length()));
			return new RecordedCluster(name, shipped.options(), SAMPLES_NOTE, changing(SAMPLES));
		}
		if (name.endsWith(PLAIN)) {
			return variant(name, PLAIN, Map.of("encryption", "plain"));
		}
		if (name.endsWith(ASYNCHRONOUS)) {
			return variant(name, ASYNCHRONOUS, Map.of("replication", "by-need", "without-standby", "continue"));
		}
		if (name.endsWith(DEFAULTS)) {
			return new RecordedCluster(name, settled(Map.of()), "", "true");
		}
		for (Preset preset : BOOK.presets()) {
			if (name.endsWith(PRESET + preset.id())) {
				Map<String, String> options = new HashMap<>(preset.answers());
				// Containers can't load the softdog module.
				options.replace("watchdog", "none");
				options.putAll(EARLIER_PRESETS.getOrDefault(name, Map.of()));
				return new RecordedCluster(name, settled(options), "", "true");
			}
		}
		for (Persona persona : SHAPES) {
			if (name.equals(persona.shape() + STRICT)) {
				return new RecordedCluster(name, settled(persona.answers()), "", "true");
			}
			if (name.equals(persona.shape())) {
				Map<String, String> usual = new HashMap<>(persona.answers());
				usual.putAll(Map.of("rpo", "seconds", "rto", "60s"));
				return new RecordedCluster(name, settled(usual), "", "true");
			}
		}
		throw new IllegalArgumentException("Nothing to record: " + name + ". Valid shapes: "
				+ SHAPES.stream().map(Persona::shape).collect(Collectors.joining(", ")) + ". Optional suffix: " + STRICT
				+ ", " + DEFAULTS + " or " + PRESET + "ID" + ". For Patroni's sample settings, also append "
				+ WITH_SAMPLES);
	}

	private static RecordedCluster variant(String name, String suffix, Map<String, String> changed) {
		Map<String, String> options = new HashMap<>(of(name.substring(0, name.length() - suffix.length())).options());
		options.putAll(changed);
		return new RecordedCluster(name, options, "", "true");
	}

	/** A recording must mean the same cluster once the rules suggest other answers. */
	private static Map<String, String> settled(Map<String, String> answers) {
		return Answers.of(BOOK.questionnaire(), answers).settled();
	}

	/** Wraps a command so that it fails if no files change. */
	private static String changing(String command) {
		return "files() { find hosts -type f -exec cksum {} + | sort; } && before=$(files) && { " + command
				+ "\n} && [ \"$before\" != \"$(files)\" ]";
	}

	/** Returns the plan that the advisor generates for these answers. */
	public ClusterPlan plan() {
		Footprint size = Stream.of(Footprint.values())
			.filter((one) -> (this.name + "-").contains("-" + one.id() + "-"))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException(this.name + " names no size"));
		ClusterPlan plan = Recommendations.recorded(this.options, size.nodes());
		if (!this.name.startsWith(plan.shape().withoutAddOns().id()) && !this.name.startsWith(plan.shape().id())) {
			throw new IllegalStateException(this.options + " leads to " + plan.shape().id());
		}
		return plan;
	}

	@Override
	public String toString() {
		return this.name;
	}

}
