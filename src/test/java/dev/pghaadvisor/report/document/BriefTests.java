package dev.pghaadvisor.report.document;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.drawing.Diagram;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

class BriefTests {

	private static final ReportWriter WRITER = new ReportWriter(Recommendations.ADVISOR);

	@Test
	void separatesProsFromCons() {
		Brief brief = brief(Map.of("criticality", "revenue", "failover-errors", "tolerated"));
		assertThat(brief.pros()).isNotEmpty().allMatch((reason) -> reason.effect().english().contains("full"));
		assertThat(brief.cons()).isNotEmpty().allMatch((reason) -> reason.effect().english().contains("simple"));
	}

	@Test
	void explainsOnlyProgramsThatTheClusterRuns() {
		assertThat(brief(Map.of("network", "aws")).glossary().all()).extracting(Message::key)
			.contains("term.patroni", "term.etcd", "term.wal")
			.doesNotContain("term.haproxy", "term.keepalived", "term.vip", "term.pgbouncer", "term.pgbackrest");
	}

	@Test
	void listsUnsureAnswersAndRemainingTasksAsOpenDecisions() {
		Brief brief = brief(Map.of("rpo", "zero", "storage", "not-sure"));
		assertThat(brief.unconfirmed()).extracting(ReportView.GivenAnswer::id).containsExactlyInAnyOrder("storage");
		assertThat(brief.tasks()).extracting(ReportView.Notice::rule).contains("monitoring-by-hand");
		assertThat(brief.risks()).isNotEmpty().doesNotContainAnyElementsOf(brief.tasks());
	}

	@Test
	void theUnencryptedTrafficWarningIsVisibleWithoutClicking() {
		assertThat(brief(Map.of("backups", "own")).urgent()).isEmpty();
		assertThat(brief(Map.of("encryption", "plain", "backups", "own")).urgent()).singleElement()
			.asString()
			.contains("encrypted");
	}

	@Test
	@Exhaustive
	void drawsEachHostOnceInEveryTestCase() {
		assertThat(Recommendations.ADVISOR.ruleBook().situations()).isNotEmpty().allSatisfy((situation) -> {
			Brief brief = brief(situation.answers());
			Diagram drawing = brief.drawing();
			assertThat(Stream.concat(drawing.proxies().stream(),
					Stream.of(drawing.databases(), drawing.others(), drawing.standby())
						.flatMap(List::stream)
						.map(Diagram.Node::machine)))
				.extracting(ReportView.Machine::name)
				.filteredOn((name) -> !name.equals("S3"))
				.containsExactlyInAnyOrderElementsOf(
						brief.view().machines().stream().map(ReportView.Machine::name).toList());
		});
	}

	@Test
	void drawsTheBackupHostAndTheEntryPoint() {
		Brief brief = brief(Map.of("criticality", "internal", "backups", "host"));
		assertThat(brief.drawing().lines()).containsExactly("Applications", "  |",
				said("drawn.entry.vip", "192.0.2.100"), "  |", "[pg1: Leader] [pg2: Replica] [pg3: Replica]",
				said("drawn.election.shared"), "", "[backup1: Backups] Backups cover 14 days.");
		assertThat(brief(Map.of("network", "aws")).drawing().entry()).hasToString(said("drawn.entry.balancer"));
	}

	@Test
	void drawsEachLayerWhereItRuns() {
		assertThat(brief(Map.of("read-scaling", "now", "pooler", "session")).drawing().lines()).containsSubsequence(
				"HAProxy on pg1, pg2, pg3: writes on port 6000, reads on port 5001", said("drawn.pooler.writes"));
		assertThat(brief(Map.of("read-scaling", "now")).drawing().writePort()).isEqualTo(5000);
		assertThat(brief(Map.of("criticality", "internal", "pooler", "session")).drawing().lines())
			.contains(said("drawn.pooler", 6432));
		Diagram apart = brief(Map.of("layers", "separate")).drawing();
		assertThat(apart.proxies()).extracting(ReportView.Machine::name).containsExactly("lb1", "lb2");
		assertThat(apart.others()).extracting(Diagram.Node::job).containsExactly("etcd", "etcd", "etcd");
		assertThat(brief(Map.of("criticality", "lab")).drawing().readWires()).isEmpty();
		assertThat(brief(Map.of("network", "aws", "read-scaling", "now")).drawing().readWires()).isNotEmpty();
	}

	private static Brief brief(Map<String, String> answers) {
		return new Brief(WRITER.view(Recommendations.ADVISOR.consult(Recommendations.bare(answers), Map.of())));
	}

}
