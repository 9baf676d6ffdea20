package dev.pghaadvisor.review;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.pghaadvisor.component.cluster.patroni.StrictMode;
import dev.pghaadvisor.forecast.requirement.ExistingCluster.Trait;
import dev.pghaadvisor.review.QuestionVerdict.Question;
import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.review.check.Quote;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any member can have run the bootstrap, so the order of the files must not matter. */
class DisputedSettingsTests {

	private static final String SHARED = """
			ttl: 30
			synchronous_mode: true
			synchronous_mode_strict: true
			postgresql:
			  callbacks:
			    on_start: %s
			  pg_hba:
			  - host replication repl 10.4.0.0/24 scram-sha-256
			  - host shop web 10.4.0.0/16 scram-sha-256
			  - host postgres postgres 127.0.0.1/32 scram-sha-256
			  parameters:
			    synchronous_commit: on
			    fsync: on
			    full_page_writes: on
			    archive_mode: on
			    archive_command: pgbackrest --stanza=orders archive-push %%p
			""".formatted(StrictMode.CALLBACK);

	private static final String MEMBER = """
			scope: orders
			name: db%1$d
			restapi:
			  listen: 0.0.0.0:8008
			  connect_address: 10.4.0.%1$d:8008
			  authentication: {username: api, password: Hk3vTq82}
			etcd3:
			  hosts: 10.4.0.1:2379,10.4.0.2:2379,10.4.0.3:2379
			  username: patroni
			  password: Bn5cRw47
			postgresql:
			  listen: 0.0.0.0:5432
			  connect_address: 10.4.0.%1$d:5432
			  data_dir: /srv/pg
			  authentication:
			    replication: {username: repl, password: Zq7wXk93}
			bootstrap:
			  dcs:
			%2$s""";

	@ParameterizedTest
	@CsvSource({ "COMMIT_LOSS, synchronous_mode: true, synchronous_mode: false",
			"COMMIT_LOSS, synchronous_mode_strict: true, synchronous_mode_strict: false",
			"COMMIT_LOSS, synchronous_mode_strict: true, ''", "COMMIT_LOSS, commit: on, commit: local",
			"COMMIT_LOSS, fsync: on, fsync: off", "COMMIT_LOSS, full_page_writes: on, full_page_writes: off",
			"FAILOVER, repl 10.4.0.0/24, repl 127.0.0.1/32", "STRANGER, 10.4.0.0/16 scram-sha-256, 10.4.0.0/16 trust" })
	void oneMembersValueIsEnoughToWithdrawAYes(Question question, String from, String to) {
		assertThat(answer(files(1, from, from), question)).matches(QuestionVerdict::isGood);
		for (int member = 1; member <= 3; member++) {
			assertThat(answer(files(member, from, to), question).isGood()).as("db" + member).isFalse();
		}
	}

	@ParameterizedTest
	@CsvSource({ "archive_mode: on, archive_mode: off", "pgbackrest --stanza=orders archive-push %p, /bin/true" })
	void aRestoreRestsOnEveryMembersArchiving(String from, String to) {
		QuestionVerdict yes = Question.RESTORE.answer(Reply.YES, "because.backed-up");
		assertThat(new DisputedSettings(cluster(files(3, from, from)).setup()).applyTo(yes)).isEqualTo(yes);
		assertThat(new DisputedSettings(cluster(files(3, from, to)).setup()).applyTo(yes).reply())
			.isEqualTo(Reply.UNKNOWN);
	}

	@Test
	void quotesBothLinesAndPromisesNothingElsewhere() {
		Map<String, String> files = files(3, "strict: true", "strict: false");
		assertThat(answer(files, Question.COMMIT_LOSS).lines()).containsExactly(
				new Quote("db1/patroni.yml", 21, "synchronous_mode_strict: true"),
				new Quote("db3/patroni.yml", 21, "synchronous_mode_strict: false"));
		assertThat(Outlook.of(cluster(files)).dataLoss().key()).isEqualTo("outlook.unknown");
		assertThat(cluster(files).existing().has(Trait.KEEPS_COMMITS)).isFalse();
	}

	@Test
	void showConfigSettlesIt() {
		Map<String, String> files = files(3, "strict: true", "strict: false");
		files.put("show-config.yml", SHARED);
		assertThat(answer(files, Question.COMMIT_LOSS).isGood()).isTrue();
	}

	@Test
	void otherSpellingsAndOtherSettingsDontCount() {
		for (List<String> edit : List.of(List.of("strict: true", "strict: on"), List.of("ttl: 30", "ttl: 40"))) {
			assertThat(answer(files(3, edit.get(0), edit.get(1)), Question.COMMIT_LOSS).isGood()).isTrue();
		}
	}

	private static Map<String, String> files(int changed, String from, String to) {
		Map<String, String> files = new TreeMap<>(Map.of("haproxy.cfg", Reviews.HAPROXY));
		for (int member = 1; member <= 3; member++) {
			String shared = (member == changed) ? SHARED.replace(from, to) : SHARED;
			files.put("db" + member + "/patroni.yml", MEMBER.formatted(member, shared.indent(4)));
		}
		return files;
	}

	private static ReviewedCluster cluster(Map<String, String> files) {
		return Reviews.read(files).first();
	}

	private static QuestionVerdict answer(Map<String, String> files, Question question) {
		return cluster(files).answers().get(question.ordinal());
	}

}
