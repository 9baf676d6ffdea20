package dev.pghaadvisor.rules;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Answers;
import org.jspecify.annotations.Nullable;

/**
 * The rules' findings for a set of answers.
 *
 * @param design the recommended design, or null if the answers rule out both designs
 */
public record Advice(Answers answers, @Nullable Design design, List<Finding> findings, List<NearMiss> nearMisses,
		List<Finding> warnings, List<Finding> blockers, Settings settings, String rulesVersion) {

	/** Rule id for settings that the user set explicitly. */
	static final String GIVEN = "given";

	/** Id of the size setting, which is always set together with the design. */
	static final String SIZE = "footprint";

	/**
	 * Reason for overriding the recommended size or entry point. Empty if neither is
	 * overridden.
	 */
	public Optional<String> given() {
		return (this.design == null) ? Optional.empty()
				: Stream.of(SIZE, "entry")
					.map(this.settings::reason)
					.filter((reason) -> reason.rule().equals(GIVEN))
					.map(Finding::because)
					.findFirst();
	}

	/** Returns whether a rule with the given type of effect fired. */
	public boolean has(Class<? extends Effect> type) {
		return this.findings.stream().map(Finding::effect).anyMatch(type::isInstance);
	}

	/** The design that the rules call for, even if the user's cluster has another one. */
	public Design ruled() {
		return Judge.favoured(this.findings.stream().map(Finding::effect).toList());
	}

}
