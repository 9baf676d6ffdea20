package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Summary}. */
class SummaryTests {

	@Test
	void countsHostsAndMovingParts() {
		Summary full = Summary.of(Recommendations.full());
		assertThat(full.title()).isEqualTo("Full, 8 hosts");
		assertThat(full.groups()).containsExactly(new Summary.Group(3, List.of("PostgreSQL", "Patroni")),
				new Summary.Group(3, List.of("etcd")), new Summary.Group(2, List.of("HAProxy", "Keepalived")));
		assertThat(full.programs()).contains(new Summary.Program("Patroni", 3), new Summary.Program("HAProxy", 2));
		assertThat(full.parts()).isEqualTo(13);
		Summary simple = Summary.of(Recommendations.simple());
		assertThat(simple.title()).isEqualTo("Simple, 3 hosts");
		assertThat(simple.groups())
			.containsExactly(new Summary.Group(3, List.of("PostgreSQL", "Patroni", "etcd", "Keepalived")));
		assertThat(simple.outage()).isEqualTo("47\u00a0s");
	}

	@Test
	void showsTheEntryPoint() {
		assertThat(Summary.of(Recommendations.full()).entry()).contains("virtual IP");
		assertThat(Summary.of(Recommendations.ADVISOR.consult(Map.of("network", "gcp"), Map.of())).entry())
			.contains("load balancer");
	}

	@Test
	void hasNoCountsWithoutADesign() {
		assertThat(Summary.of(Recommendations.blocked()))
			.isEqualTo(new Summary("No design fits", 0, List.of(), List.of(), "", ""));
	}

}
