package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Summary}. */
class SummaryTests {

	@Test
	void countsHostsAndMovingParts() {
		Summary full = Recommendations.full().summary();
		assertThat(full.title()).isEqualTo("Full, 8 hosts");
		assertThat(full.groups()).containsExactly(new Summary.Group(3, List.of("PostgreSQL", "Patroni")),
				new Summary.Group(3, List.of("etcd")), new Summary.Group(2, List.of("HAProxy", "Keepalived")));
		assertThat(full.programs()).contains(new Summary.Program("Patroni", 3), new Summary.Program("HAProxy", 2));
		assertThat(full.parts()).isEqualTo(13);
		Summary simple = Recommendations.simple().summary();
		assertThat(simple.title()).isEqualTo("Simple, 3 hosts");
		assertThat(simple.groups())
			.containsExactly(new Summary.Group(3, List.of("PostgreSQL", "Patroni", "etcd", "Keepalived")));
		assertThat(simple.outage()).isEqualTo("47\u00a0s");
	}

	@Test
	void showsTheEntryPoint() {
		assertThat(Recommendations.full().summary().entry()).contains("virtual IP");
		assertThat(Recommendations.ADVISOR.consult(Map.of("network", "gcp"), Map.of()).summary().entry())
			.contains("load balancer");
	}

	@Test
	void hasNoCountsWithoutADesign() {
		assertThat(Recommendations.blocked().summary())
			.isEqualTo(new Summary("No design fits", 0, List.of(), List.of(), "", ""));
	}

}
