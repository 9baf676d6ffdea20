package dev.pghaadvisor.web.input;

import java.util.Map;
import java.util.stream.IntStream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.ClusterPlan;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

import static org.assertj.core.api.Assertions.assertThat;

/** Typing addresses into the suggested rows keeps the recommended cluster. */
class SheetFieldsTests {

	@ParameterizedTest
	@ValueSource(strings = { "hosts=two", "write-load=heavy&backups=own", "criticality=internal&host-failures=two" })
	void theLayoutAndTheModeStay(String query) {
		Map<String, String> answers = Recommendations.answers(query);
		ClusterPlan advised = Recommendations.ADVISOR.consult(answers, Map.of()).plan();
		MultiValueMap<String, String> typed = new LinkedMultiValueMap<>();
		typed.set("vip", "10.8.0.100/24");
		IntStream.range(0, advised.hosts().size())
			.forEach((row) -> typed.set("hosts[" + row + "].address", "10.8.0.1" + row));
		ClusterPlan built = Recommendations.ADVISOR
			.consult(answers, TypedInventory.json(new SheetFields(HostSheet.of(typed, advised)).fields(false)))
			.plan();
		assertThat(built.shape()).isEqualTo(advised.shape());
		assertThat(built.synchronous()).isEqualTo(advised.synchronous());
	}

}
