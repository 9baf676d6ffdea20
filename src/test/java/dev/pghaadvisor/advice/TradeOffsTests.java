package dev.pghaadvisor.advice;

import java.util.Map;

import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What a suggested change gives up with a second site. */
class TradeOffsTests {

	private static final Recommendation TWO_SITES = new Advisor(RuleBook.bundled(), Measurements.of(Map.of()))
		.consult(Map.of("derive", "all", "criticality", "internal", "sites", "two", "hosts", "three"), Map.of());

	@Test
	void aFixThatMissesItsOwnTargetSaysWhy() {
		Finding loss = TWO_SITES.warnings()
			.stream()
			.filter((warning) -> warning.rule().equals("async-can-lose-commits"))
			.findFirst()
			.orElseThrow();
		assertThat(TWO_SITES.explanation().tradeOff(loss).orElseThrow()).map(Message::english)
			.anyMatch((cost) -> cost.contains("a failed site can lose the latest commits"));
	}

	@Test
	void aRemedyThatRaisesTheHostLimitSaysSo() {
		Requirement hosts = TWO_SITES.requirements()
			.stream()
			.filter((requirement) -> requirement.question().equals("hosts"))
			.findFirst()
			.orElseThrow();
		assertThat(TWO_SITES.explanation().remedy(hosts).orElseThrow().givesUp()).map(Message::english)
			.contains("The second site's hosts come on top of your limit.");
	}

}
