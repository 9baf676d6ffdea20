package dev.pghaadvisor.forecast.evidence;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.Scenario;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.rules.Design;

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

	public static PlatformProof of(Platform platform, Measurements measurements) {
		List<Evidence> failovers = measurements.files()
			.values()
			.stream()
			.filter(Evidence::asShipped)
			.filter((evidence) -> evidence.drill(Scenario.LEADER_POWEROFF)
				.filter((drill) -> drill.failedRuns() == 0)
				.isPresent())
			.toList();
		boolean proven = Stream.of(Design.values())
			.allMatch((design) -> failovers.stream()
				.map(Evidence::shape)
				.anyMatch((shape) -> shape.design() == design && shape.platform().equals(platform)));
		List<String> ran = failovers.stream().flatMap((evidence) -> programs(evidence.versions())).toList();
		Map<String, String> versions = new TreeMap<>();
		platform.testedVersions().forEach((name, version) -> versions.put(name.replaceFirst("-.*", ""), version));
		return new PlatformProof(platform, proven, programs(versions).filter(ran::contains).toList(),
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
	public String title() {
		return this.platform.title() + (this.platform.distribution().testing() ? " (testing)" : "");
	}

	public String status() {
		return this.proven ? "proven" : "not tried";
	}

	/** The distribution's name, such as "Debian". */
	public String system() {
		return this.platform.distribution().name();
	}

}
