package dev.pghaadvisor.advice.earlier;

import java.util.Collection;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.rules.Design;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Earlier releases whose answers.yaml doesn't record the cluster's layout. The size is
 * inferred from the number of hosts. With three hosts, the design follows from that
 * release's rules.
 */
enum Released {

	FIRST("ee46639e30328091"), SECOND("12d43e4bcb87610e");

	private static final Map<String, List<Map<String, Object>>> DESIGNS = read();

	private final String rulesVersion;

	Released(String rulesVersion) {
		this.rulesVersion = rulesVersion;
	}

	/**
	 * Finds the release that wrote these answers. With custom rules, the version is
	 * unknown. The release is then inferred from the encryption question, which the first
	 * release didn't ask.
	 */
	static Released of(String rulesVersion, Map<String, String> answers) {
		for (Released release : values()) {
			if (release.rulesVersion.equals(rulesVersion)) {
				return release;
			}
		}
		return answers.containsKey("encryption") ? SECOND : FIRST;
	}

	/** Returns whether this release shipped with the given rules version. */
	boolean has(String rulesVersion) {
		return this.rulesVersion.equals(rulesVersion);
	}

	/**
	 * Returns the cluster that this release built, or null if the release never used this
	 * number of hosts.
	 */
	@Nullable Built built(Map<String, String> answers, int hosts) {
		Footprint size = switch (hosts) {
			case 3 -> three(answers);
			case 5 -> Footprint.FULL_5;
			case 6 -> Footprint.SIMPLE_6;
			case 8 -> Footprint.FULL_8;
			default -> null;
		};
		return (size != null) ? new Built(size, entry(answers)) : null;
	}

	private Footprint three(Map<String, String> answers) {
		boolean witness = "two-and-witness".equals(answers.get("hosts"));
		return (design(answers) == Design.FULL) ? (witness ? Footprint.FULL_2W : Footprint.FULL_3)
				: (witness ? Footprint.SIMPLE_2W : Footprint.SIMPLE_3);
	}

	private Design design(Map<String, String> answers) {
		boolean suffices = false;
		int weight = 0;
		for (Map<String, Object> rule : DESIGNS.getOrDefault(this.rulesVersion, List.of())) {
			if (fires(rule, answers)) {
				if (rule.containsKey("require")) {
					return Design.FULL;
				}
				suffices |= rule.containsKey("suffice");
				weight += (rule.get("weight") instanceof Integer points) ? points : 0;
			}
		}
		return (!suffices && weight > 0) ? Design.FULL : Design.SIMPLE;
	}

	private static boolean fires(Map<String, Object> rule, Map<String, String> answers) {
		return rule.get("when") instanceof Map<?, ?> when && when.entrySet()
			.stream()
			.allMatch((condition) -> condition.getValue() instanceof Collection<?> options
					&& options.contains(answers.get(String.valueOf(condition.getKey()))));
	}

	private ClientAccess entry(Map<String, String> answers) {
		String network = answers.getOrDefault("network", "same-l2");
		boolean drivers = "multi-host".equals(answers.get("drivers"));
		if (drivers && (this == SECOND || network.equals("routed"))) {
			return ClientAccess.MULTI_HOST;
		}
		return switch (network) {
			case "aws", "azure", "gcp" -> ClientAccess.CLOUD_LB;
			case "routed" -> ClientAccess.EXTERNAL_LB;
			default -> ClientAccess.KEEPALIVED;
		};
	}

	private static Map<String, List<Map<String, Object>>> read() {
		byte[] yaml = Uncheck.get(
				new ClassPathResource("/released-designs.yaml", Released.class)::getContentAsByteArray,
				() -> "Cannot read released-designs.yaml");
		return new YAMLMapper().readValue(yaml, new TypeReference<Map<String, List<Map<String, Object>>>>() {
		});
	}

}
