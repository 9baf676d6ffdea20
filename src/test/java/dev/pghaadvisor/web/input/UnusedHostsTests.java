package dev.pghaadvisor.web.input;

import java.util.HashMap;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.AnswersFile;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The answers decide the cluster, and carried addresses fill it. */
class UnusedHostsTests {

	private final Drafts drafts = new Drafts(Recommendations.ADVISOR);

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			hosts=two                 | true  | 10.8.0.41
			hosts=one                 | true  | 10.8.0.2 10.8.0.3 10.8.0.100
			hosts=two&criticality=lab | true  | 10.8.0.3 10.8.0.41 10.8.0.100
			hosts=two&sites=two       | false | 10.8.0.2 10.8.0.3 10.8.0.100
			network=aws               | false | 10.8.0.41 10.8.0.100
			""")
	void addressesChangeNoClusterAndComeBack(String answers, boolean ready, String unused) {
		Draft before = answering(threeHosts(), "");
		Draft after = answering(before.fields(), answers);

		assertThat(after.recommendation().plan().shape())
			.isEqualTo(answering(Map.of(), answers).recommendation().plan().shape());
		assertThat(after.recommendation().advice().given().map(Message::english)).isEmpty();
		assertThat(after.isReady()).isEqualTo(ready);
		assertThat(after.unusedAddresses()).containsExactly(unused.split(" "));
		assertThat(AnswersFile.yaml(after.recommendation().plan())).doesNotContain(unused.split(" "));
		// An incomplete draft has the example VIP, and can't be shared with its
		// addresses.
		assertThat(after.shared(true).values())
			.doesNotContain((ready ? unused : unused.replace(" 10.8.0.100", "")).split(" "));
		assertThat(answering(after.fields(), "").fields()).isEqualTo(before.fields());
	}

	@Test
	void aSecondSiteComesBack() {
		Map<String, String> form = answering(threeHosts(), "sites=two&second-site=three").fields();
		form.putAll(Map.of("standby[0].address", "10.9.0.1", "standby[3].address", "10.9.0.41", "standbyVip",
				"10.9.0.100"));
		Draft oneSite = answering(form, "");

		assertThat(oneSite.unusedAddresses()).containsExactly("10.9.0.1", "10.9.0.41", "10.9.0.100");
		assertThat(answering(oneSite.fields(), "sites=two&second-site=three").fields()).isEqualTo(form);
	}

	@Test
	void chosenRolesStayWithTheirBackupHost() {
		Map<String, String> form = answering(threeHosts(), "").fields();
		form.put("hosts[2].roles", "postgresql, etcd");
		Draft draft = answering(form, "hosts=two");

		assertThat(draft.errors()).isEmpty();
		assertThat(draft.recommendation().plan().allHosts()).hasSize(4);
	}

	@Test
	void aBackupHostThatWasEnteredBesideAWitnessStays() {
		Map<String, String> form = answering(threeHosts(), "hosts=two").fields();
		form.put("backupHostAddress", "10.8.0.42");

		assertThat(answering(form, "hosts=two").recommendation().plan().allHosts()).hasSize(4);
	}

	private Map<String, String> threeHosts() {
		Map<String, String> form = answering(Map.of("hostRows", "yes", "vip", "10.8.0.100"), "").fields();
		form.putAll(Map.of("hosts[0].address", "10.8.0.1", "hosts[1].address", "10.8.0.2", "hosts[2].address",
				"10.8.0.3", "backupHostAddress", "10.8.0.41"));
		return form;
	}

	private Draft answering(Map<String, String> fields, String answers) {
		Map<String, String> form = new HashMap<>(fields);
		form.put("instead", "/advice?" + answers);
		return this.drafts.ofForm(FormValues.of(form));
	}

}
