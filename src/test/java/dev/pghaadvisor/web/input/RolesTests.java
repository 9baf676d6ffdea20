package dev.pghaadvisor.web.input;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.AnswersFile;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Roles follow the answers until the user sets them. */
class RolesTests {

	private static final String SIMPLE = "criticality=internal&backups=own";

	private static final String FULL = SIMPLE + "&read-scaling=now";

	private final Drafts drafts = new Drafts(Recommendations.ADVISOR);

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aFourthHostSetsNoRole(boolean pasted) {
		Draft four = pasted ? typing(threeHosts(), "hostList", "a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3\nd 10.8.0.4")
				: typing(typing(threeHosts(), "editHosts", "hosts"), "hosts[3].address", "10.8.0.4");
		Draft reading = answering(four, FULL);
		assertThat(reading.errors()).isEmpty();
		assertThat(reading.recommendation().plan().shape().design()).isEqualTo(Design.FULL);
		assertThat(reading.recommendation().plan().hosts()).hasSize(4);
		assertThat(reading.table().canReassign()).isFalse();
		assertThat(answering(reading, SIMPLE).fields()).isEqualTo(answering(four, SIMPLE).fields());
	}

	@Test
	void aRowThatReplacesAnotherGetsItsRoles() {
		Draft full = answering(threeHosts(), FULL);
		Draft again = typing(typing(full, "editHosts", "hosts[1]"), "editHosts", "hosts");
		assertThat(again.fields().get("hosts[2].roles")).isEqualTo(full.fields().get("hosts[1].roles"));
	}

	@Test
	void removeTakesTheHostBesideItsButtonAlthoughAPasteReordersTheRows() {
		Map<String, String> form = threeHosts().fields();
		form.putAll(Map.of("hostList", "d 10.8.0.4\nc 10.8.0.3\nb 10.8.0.2\na 10.8.0.1", "editHosts", "hosts[0]"));
		assertThat(this.drafts.ofForm(FormValues.of(form)).table().form().first().rows())
			.extracting((row) -> row.value("name"))
			.containsExactly("d", "c", "b");
	}

	@Test
	void aWrittenFormIsReadAsTheSameForm() {
		for (String answers : List.of(SIMPLE, FULL, "hosts=one", "sites=distant&second-site=three")) {
			Map<String, String> written = answering(threeHosts(), answers).fields();
			assertThat(this.drafts.ofForm(FormValues.of(written)).fields()).as(answers).isEqualTo(written);
		}
	}

	@Test
	void ownRolesStayUntilTheyAreReassigned() {
		Draft own = answering(
				typing(threeHosts(), "hostList", "a 10.8.0.1 postgres etcd\nb 10.8.0.2 postgres etcd\nc 10.8.0.3 etcd"),
				FULL);
		assertThat(own.table().ruledOutDesign()).isEqualTo("full");
		Draft reassigned = typing(own, "editHosts", "roles");
		assertThat(reassigned.table().ruledOutDesign()).isEmpty();
		assertThat(reassigned.recommendation().plan().shape().design()).isEqualTo(Design.FULL);
		assertThat(AnswersFile.yaml(reassigned.recommendation().plan())).contains("10.8.0.1", "10.8.0.2", "10.8.0.3");
	}

	@Test
	void noRowIsEmptyWhileAnAddressIsUnused() {
		List<String> answers = List.of("hosts=five", "hosts=three", "hosts=two", "hosts=one",
				"criticality=mission-critical&workload=large", "sites=three", "host-failures=two", "network=routed",
				SIMPLE, FULL);
		Random random = new Random(160);
		Draft draft = threeHosts();
		for (int step = 0; step < 60; step++) {
			draft = answering(draft, answers.get(random.nextInt(answers.size())));
			List<HostRow> rows = draft.table().form().first().rows();
			if (rows.stream().anyMatch(HostRow::isBlank)) {
				assertThat(draft.unusedAddresses()).as("step " + step)
					.doesNotContain("10.8.0.1", "10.8.0.2", "10.8.0.3");
			}
			assertThat(draft.fields().values()).contains("10.8.0.1", "10.8.0.2", "10.8.0.3");
		}
	}

	private Draft threeHosts() {
		Map<String, String> form = Map.of("hostRows", "yes", "criticality", "internal", "backups", "own", "vip",
				"10.8.0.100");
		return typing(this.drafts.ofForm(FormValues.of(form)), "hostList", "a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3");
	}

	private Draft answering(Draft draft, String answers) {
		return typing(draft, "instead", "/advice?" + answers);
	}

	private Draft typing(Draft draft, String field, String value) {
		Map<String, String> form = new HashMap<>(draft.fields());
		form.put(field, value);
		return this.drafts.ofForm(FormValues.of(form));
	}

}
