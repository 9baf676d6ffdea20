package dev.pghaadvisor.advice.earlier;

import java.util.HashMap;
import java.util.Map;

import dev.pghaadvisor.plan.inventory.Built;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests clusters that were built with the rules of the first two releases. */
class ReleasedTests {

	@ParameterizedTest
	@CsvSource({ "FIRST, 8, '', full-8, keepalived", "FIRST, 5, network=aws, full-5, cloud-lb",
			"FIRST, 3, criticality=internal, simple-3, keepalived",
			"FIRST, 3, hosts=three read-scaling=now, full-3, keepalived",
			"FIRST, 3, criticality=lab drivers=multi-host, simple-3, keepalived",
			"SECOND, 3, criticality=lab drivers=multi-host, simple-3, multi-host",
			"SECOND, 3, read-scaling=now, full-3, keepalived", "SECOND, 6, write-load=heavy, simple-6, keepalived",
			"SECOND, 3, hosts=two-and-witness read-scaling=now, full-2w, keepalived",
			"SECOND, 3, hosts=two-and-witness network=routed, simple-2w, external-lb" })
	void infersTheLayoutFromHostsAndAnswers(Released release, int hosts, String given, String size, String entry) {
		Map<String, String> answers = new HashMap<>(Map.of("criticality", "business", "network", "same-l2", "drivers",
				"unknown", "hosts", "eight-or-more", "team", "generalist"));
		for (String answer : given.split(" ")) {
			answers.put(answer.replaceFirst("=.*", ""), answer.replaceFirst(".*=", ""));
		}
		Built built = release.built(answers, hosts);
		assertThat(built).isNotNull();
		assertThat(built.toMap()).containsEntry("size", size).containsEntry("entry", entry);
	}

}
