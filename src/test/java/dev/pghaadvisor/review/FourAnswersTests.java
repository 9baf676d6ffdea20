package dev.pghaadvisor.review;

import java.util.stream.Stream;

import dev.pghaadvisor.review.QuestionVerdict.Reply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static dev.pghaadvisor.review.Reviews.HAPROXY;
import static dev.pghaadvisor.review.Reviews.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;

/** The first lines of a review must follow the layout and the findings. */
class FourAnswersTests {

	private static final String TWO = HAPROXY.replaceAll(".*db3.*\n", "");

	private static final String STRICT = Reviews.withShared("synchronous_mode: true", "synchronous_mode_strict: true");

	static Stream<Arguments> failovers() {
		return Stream.of(Arguments.of("Writes resume", Reply.YES, PATRONI + HAPROXY),
				Arguments.of("loses its majority", Reply.NO,
						PATRONI.replace(",10.4.0.3:2379", "") + TWO
								+ "ETCD_INITIAL_CLUSTER=a=http://10.4.0.1:2380,b=http://10.4.0.2:2380\n"),
				Arguments.of("with the host “10.4.0.9”", Reply.NO,
						PATRONI.replaceAll("hosts: .*", "host: 10.4.0.9:2379") + HAPROXY
								+ "ETCD_INITIAL_CLUSTER=a=http://10.4.0.9:2380\n"),
				Arguments.of("No replica can", Reply.NO,
						Reviews.members(PATRONI + "tags:\n  nofailover: true\n") + HAPROXY),
				Arguments.of("Writes resume", Reply.YES, PATRONI + "tags:\n  nofailover: true\n" + HAPROXY),
				Arguments.of("replicate", Reply.NO, PATRONI.replace("10.4.0.0/24", "127.0.0.1/32") + HAPROXY),
				Arguments.of("patronictl list", Reply.UNKNOWN, STRICT),
				Arguments.of("no spare replica", Reply.NO, STRICT + TWO),
				Arguments.of("Writes resume", Reply.YES, STRICT + HAPROXY),
				Arguments.of("writes to replicas", Reply.NO,
						PATRONI + HAPROXY.replace("httpchk GET /primary", "tcp-check\n  tcp-check connect port 5432")),
				Arguments.of("custom health check", Reply.UNKNOWN,
						PATRONI + HAPROXY.replace("httpchk GET /primary",
								"tcp-check\n  tcp-check expect string primary\n  tcp-check connect")),
				Arguments.of("Writes resume", Reply.YES, PATRONI + HAPROXY.replaceAll("10.4.0.(\\d)", "<db$1 IP>")),
				Arguments.of("Writes resume", Reply.YES,
						PATRONI + HAPROXY + "$ less haproxy.cfg\nport = 5000 is for writes\n"),
				Arguments.of("writes to replicas", Reply.NO,
						PATRONI + HAPROXY.replace("/primary", "/health\n  http-check expect string running")),
				Arguments.of("Nothing listens", Reply.NO,
						PATRONI.replace("0.0.0.0:5432", "10.4.0.286:5432").replace("10.4.0.1:5432", "db1:5432")
								+ HAPROXY),
				Arguments.of("expects HTTP", Reply.NO, PATRONI + "defaults\n  mode http\n" + HAPROXY),
				Arguments.of("Writes resume", Reply.YES,
						PATRONI + HAPROXY.replaceAll("(?s) server db1.*",
								" server-template db 3 pg.internal:5432 check port 8008\n")),
				Arguments.of("couldn’t be read", Reply.UNKNOWN, PATRONI + HAPROXY.replace("5000", "{{ port }}")),
				Arguments.of("poolers", Reply.UNKNOWN, Reviews.members(PATRONI)
						+ "listen writes\nbind :5000\nserver a 10.4.1.1:6432 check\nserver b 10.4.1.2:6432 check\n[databases]\n* = host=primary.consul\n"),
				Arguments.of("vip-manager", Reply.NO, PATRONI
						+ "$ cat vip-manager.yml\nip: 10.4.0.50\ntrigger-key: /service/other/leader\ntrigger-value: db1\n"));
	}

	@ParameterizedTest(name = "{1}: {0}")
	@MethodSource("failovers")
	void onlyPromisesAFailoverThatCanHappen(String reason, Reply reply, String paste) {
		Review review = Reviews.of(paste);
		QuestionVerdict answer = review.clusters().get(0).answers().get(0);
		assertThat(answer.toString()).contains(reason);
		assertThat(answer.reply()).isEqualTo(reply);
		assertThat(review.isStranded()).isEqualTo(reply == Reply.NO);
	}

