package dev.pghaadvisor.report.offers;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.view.DowntimeChart;
import dev.pghaadvisor.support.Sentences;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks which clusters the chart compares. FollowedOffersTests opens each of them. */
class DowntimeBarsTests {

	@Test
	void theDefaultsAdmitThatOneServerWithAPagerHasLessDowntime() {
		DowntimeChart chart = chart("");
		assertThat(titles(chart)).containsExactly("option.hosts.one", "option.this-cluster", "option.server-on-call",
				"option.sites.three", "option.team.pager");
		assertThat(chart.lead().english()).contains(Sentences.said("chart.server-fits", "99.9"));
		assertThat(chart.bars().getFirst().outage().english()).endsWith("once in 5 years");
		assertThat(chart.bars().getLast().needs().key()).isEqualTo("chart.and-staff");
	}

	@Test
	void oneServerIsOnlySaidToFitATargetThatItMeets() {
		assertThat(chart("availability=99.95").lead().key()).isEqualTo("chart.gain");
	}

	@Test
	void anUpgradeThatAlsoBringsAFailoverIsCalledACluster() {
		assertThat(titles(chart("hosts=two&backups=none"))).contains("option.as-cluster")
			.doesNotContain("option.backups.host");
	}

	@Test
	void aBarOnlyNamesTheMissesThatNoColumnShowsAndAnotherBarMeets() {
		DowntimeChart chart = chart("availability=99.999&rpo=zero&read-scaling=now&failover-errors=not-tolerated");
		assertThat(chart.bars().getFirst().misses().english())
			.isEqualTo(Sentences.said("trade.requirement", Sentences.said("requirement.read-scaling")));
		assertThat(chart.bars()).filteredOn(DowntimeChart.Bar::own)
			.singleElement()
			.matches((bar) -> bar.misses().isEmpty());
	}

	@Test
	void aClusterOnSharedHardwareCanBeDownAsLongAsOneServer() {
		DowntimeChart chart = chart("failure-domains=shared");
		assertThat(chart.lead().english()).isEmpty();
		assertThat(chart.bars()).filteredOn(DowntimeChart.Bar::own)
			.singleElement()
			.matches((bar) -> bar.outage().english().matches(".*, or 19.h if the shared hardware dies"))
			.matches((bar) -> bar.loss().english().endsWith("if disks survive"));
	}

	@Test
	void backupsAreNotOfferedTwice() {
		assertThat(titles(chart("hosts=two&backups=s3"))).doesNotContain("option.as-cluster", "option.backups.host");
	}

	@Test
	void anUpgradeThatTheFilesLackGetsNoBar() {
		assertThat(titles(chart("monitoring=none"))).contains("option.monitoring.prometheus");
		assertThat(titles(chart("monitoring=none&platform=rhel-9"))).doesNotContain("option.monitoring.prometheus");
	}

	@Test
	void oneServerIsComparedWithACluster() {
		assertThat(titles(chart("hosts=one"))).containsSubsequence("option.this-setup", "option.hosts.eight-or-more");
	}

	@Test
	void aClusterWithNothingToImproveShowsWhatItsStaffBuys() {
		assertThat(titles(chart("team=dba-on-call&sites=three&host-failures=two")))
			.containsExactlyInAnyOrder("option.hosts.one", "option.team.generalist", "option.this-cluster")
			.endsWith("option.this-cluster");
	}

	private static List<String> titles(DowntimeChart chart) {
		return chart.bars().stream().map((bar) -> bar.title().key()).toList();
	}

	private static DowntimeChart chart(String query) {
		return DowntimeBars.of(Recommendations.ADVISOR.consult(Recommendations.answers(query), Map.of()));
	}

}
