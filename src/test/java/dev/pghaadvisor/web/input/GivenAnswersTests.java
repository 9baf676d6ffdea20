package dev.pghaadvisor.web.input;

import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;

import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link GivenAnswers}. */
class GivenAnswersTests {

	@Test
	void acceptsAndNormalisesAHandTypedLink() {
		MultiValueMap<String, String> query = new LinkedMultiValueMap<>();
		query.add("hosts", "5");
		query.add("rpo", "Zero");
		GivenAnswers given = GivenAnswers.of(RuleBook.bundled().questionnaire(), query);
		assertThat(given.answers().given()).containsEntry("hosts", "five").containsEntry("rpo", "zero");
		assertThat(given.replaced()).isEmpty();
		assertThat(given.canonical()).isFalse();
	}

	@Test
	void anOlderFormKeepsItsMirroredStandby() {
		Advisor advisor = Recommendations.ADVISOR;
		Map<String, String> form = Recommendations.answers("sites=distant&second-site=by-need&hosts=five");
		for (int host = 0; host < 3; host++) {
			form.put("hosts[" + host + "].name", "db" + host);
			form.put("hosts[" + host + "].address", "192.0.2.11" + host);
		}
		ClusterPlan plan = new Drafts(advisor).toStore(MultiValueMap.fromSingleValue(form)).recommendation().plan();
		assertThat(OtherSite.of(plan).orElseThrow().machines()).hasSize(3);
	}

}
