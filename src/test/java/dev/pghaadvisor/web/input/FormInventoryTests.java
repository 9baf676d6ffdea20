package dev.pghaadvisor.web.input;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.ClusterPlan;

import static org.assertj.core.api.Assertions.assertThat;

/** Typing addresses into the suggested rows keeps the recommended cluster. */
class FormInventoryTests {

	@ParameterizedTest
	@ValueSource(strings = { "hosts=two", "write-load=heavy&backups=own", "criticality=internal&host-failures=two" })
	void theLayoutAndTheModeStay(String query) {
		Map<String, String> answers = Recommendations.answers(query);
		ClusterPlan advised = Recommendations.ADVISOR.consult(answers, Map.of()).plan();
		Map<String, String> typed = new HashMap<>();
		typed.put("vip", "10.8.0.100/24");
		IntStream.range(0, advised.hosts().size())
			.forEach((row) -> typed.put("hosts[" + row + "].address", "10.8.0.1" + row));
		ClusterPlan built = Recommendations.ADVISOR
			.consult(answers, new FormInventory(PostedForm.of(FormValues.of(typed), advised)).request(false).fields())
			.plan();
		assertThat(built.shape()).isEqualTo(advised.shape());
		assertThat(built.synchronous()).isEqualTo(advised.synchronous());
	}

}
