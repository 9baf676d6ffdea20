package dev.pghaadvisor.review;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.review.check.Quote;
import dev.pghaadvisor.review.check.Severity;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.paste.Upload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.review.Reviews.HAPROXY;
import static dev.pghaadvisor.review.Reviews.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;

/** What counts as evidence for a finding, and where the finding then ranks. */
class FindingsTests {

	private static final String SOUND = Reviews.members(PATRONI.replace("name: db1", "namespace: /db/\nname: db1"))
			+ HAPROXY;

	private static final String VIP = "vrrp_script s {\nscript \"pgrep haproxy\"\n}\n"
			+ "vrrp_instance v {\ntrack_script {\ns\n}\ninterface eth0\nvirtual_router_id 7\nvirtual_ipaddress {\n10.4.0.50\n}\n}\n";

	@Test
	void aNoQuotesBothLinesAndMarksTheLink() {
		Review review = Reviews.of(SOUND.replace("3:5432 check", "3:5433 check"));
		assertThat(failover(review).lines()).map(Quote::text)
			.containsExactly("server db3 10.4.0.3:5433 check port 8008", "listen: 0.0.0.0:5432");
		assertThat(review.clusters().get(0).picture().paths().get(0).toString()).contains("db2=SOUND", "db3=BROKEN");
	}

	@ParameterizedTest
	@ValueSource(strings = { "etcd:\n  host: 10.4.0.1:2379\n", "synchronous_node_count: 1\n",
			"$ patronictl edit-config\ncheck_timeline: true\n",
			"name: db2\nrestapi:\n  listen: 10.4.0.2:8008\npostgresql:\n  listen: 10.4.0.2:5432\n",
			"[Service]\nEnvironment=ETCD_NAME=e1\nEnvironmentFile=/etc/default/etcd\n",
			"host all ann 10.4.7.0/24 md5\n" })
	void anExcerptChangesNeitherTheAnswerNorTheFindings(String excerpt) {
		String whole = SOUND + "```\n"
				+ String.join("",
						Tutorial.PROXY.files()
							.entrySet()
							.stream()
							.filter((file) -> file.getKey().endsWith("etcd"))
							.map((file) -> file.getValue().replace("192.0.2.1", "10.4.0."))
							.toList());
		Review review = Reviews.of(whole + "```\n" + excerpt);
		assertThat(failover(review).reply()).as(failover(review).toString()).isEqualTo(Reply.YES);
		assertThat(Reviews.found(review)).isSubsetOf(Reviews.found(Reviews.of(whole)));
	}

	@Test
	void anUnreadableFileIsNamedAndAccusesNoOther() {
		Review review = Reviews.of(List.of(new Upload("all", SOUND), new Upload("etcd1.env",
				"ETCD_NAME=e1\nETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379\nETCD_DATA_DIR=/a\nETCD_ADVERTISE_CLIENT_URLS=http://10.4.0.1:2379\n"),
				new Upload("etcd2.env", "ETCD_NAME={{ name }}\n")), Map.of());
		assertThat(failover(review).reason().english()).contains("etcd2.env, line 1");
		assertThat(Reviews.found(review)).doesNotContain("etcd-too-few-members");
	}

	static Stream<Arguments> first() {
		String stanza = PATRONI + HAPROXY + VIP + "[orders]\npg1-path=/srv/pg\n";
		return Stream.of(Arguments.of("setting-misplaced", PATRONI + "callbacks: {on_role_change: /bin/move-vip}\n"),
				Arguments.of("setting-misplaced", Reviews.withParameters("synchronous_comit: remote_apply")),
				Arguments.of("setting-misplaced", PATRONI.replace("restapi:", "restapi:\n  alowlist: 10.4.0.1")),
				Arguments.of("setting-ignored-locally", PATRONI + "failsafe_mode: true\n"),
				Arguments.of("rewind-off", PATRONI + "loglevel: 1\n"),
				Arguments.of("backup-config-mismatch", stanza + "pg1-host=10.4.0.50\n"),
				Arguments.of("backup-config-mismatch", stanza + "pg1-port=5000\n"),
				Arguments.of("backup-config-mismatch", stanza + "pg1-host=10.4.0.1\n"),
				Arguments.of("backup-config-mismatch", stanza + "backup-standby=y\n"));
	}

	@ParameterizedTest
	@MethodSource("first")
	void whatContradictsTheIntentComesBeforeHardening(String check, String paste) {
		assertThat(Reviews.found(Reviews.of(paste))).startsWith(check);
	}

	@ParameterizedTest
	@CsvSource({ "synchronous_comit: on, HYGIENE", "synchronous_comit: remote_apply, DATA_LOSS",
			"max_slot_wal_kep_size: -1, HYGIENE", "max_slot_wal_kep_size: 10GB, OUTAGE" })
	void aMisspeltParameterOnlyMattersIfItIsNotTheDefault(String line, Severity severity) {
		assertThat(Reviews.of(Reviews.withParameters(line)).findings())
			.filteredOn((finding) -> finding.check().id().equals("setting-misplaced"))
			.extracting(Verdict::severity)
			.containsExactly(severity);
	}

	@Test
	void onlyAFileCanLackItsFinalLineBreak() {
		assertThat(Reviews.found(Reviews.of(List.of(new Upload("haproxy.cfg", HAPROXY.strip())), Map.of())))
			.contains("config-rejected");
		assertThat(Reviews.found(Reviews.of(HAPROXY.strip()))).doesNotContain("config-rejected");
	}

	@Test
	void adviceLeadsToASoundCluster() {
		assertThat(Reviews.of(PATRONI + "users: {admin: {options: [createdb]}}\n").markdown())
			.contains("post_bootstrap");
		assertThat(Reviews.of("ETCD_INITIAL_CLUSTER=a=http://a:1,b=http://b:1,c=http://c:1,d=http://d:1\n").markdown())
			.contains("member remove")
			.doesNotContain("etcdctl member add");
	}

	@Test
	void aTutorialGetsFewNotes() {
		assertThat(Reviews.of(PATRONI + "```\napt-get install x\n".repeat(50)).skipped()).hasSize(3);
	}

	private static QuestionVerdict failover(Review review) {
		return review.clusters().get(0).answers().get(0);
	}

}
