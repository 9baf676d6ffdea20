package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** The available hosts determine the size, and running clusters keep their design. */
class SizingTests {

	private static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.bundled());

	private static final Map<String, String> INTERNAL = Recommendations.bare("criticality=internal");

	@ParameterizedTest
	@CsvSource({ "3, simple-3, 0", "4, simple-3, 1", "5, simple-4w, 0", "6, simple-6, 0", "7, simple-4db-3etcd, 0",
			"8, simple-4db-3etcd, 1", "9, simple-4db-3etcd, 2" })
	void hostCountDeterminesTheSize(int hosts, String size, int unused) {
		Recommendation recommendation = ADVISOR.consult(INTERNAL, Map.of("hosts", hosts(hosts)));
		assertThat(plan(recommendation).shape().size()).isEqualTo(size);
		assertThat(plan(recommendation).hosts().get(0).name()).hasToString("db1");
		assertThat(messages(recommendation).contains(said("layout.unused"))).isEqualTo(unused > 0);
		if (unused > 0) {
			assertThat(messages(recommendation)).contains("db" + hosts);
		}
	}

	@Test
	void hostsWithFullDesignRolesKeepTheFullDesign() {
		Map<String, ?> host = Map.of("roles", List.of("postgresql", "etcd", "haproxy", "keepalived"));

		Recommendation kept = new Advisor(RuleBook.bundled(), Measurements.bundled()).consult(
				Map.of("criticality", "internal", "routing", "pooling"), Map.of("hosts", List.of(host, host, host)));

		assertThat(plan(kept).shape().design()).isEqualTo(Design.FULL);
	}

	@Test
	void infersWhichOfFiveEnteredHostsRunPostgresql() {
		Finding notice = ADVISOR.consult(INTERNAL, Map.of("hosts", hosts(5))).warnings().get(0);
		assertThat(notice.message().english()).contains("PostgreSQL runs on db1, db2, db3, db4.");
		assertThat(notice.because().english()).contains(said("layout.counted.because"), said("layout.counted.because"));
	}

	@Test
	void runningClusterKeepsItsDesignAndShowsCurrentAdvice() {
		Recommendation built = ADVISOR.consult(INTERNAL, Map.of());
		Map<String, Object> saved = new HashMap<>(plan(built).record());
		assertThat(saved).containsEntry("design", "simple").containsEntry("size", "simple-3");
		Map<String, String> demanding = Recommendations.bare("read-scaling=now&layers=separate");
		Recommendation later = ADVISOR.consult(demanding, saved);
		assertThat(plan(later).shape()).isEqualTo(plan(built).shape());
		assertThat(later.warnings().get(0).message().english())
			.isEqualTo("The files keep the simple design on 3 hosts.");
		assertThat(later.warnings().get(0).change().english())
			.startsWith("For a new cluster, the current rules recommend the full design on 8 hosts.");
		assertThat(plan(ADVISOR.consult(demanding, Map.of())).shape().preset().orElseThrow())
			.isEqualTo(Footprint.FULL_8);
	}

	@Test
	void runningClusterTurnsBlockersIntoWarnings() {
		Recommendation later = ADVISOR.consult(Map.of("hosts", "two", "host-failures", "two"),
				Map.of("size", "simple-3"));
		assertThat(later.hasBundle()).isTrue();
		assertThat(messages(later)).contains("Two database hosts can't survive");
	}

	/**
	 * The files for an existing cluster can be regenerated regardless of the answers.
	 */
	@ParameterizedTest
	@EnumSource
	@Exhaustive
	void everySizeAndEntryPointAcceptsEveryAnswer(Footprint size) {
		for (ClientAccess entry : size.nodes().single() ? EnumSet.of(ClientAccess.DIRECT)
				: EnumSet.complementOf(EnumSet.of(ClientAccess.DIRECT))) {
			for (Question question : ADVISOR.questionnaire().questions()) {
				for (Option option : question.options()) {
					if (!option.id().equals("kubernetes")) {
						ClusterPlan plan = plan(ADVISOR.consult(Map.of(question.id(), option.id()),
								Map.of("size", size.id(), "entry", entry.id())));
						assertThat(plan.shape().preset().orElseThrow()).isEqualTo(size);
						assertThat(plan.shape().entry()).isEqualTo(entry);
					}
				}
			}
			assertThat(Components
				.bundle(plan(ADVISOR.consult(Map.of(), Map.of("size", size.id(), "entry", entry.id()))), Map.of())
				.files()).isNotEmpty();
		}
	}

	private static List<Map<String, String>> hosts(int count) {
		List<Map<String, String>> hosts = new ArrayList<>();
		for (int number = 1; number <= count; number++) {
			hosts.add(Map.of("name", "db" + number, "address", "192.0.2." + (number + 1)));
		}
		return hosts;
	}

	private static ClusterPlan plan(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		assertThat(plan).isNotNull();
		return plan;
	}

	private static String messages(Recommendation recommendation) {
		return String.join(" ", recommendation.warnings().stream().map((each) -> each.message().english()).toList());
	}

}
