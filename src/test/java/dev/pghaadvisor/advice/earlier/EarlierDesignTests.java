package dev.pghaadvisor.advice.earlier;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A list of hosts in the driver used to overrule HAProxy, whatever was at stake. */
class EarlierDesignTests {

	@ParameterizedTest
	@CsvSource({ "version=2, , , FULL", "derive=all, design, recommended, FULL", "derive=all, , , SIMPLE",
			"derive=none, , , SIMPLE", "version=2, size, simple-3, SIMPLE",
			"version=2&network=aws&backups=host, , , SIMPLE" })
	void onlyANewClusterWithoutALoadBalancerGetsHaproxy(String answers, String field, String value, Design design) {
		Map<String, Object> inventory = Recommendations.hosts("", "", "");
		if (field != null) {
			inventory.put(field, value);
		}
		for (String criticality : List.of("revenue", "mission-critical")) {
			assertThat(Recommendations.ADVISOR
				.evaluate(Recommendations.answers(answers + "&drivers=multi-host&criticality=" + criticality),
						inventory)
				.plan()
				.shape()
				.design()).isEqualTo(design);
		}
	}

}
