package dev.pghaadvisor.forecast.evidence;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/**
 * Determines from the recorded evidence whether a platform is proven.
 *
 * @param platform the platform
 * @param proven whether both designs survived a leader failure on this platform
 * @param tested the programs whose release series passed the failover test on any
 * platform, such as "Patroni 4.1"
 * @param untested the platform's remaining programs
 */
public record PlatformProof(Platform platform, boolean proven, List<String> tested, List<String> untested) {

	/** Returns the test status of each distribution's standard platform. */
	public static List<PlatformProof> all(Measurements measurements) {
		return Platform.values().stream().map((platform) -> of(platform, measurements)).toList();
	}

	public static boolean isProven(Platform platform, Measurements measurements) {
		return Stream.of(Design.values())
			.allMatch((design) -> measurements.of(platform, design).anyMatch(PlatformProof::failedOver));
	}

	private static boolean failedOver(Evidence evidence) {
		return evidence.asShipped()
				&& evidence.drill(Scenario.LEADER_POWEROFF).filter((drill) -> drill.failedRuns() == 0).isPresent();
	}

	public static PlatformProof of(Platform platform, Measurements measurements) {
		List<String> ran = measurements.files()
			.values()
			.stream()
			.filter(PlatformProof::failedOver)
			.map(Evidence::versions)
			.distinct()
			.flatMap(PlatformProof::programs)
			.toList();
		Map<String, String> versions = new TreeMap<>();
		platform.testedVersions().forEach((name, version) -> versions.put(name.replaceFirst("-.*", ""), version));
		if (platform.pgdg()) {
			versions.put("patroni", Platform.LATEST_PATRONI);
		}
		return new PlatformProof(platform, isProven(platform, measurements),
				programs(versions).filter(ran::contains).toList(),
				programs(versions).filter((program) -> !ran.contains(program)).toList());
	}

	/** Lists each program with its release series. */
	private static Stream<String> programs(Map<String, String> versions) {
		return Stream.of("PostgreSQL", "Patroni", "etcd", "HAProxy", "Keepalived").flatMap((name) -> {
			String series = name.equals("PostgreSQL") ? "\\d+" : "\\d+\\.\\d+";
			return Stream.ofNullable(versions.get(name.toLowerCase(Locale.ROOT)))
				.map((version) -> name + " " + version.replaceFirst("(?:\\d+:)?(" + series + ").*", "$1"));
		});
	}

	/** A title such as "Debian 14 (testing)". */
	public Message title() {
		Message title = Message.plain(this.platform.title());
		return this.platform.distribution().testing() ? Message.of("proof.testing", title) : title;
	}

	public Message status() {
		return Message.of(this.proven ? "proof.proven" : "proof.not-tried");
	}

}
