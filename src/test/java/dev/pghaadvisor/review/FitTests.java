package dev.pghaadvisor.review;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.fit.FactsCode;
import dev.pghaadvisor.advice.fit.Fit;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.requirement.ExistingCluster;
import dev.pghaadvisor.review.paste.Upload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.review.Reviews.HAPROXY;
import static dev.pghaadvisor.review.Reviews.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;

/** Checks the wizard's answers against a reviewed cluster. */
class FitTests {

	@ParameterizedTest
	@CsvSource({ "read-scaling, none, MORE,", "routing, advanced, FITS,", "rpo, zero, LACKS, rpo",
			"rto, 30s, LACKS, rto", "host-failures, two, LACKS, host-failures",
			"read-scaling, now, LACKS, read-scaling", "backups, host, LACKS, backups" })
	void followsTheAnswers(String question, String answer, Fit.Outcome outcome, String missed) {
		Map<String, String> answers = new HashMap<>(
				Map.of("backups", "none", "criticality", "internal", "rto", "minutes"));
		answers.put(question, answer);
		Review review = Reviews.of(List.of(new Upload("db1/all", PATRONI + HAPROXY)), Map.of());
		Fit fit = Fit.of(FactsCode.write(review.existing()), Reviews.ADVISOR.consult(answers, Map.of()));
		assertThat(fit.outcome()).as(fit.toString()).isEqualTo(outcome);
		assertThat(fit.requirements().stream().filter((one) -> one.missed()).map((one) -> one.question()))
			.containsExactlyElementsOf(Stream.ofNullable(missed).toList());
	}

	@Test
	void countsTheHostsThatTheReviewShows() {
		Review review = Reviews.of(Reviews.members(PATRONI) + HAPROXY);
		Fit fit = Fit.of(FactsCode.write(review.existing()), Reviews.ADVISOR
			.consult(Map.of("criticality", "internal", "backups", "none", "host-failures", "one"), Map.of()));
		assertThat(review.clusters().get(0).picture().hosts()).hasSize(3);
		assertThat(fit.sizes().get(0).english()).startsWith("You run 3 hosts");
		assertThat(fit.requirements()).singleElement()
			.extracting((one) -> one.reason().key())
			.isEqualTo("existing.proxies-unknown");
		Review example = Reviews.of(Reviews.example());
		assertThat(example.clusters().get(0).picture().hosts())
			.hasSize(example.existing().facts().shape().nodes().hosts());
	}

	@Test
	void statesNoNeedThatTheUserDidNot() {
		String code = FactsCode.write(Reviews.of(PATRONI + HAPROXY).existing());
		Fit fit = Fit.of(code, Reviews.ADVISOR.consult(Map.of("rto", "not-sure"), Map.of()));
		assertThat(fit).isEqualTo(new Fit(Fit.Outcome.OPEN, List.of(), List.of()));
	}

	@Test
	void theLinkKeepsTheForecastAndSurvivesDamage() {
		ExistingCluster cluster = Reviews.of(Reviews.example()).existing();
		String code = FactsCode.write(cluster);
		assertThat(Forecasts.of(FactsCode.read(code).orElseThrow().facts())).isEqualTo(Forecasts.of(cluster.facts()));
		Recommendation advice = Reviews.ADVISOR.consult(Map.of("rpo", "zero"), Map.of());
		Random random = new Random(64);
		Set<Fit.Outcome> seen = new HashSet<>();
		for (int round = 0; round < 300; round++) {
			String[] numbers = code.split("-");
			random.ints(2, 0, numbers.length)
				.forEach((place) -> numbers[place] = List.of("0", "1", "2", "14", "77", "9999999", "x")
					.get(random.nextInt(7)));
			seen.add(Fit.of(String.join("-", numbers), advice).outcome());
		}
		assertThat(seen).contains(Fit.Outcome.UNKNOWN, Fit.Outcome.LACKS);
	}

}
