package dev.pghaadvisor.advice;

import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Random answers for property tests. */
public final class SeededAnswers {

	private SeededAnswers() {
	}

	/** Tests take other cases with {@code -Dproperties.seed=N}. */
	public static Random random(long usualSeed) {
		return new Random(Long.getLong("properties.seed", usualSeed));
	}

	/** Leaves out most answers, as people do. */
	public static Map<String, String> next(Random random) {
		Map<String, String> answers = new TreeMap<>();
		Recommendations.ADVISOR.questionnaire()
			.questions()
			.stream()
			.filter((question) -> random.nextInt(5) < 2)
			.forEach((question) -> answers.put(question.id(),
					question.options().get(random.nextInt(question.options().size())).id()));
		return answers;
	}

}
