package dev.pghaadvisor.web.landing;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.web.input.GivenAnswers;

/**
 * A situation on the start page. The rules decide which design it is listed under.
 *
 * @param id the end of its message key
 * @param answers how it differs from the wizard's defaults
 */
record Claim(String id, Map<String, String> answers) {

	/** Reads and subnets also decide for an internal tool, which proves their weight. */
	private static final List<Claim> ALL = List.of(new Claim("internal", Map.of("criticality", "internal")),
			new Claim("drivers", Map.of("drivers", "multi-host")),
			new Claim("balancer", Map.of("load-balancer", "existing")), new Claim("business", Map.of()),
			new Claim("reads", Map.of("criticality", "internal", "read-scaling", "now")),
			new Claim("subnets", Map.of("criticality", "internal", "network", "routed")));

	static List<Claim> leadingTo(Design design, RuleBook book) {
		return ALL.stream()
			.filter((claim) -> claim.answers.entrySet()
				.stream()
				.allMatch((answer) -> book.questionnaire().offers(answer.getKey(), answer.getValue())))
			.filter((claim) -> book.design(Answers.of(book.questionnaire(), claim.answers)) == design)
			.toList();
	}

	public String link() {
		return GivenAnswers.link("/advice", new TreeMap<>(this.answers));
	}

}
