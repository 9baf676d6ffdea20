package dev.pghaadvisor.report;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.Evaluation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.change.Consequence;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Tests for {@link Consequence}. */
class ConsequenceTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			criticality=business       | criticality=lab          | leads to the simple design and needs 3
			criticality=lab            | criticality=business     | leads to the full design and needs 4
			layers=separate            | hosts=three              | needs 4 machines instead of 9
			criticality=business       | availability=99.99       | leaves one requirement unmet
			replication=by-need        | rpo=zero                 | wait for a replica
			replication=by-need        | rto=30s                  | {effect.outage:35}
			criticality=internal       | network=aws              | {effect.entry.cloud-lb}
			failure-domains=separate   | failure-domains=unknown  | {effect.new-warning}
			replication=by-need        | encryption=plain         | {effect.other-warnings}
			replication=by-need        | failure-domains=separate | removes a warning
			replication=by-need        | logging=sessions         | {effect.settings}
			replication=by-need        | drivers=single-host      | leaves the cluster as it is
			host-failures=two          | hosts=two                | {effect.blocked}
			platform=kubernetes        | storage=nvme             | {effect.still-blocked}
			platform=kubernetes        | platform=debian-13       | {effect.design.full}
			""")
	void namesTheLargestEffects(String before, String change, @Worded String effect) {
		assertThat(between(before, change).orElseThrow().effect().english()).contains(effect).doesNotContain(".");
	}

	@Test
	void quotesTheChangedAnswersButNotThoseThatFollow() {
		assertThat(between("hosts=five", "criticality=lab").orElseThrow().answers())
			.extracting((one) -> tuple(one.question().english(), one.before().english(), one.after().english()))
			.containsExactly(tuple("How critical is the database?", "Business application", "Lab or test"));
		assertThat(between("criticality=business", "rpo=not-sure storage=nvme").orElseThrow().answers())
			.extracting((one) -> one.after().english())
			.containsExactly("Not sure", "NVMe");
	}

	@Test
	void isEmptyIfNoAnswerChanged() {
		assertThat(between("rpo=zero", "rpo=zero")).isEmpty();
	}

	private static Optional<Consequence> between(String before, String change) {
		return Consequence.between(evaluate(before), evaluate(before + " " + change));
	}

	private static Evaluation evaluate(String pairs) {
		Map<String, String> answers = new HashMap<>();
		for (String pair : pairs.split(" ")) {
			answers.put(pair.split("=")[0], pair.split("=")[1]);
		}
		return Recommendations.ADVISOR.evaluate(answers, Map.of());
	}

}
