package dev.pghaadvisor.report;

import java.util.HashMap;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.StoredBackups;
import dev.pghaadvisor.report.drawing.Diagram;
import dev.pghaadvisor.report.machines.Orders;
import dev.pghaadvisor.report.view.ReportView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/** The verdict, the order and the drawing fit the answers and each other. */
class FittingAdviceTests {

	private static final ReportWriter WRITER = new ReportWriter(Recommendations.ADVISOR);

	@ParameterizedTest
	@CsvSource({ "criticality=business, simple", "criticality=mission-critical&availability=99.99, simple",
			"criticality=internal&availability=99.95, simple", "read-scaling=planned, simple",
			"criticality=lab&read-scaling=planned, simple", "read-scaling=now, full", "routing=advanced, full" })
	void anHourAndBrokenConnectionsGetTheSimpleDesign(String query, String design) {
		assertThat(view("rto=hour&failover-errors=tolerated&" + query).design()).isEqualTo(design);
	}

	@ParameterizedTest
	@CsvSource({ "network=aws&team=none, opening.managed.simple",
			"network=gcp&team=none&hosts=one, opening.managed.one-server",
			"network=aws&team=pager, opening.recommend.simple", "platform=rhel-9&sites=two, opening.platform-gap.title",
			"platform=rhel-10&sites=two&hosts=two, opening.platform-gap.title",
			"platform=rhel-9&sites=three, opening.recommend.full" })
	void theTitleSaysWhatComesBeforeTheDesign(String query, String title) {
		assertThat(view(query).title().key()).isEqualTo(title);
	}

	@ParameterizedTest
	@ValueSource(strings = { "sites=distant", "sites=two&hosts=two", "existing-data=other", "monitoring=prometheus" })
	void whatRhelLacksComesFirstWithAnOfferOfDebian(String query) {
		ReportView view = view("platform=rhel-9&" + query);
		assertThat(view.opening().sentences().getFirst().key()).isEqualTo("opening.platform-gap");
		assertThat(view.decision().unmet()).isNotEmpty()
			.allSatisfy((verdict) -> assertThat(verdict.remedy().answers()).isEqualTo(Map.of("platform", "debian-13")));
	}

	@ParameterizedTest
	@CsvSource({ "platform=rhel-9, import.own-dump", "write-load=heavy, import.wal-piles-up",
			"write-load=low&workload=small, import.needs-dump-logical" })
	void anImportNamesItsCost(String query, String last) {
		assertThat(view("existing-data=other&" + query).decision().migration().getLast().key()).isEqualTo(last);
	}

	@ParameterizedTest
	@ValueSource(ints = { 20, 60, 300, 2000 })
	void theBackupsAreSizedForTheRateThatTheOrderNames(int gigabytes) {
		ClusterPlan plan = Recommendations.ADVISOR
			.evaluate(Map.of("write-load", "moderate"), Map.of("databaseSizeGb", gigabytes))
			.plan();
		double named = (Double) Orders.sizing(plan).getLast().arguments().getLast();
		StoredBackups stored = StoredBackups.of(plan);
		// The WAL of each day is compressed to a third.
		assertThat(stored.walGb()).isCloseTo(named * stored.days() * 86_400 / 1024 / 3, within(0.01));
	}

	@ParameterizedTest
	@CsvSource({ "sites=two-and-witness, site3", "sites=three, site3", "sites=two, standby cluster",
			"sites=two&hosts=two, standby cluster", "sites=one, ''" })
	void theBackupHostHasOneSiteInTheOrderAndTheDrawing(String query, String site) {
		ReportView view = view(query);
		assertThat(view.drawing().machines()).filteredOn((machine) -> machine.name().equals("backup1"))
			.extracting(ReportView.Machine::site)
			.containsExactly(site);
		assertThat(view.decision().sizing().toString().contains("backup1")).isEqualTo(!site.isEmpty());
	}

	@ParameterizedTest
	@ValueSource(strings = { "layers=separate", "layers=separate&hosts=five", "layers=separate&sites=three",
			"layers=separate&hosts=five&read-scaling=now&drivers=single-host", "host-failures=two",
			"criticality=mission-critical&workload=large", "write-load=heavy" })
	void anExistingEtcdIsNotOrderedAgain(String query) {
		ReportView view = view("etcd=existing&" + query);
		assertThat(view.design()).isEqualTo("full");
		assertThat(view.decision().order().toString()).doesNotContain("etcd");
		assertThat(view.decision().unmet()).noneMatch((verdict) -> verdict.status().equals("missed"));
	}

	@Test
	void noReadsAreDrawnToTheReportingReplica() {
		Diagram diagram = new Diagram(view("read-scaling=now&reporting=replica").drawing());
		assertThat(diagram.databases().getLast().job()).isEqualTo("reports");
		assertThat(diagram.reportsPort().english()).isEqualTo("Reports: port 5002");
		assertThat(diagram.readWires()).isEqualTo("M75 0V5H50V10");
	}

	@Test
	void aRemedyCountsTheRestoreOfTheTypedSize() {
		Map<String, String> answers = Map.of("availability", "99.99");
		Map<String, Integer> size = Map.of("databaseSizeGb", 1500);
		ReportView view = WRITER.view(Recommendations.ADVISOR.consult(answers, size));
		Map<String, String> changed = new HashMap<>(answers);
		changed.putAll(view.decision().unmet().getFirst().remedy().answers());
		assertThat(changed).containsEntry("availability", "99.99");
		assertThat(Recommendations.ADVISOR.evaluate(changed, size).assessment().availability().fits()).isTrue();
	}

	@Test
	void everyPresetMeetsItsAvailability() {
		assertThat(Recommendations.ADVISOR.ruleBook().presets())
			.allMatch((preset) -> Recommendations.ADVISOR.evaluate(preset.answers(), Map.of())
				.assessment()
				.availability()
				.fits());
	}

	@Test
	void thePageAndTheDetailsHaveTheSameBounds() {
		ReportView view = view("");
		assertThat(view.recovery().automatic()).isNotEmpty()
			.allSatisfy((row) -> assertThat(view.ownSide().getFirst().forecasts())
				.filteredOn((outage) -> outage.scenario().equals(row.id()))
				.extracting((outage) -> outage.figures().atMost())
				.containsExactly(row.atMost()));
	}

	@ParameterizedTest
	@CsvSource({ "hosts=two&sites=two, two-sites-can-get-a-witness",
			"criticality=lab&hosts=two, a-lab-can-get-a-witness",
			"criticality=lab&hosts=three&backups=host, three-machines-can-have-a-witness" })
	void aSuggestedWitnessHasAButton(String query, String rule) {
		assertThat(view(query).warnings()).filteredOn((notice) -> notice.rule().equals(rule))
			.singleElement()
			.satisfies((notice) -> assertThat(notice.fix().query()).contains("hosts=two-and-witness"));
	}

	private static ReportView view(String query) {
		return WRITER.view(Recommendations.ADVISOR.consult(Recommendations.answers(query), Map.of()));
	}

}
