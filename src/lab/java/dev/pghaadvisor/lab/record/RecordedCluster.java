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

	/** An experimental change with a name, a description and a command. */
	private record Alteration(String name, String words, String command) {
	}

	/**
	 * Starts a reload timer when HAProxy starts. If the timer already exists, it keeps
	 * running.
	 */
	private static final String RELOADS = """
			for unit in hosts/*/etc/systemd/system/haproxy.service.d/pg-ha.conf; do
				echo 'ExecStartPost=-/usr/bin/systemd-run --unit=haproxy-reloads --on-calendar=*:*:0/10 \
			--timer-property=AccuracySec=100ms /usr/bin/systemctl reload haproxy.service' >>"$unit"
			done""";

	/** The values of haproxy.cfg and postgres0.yml in Patroni 4.0.7. */
	private static final String SAMPLES = """
			sed -i -E 's/inter [0-9]+ms .* rise 1/inter 3s fall 3 rise 2/; s/timeout connect .*/timeout connect 4s/
			s/timeout check .*/timeout check 5s/; /option redispatch/d' hosts/*/etc/haproxy/haproxy.cfg
			sed -i -E 's/ ttl: .*/ ttl: 30/; s/ (loop_wait|retry_timeout): .*/ \\1: 10/
			s/ primary_start_timeout: .*/ primary_start_timeout: 300/; s/ failsafe_mode: .*/ failsafe_mode: false/
			s/ maximum_lag_on_failover: .*/ maximum_lag_on_failover: 1048576/' hosts/*/etc/patroni/config.yml""";

	private static final List<Alteration> ALTERATIONS = List.of(new Alteration("etcd3",
			"Patroni keeps its lock through etcd's v3 API, as most instructions have it: etcd3 instead of etcd in "
					+ "/etc/patroni/config.yml.",
			"sed -i 's/^etcd:/etcd3:/' hosts/pg*/etc/patroni/config.yml && "
					+ "sed -i 's/etcd.[.].hosts/etcd3[.]hosts/' hosts/pg*/usr/local/sbin/pg-ha-patroni-check"),
			new Alteration("loop-wait-2", "loop_wait is 2 s and retry_timeout 3 s.",
					"sed -i 's/loop_wait: 5$/loop_wait: 2/; s/retry_timeout: 5$/retry_timeout: 3/' "
							+ "hosts/pg*/etc/patroni/config.yml"),
			new Alteration("etcd-leader-together",
					"The timer moves etcd's leadership onto the host of the PostgreSQL leader instead of away from it.",
					"""
							for script in hosts/*/usr/local/sbin/pg-ha-etcd-yield; do
								check=$(grep 8008/primary "$script")
								cat >"$script" <<-'END'
								#!/bin/sh
								CHECK
								me=$(pg-ha-etcdctl -w simple endpoint status | cut -d, -f2 | tr -d ' ')
								for member in $(pg-ha-etcdctl -w simple member list | cut -d, -f5); do
									pg-ha-etcdctl --endpoints="$member" move-leader "$me" && exit 0
								done
								exit 0
								END
								sed -i "s#^CHECK#$check#" "$script"
							done"""),
			new Alteration("etcd-leader-stays",
					"The timer leaves etcd's leadership where it is, also on the host of the PostgreSQL leader.",
					"for script in hosts/*/usr/local/sbin/pg-ha-etcd-yield; do printf '#!/bin/sh\\nexit 0\\n' >\"$script\"; done"),
			new Alteration("etcd-slow-heartbeats",
					"etcd beats every 500 ms and elects after 5 s without a beat, instead of 100 ms and 1 s.",
					"for file in hosts/*/etc/default/etcd; do printf 'ETCD_HEARTBEAT_INTERVAL=500\\nETCD_ELECTION_TIMEOUT=5000\\n' "
							+ ">>\"$file\"; done"),
			new Alteration("adverts-1s",
					"Keepalived announces once a second with the same priority everywhere, as its defaults have it.",
					"sed -i -E 's/advert_int 0.3$/advert_int 1/; s/priority [0-9]+$/priority 100/' "
							+ "hosts/*/etc/keepalived/keepalived.conf"),
			new Alteration("patroni-samples",
					"The timers and health checks are those of Patroni's sample files. In haproxy.cfg: inter 3s fall 3 rise 2, timeout connect 4s, timeout check 5s and no redispatch. "
							+ "In Patroni: ttl 30, loop_wait 10, retry_timeout 10, primary_start_timeout 300, maximum_lag_on_failover 1 MB and no failsafe_mode.",
					SAMPLES),
			new Alteration("reloads", "HAProxy is reloaded every ten seconds.", RELOADS),
			new Alteration("reloads-hard-stop",
					"hard-stop-after is 2 s instead of 30 min and HAProxy is reloaded every ten seconds.",
					RELOADS + " && sed -i 's/hard-stop-after 30m$/hard-stop-after 2s/' "
							+ "hosts/*/etc/haproxy/haproxy.cfg"));

	private static final List<Persona> SHAPES = List.of(Persona.values());

	/** Turns TLS off to measure its overhead. */
	private static final String PLAIN = "-plain";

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
	 * strict {@link Persona} answers, and with edited files.
	 */
	public static RecordedCluster of(String name) {
		for (Alteration alteration : ALTERATIONS) {
			if (name.endsWith("-" + alteration.name())) {
				RecordedCluster shipped = of(name.substring(0, name.length() - alteration.name().length() - 1));
				return new RecordedCluster(name, shipped.options(), alteration.words(), changing(alteration.command()));
			}
		}
		if (name.endsWith(PLAIN)) {
			RecordedCluster encrypted = of(name.substring(0, name.length() - PLAIN.length()));
			Map<String, String> options = new HashMap<>(encrypted.options());
			options.put("encryption", "plain");
			return new RecordedCluster(name, options, "", "true");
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
				+ ", " + DEFAULTS + " or " + PRESET + "ID" + ". To alter the files, also append one of: -"
				+ ALTERATIONS.stream().map(Alteration::name).collect(Collectors.joining(", -")));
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