	@Test
	void onlyStrictModeWithDurableCommitsLosesNone() {
		String safe = STRICT + "$ cat postgresql.base.conf\nsynchronous_standby_names = '*'\n";
		assertThat(replies(1, PATRONI, STRICT, safe, safe + "fsync = off\n", HAPROXY)).containsExactly(Reply.YES,
				Reply.YES, Reply.NO, Reply.YES, Reply.UNKNOWN);
	}

	@Test
	void aRestoreNeedsAnArchiveAndABackup() {
		String archived = Reviews.withParameters("archive_mode: on",
				"archive_command: pgbackrest --stanza=orders archive-push %p")
				+ "[global]\nrepo1-host=vault\n[orders]\npg1-path=/srv/pg\n";
		String state = "[collected]\narchiver = working\nbackups = ";
		assertThat(replies(2, PATRONI, Reviews.withParameters("archive_mode: on"), archived, archived + state + 0,
				archived + state + 2))
			.containsExactly(Reply.NO, Reply.NO, Reply.UNKNOWN, Reply.NO, Reply.YES);
		assertThat(ReviewDocument.of(Reviews.of(PATRONI)).passed()).noneMatch((id) -> id.matches("(archive|backup).*"));
	}

	@Test
	void whatIsOpenNowComesFirst() {
		String guarded = PATRONI.replace("restapi:", "restapi:\n  allowlist: [10.4.0.0/24]")
			.replace("etcd3:", "etcd3:\n  username: patroni");
		String open = guarded + "  - host all all 0.0.0.0/0 trust\nwatchdog: {mode: off}\n";
		assertThat(replies(3, guarded, open, PATRONI, HAPROXY)).containsExactly(Reply.NO, Reply.YES, Reply.YES,
				Reply.UNKNOWN);
		assertThat(Reviews.found(Reviews.of(open))).startsWith("hba-trust-remote").contains("watchdog-off");
	}

	@Test
	void theFirstLineGivesTheWorstAnswers() {
		assertThat(Reviews.of(PATRONI.replace("10.4.0.0/24", "127.0.0.1/32")).markdown())
			.startsWith("# The cluster won’t fail over.")
			.contains("A stranger can log in.");
		assertThat(Reviews.of(PATRONI + HAPROXY).markdown()).startsWith("# A stranger can log in.");
		assertThat(Reviews.of(HAPROXY).markdown()).startsWith("# The files don’t show whether");
	}

	@Test
	void aCopiedAddressDoesNotHideAMissingServer() {
		String members = Reviews.members(PATRONI).replace("10.4.0.3:5432", "10.4.0.2:5432");
		assertThat(Reviews.found(Reviews.of(members + TWO))).startsWith("haproxy-member-missing",
				"connect-address-unreachable");
		assertThat(Reviews.found(Reviews.of(members + HAPROXY))).doesNotContain("haproxy-member-missing");
	}

	@Test
	void aPublishedPortRanksAboveAMissingBackup() {
		String paste = PATRONI
				+ "services:\n  etcd:\n    command: etcd --listen-client-urls http://0.0.0.0:2379\n    ports: ['%s:2379']\n";
		assertThat(Reviews.found(Reviews.of(paste.formatted("12379")))).containsSubsequence("etcd-unprotected",
				"backup-missing");
		assertThat(Reviews.found(Reviews.of(paste.formatted("127.0.0.1:2379")))).containsSubsequence("backup-missing",
				"etcd-unprotected");
	}

	@Test
	void whatIsBrokenOrPublicComesFirst() {
		assertThat(Reviews.found(Reviews.of(PATRONI.replace("10.4.", "11.4.")))).startsWith("restapi-unprotected",
				"etcd-unprotected");
		assertThat(Reviews.found(Reviews.of(PATRONI.replace("  pg_hba", "pg_hba")))).startsWith("setting-misplaced");
		String compose = "services:\n  db1:\n    container_name: db 1\n    environment:\n      PATRONI_NAME: db1\n";
		assertThat(Reviews.found(Reviews.of(PATRONI + compose))).startsWith("config-rejected");
	}

	private static Stream<Reply> replies(int question, String... pastes) {
		return Stream.of(pastes).map((paste) -> Reviews.of(paste).clusters().get(0).answers().get(question).reply());
	}

}
