package dev.pghaadvisor.report.reasons;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Section;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import org.jspecify.annotations.Nullable;

/**
 * The rules that fired for or against a design, in the order in which the judge applies
 * them. The verdict and its table both take the deciding rule from here.
 */
public record Arguments(Advice advice) {

	/** This rule decides the design, but the simple one would work. */
	private static final String PRECAUTION = "intolerant-clients-get-full";

	/** An earlier effect overrules every later one. */
	private static final List<Class<? extends Effect>> PRECEDENCE = List.of(Effect.ManualFailover.class,
			Effect.Prevail.class, Effect.RequireFull.class, Effect.SimpleSuffices.class, Effect.Favour.class);

	List<Finding> all() {
		return this.advice.findings().stream().filter((one) -> one.effect().side().isPresent()).toList();
	}

	List<Finding> in(Section topic) {
		return all().stream().filter((one) -> topic(one).equals(topic)).toList();
	}

	/** A rule belongs to the topic of its first condition. */
	Section topic(Finding finding) {
		return topic(finding.answers().keySet().stream().findFirst().orElse(""));
	}

	Section topic(String question) {
		List<Section> sections = this.advice.answers().questionnaire().sections();
		return sections.stream()
			.filter((section) -> section.questions().stream().map(Question::id).anyMatch(question::equals))
			.findFirst()
			.orElse(sections.get(0));
	}

	/** Among weights, that is the strongest rule of the topic that counts most. */
	public Optional<Finding> strongest(@Nullable Design design) {
		int sign = (design == Design.FULL) ? 1 : -1;
		return all().stream()
			.filter((one) -> one.effect().side().filter((side) -> side == design).isPresent())
			.min(Comparator.comparing(Arguments::precedence)
				.thenComparing((one) -> isWeight(one) ? -sign * lean(in(topic(one))) : 0)
				.thenComparing((one) -> -sign * lean(List.of(one))));
	}

	/** Empty if the weights tie, or if the user overruled them. */
	public Optional<Finding> deciding() {
		return strongest(this.advice.ruled()).filter((one) -> this.advice.design() == this.advice.ruled())
			.filter((one) -> !isWeight(one) || lean(all()) != 0);
	}

	static boolean isWeight(Finding finding) {
		return finding.effect() instanceof Effect.Favour;
	}

	static int precedence(Finding finding) {
		return PRECEDENCE.indexOf(finding.effect().getClass());
	}

	/**
	 * Positive if the weights favour the full design, and negative for the simple one.
	 */
	static int lean(List<Finding> findings) {
		return findings.stream()
			.mapToInt((one) -> (one.effect() instanceof Effect.Favour favour)
					? ((favour.design() == Design.FULL) ? favour.weight() : -favour.weight()) : 0)
			.sum();
	}

	/** Returns whether the simple design wouldn't work at all. */
	public static boolean isEssential(Finding finding) {
		return finding.effect() instanceof Effect.RequireFull && !finding.rule().equals(PRECAUTION);
	}

}
