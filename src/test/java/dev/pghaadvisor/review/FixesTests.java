package dev.pghaadvisor.review;

import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.review.Reviews.HAPROXY;
import static dev.pghaadvisor.review.Reviews.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A fix edits the user's own lines, and is only offered if a second review accepts it.
 */
class FixesTests {

	private static final String SLOW = HAPROXY.replace("inter 1s fall 2", "inter 3s fall 3");

	@Test
	void keepsOtherOptionsAndEditsTheLineThatWins() {
		Review review = Reviews.of(PATRONI + SLOW.replace("3:5432 check", "3:5432 check inter 9s"));
		Patch.Fix fix = review.patch().fixes().get("haproxy-slow-checks");
		assertThat(fix.diff()).contains(
				"+  default-server inter 1s fall 4 rise 1 on-marked-down shutdown-sessions fastinter 150ms downinter 1s\n",
				"+  server db3 10.4.0.3:5432 check inter 1s port 8008\n");
		assertThat(review.effects(fix).toString()).contains("switchover: about");
	}

	@ParameterizedTest
	@ValueSource(strings = { " # old password hunter two", " # hunter two", "#hunter2" })
	void neverRepeatsAComment(String comment) {
		Review review = Reviews
			.of(SLOW.replace("sessions", "sessions" + comment) + "$ cat postgresql.conf\nfsync = off" + comment + "\n");
		assertThat(Reviews.output(review)).doesNotContain("hunter");
		assertThat(review.patch().fixes().get("haproxy-slow-checks").diff()).contains("+  default-server inter 1s");
	}

	@Test
	void fittedTimersKeepTheTtlAndStateTheirCost() {
		Review review = Reviews.of(Reviews.withShared("retry_timeout: 30") + HAPROXY);
		assertThat(review.patch().all().diff()).contains("+    retry_timeout: 10").doesNotContain("+    ttl");
		assertThat(review.drawbacks().toString()).contains("up to 10 s for a slow DCS", "ttl=70");
	}

	@ParameterizedTest
	@CsvSource({ "20, 10, 10", "30, 10, 30", "10, 15, 12", "30, 0, 15", "25, 20, 9" })
	void theTimersForASlowNetworkFitTogether(int ttl, int loopWait, int retryTimeout) {
		Review review = withTimers("ttl: " + ttl, "loop_wait: " + loopWait, "retry_timeout: " + retryTimeout);
		String[] instead = Pattern.compile("(ttl|loop_wait|retry_timeout)=(\\d+)")
			.matcher(review.drawbacks().toString())
			.results()
			.map((setting) -> setting.group(1) + ": " + setting.group(2))
			.toArray(String[]::new);
		assertThat(instead).hasSize(3).contains("retry_timeout: " + retryTimeout);
		assertThat(Reviews.found(withTimers(instead))).doesNotContain("timers-unsafe");
	}

	private static Review withTimers(String... timers) {
		return Reviews.of(PATRONI.replace("ttl: 30", String.join("\n    ", timers)));
	}

	@Test
	void aWorseForecastIsCalledWorse() {
		Review review = Reviews.of(Reviews.withShared("maximum_lag_on_failover: 0"));
		assertThat(review.drawbacks().toString()).contains("This gets worse with the fix. Data loss");
	}

	@Test
	void sharedSettingsGetACommand() {
		assertThat(Reviews.of(PATRONI).patch().text((file) -> true)).contains(
				"# patronictl edit-config -s postgresql.use_pg_rewind=true -s failsafe_mode=true\n",
				"+    failsafe_mode: true\n", "+      use_pg_rewind: true\n");
		Patch.Fix live = Reviews.of("{\"ttl\": 30}").patch().all();
		assertThat(live.diffs()).isEmpty();
		assertThat(live.outlook().quorumLoss().english()).startsWith("none");
	}

	static Stream<Arguments> offered() {
		String compose = PATRONI + "services:\n  etcd:\n    ";
		return Stream.of(
				Arguments.of("+  option httpchk GET /primary",
						Reviews.members(PATRONI) + HAPROXY.replace("httpchk GET /primary", "tcp-check")),
				Arguments.of("+  option httpchk GET /quorum",
						Reviews.withShared("synchronous_mode: quorum") + HAPROXY.replace("primary", "sync")),
				Arguments.of("+  - host replication repl 10.4.0.3/32 scram",
						Reviews.members(PATRONI.replace("0.0/24", "0.1/32")) + HAPROXY),
				Arguments.of("+fsync = on", "fsync = off\n"),
				Arguments.of("+trigger-key: \"/service/orders/leader\"",
						PATRONI + "trigger-key: \"/service/a/leader\"\ntrigger-value: db1\n"),
				Arguments.of("+    - ETCD_AUTO_COMPACTION_RETENTION=1h\n",
						compose + "environment:\n    - ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379\n"),
				Arguments.of("+      --auto-compaction-retention 1h\n",
						compose + "command: >\n      etcd\n      --listen-client-urls http://0.0.0.0:2379\n"),
				Arguments.of("+  --auto-compaction-retention=1h \\\n",
						PATRONI + "ExecStart=etcd \\\n  --listen-client-urls=http://0.0.0.0:2379 \\\n  --name a\n"));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("offered")
	void writesInTheStyleOfTheFile(String line, String paste) {
		assertThat(Reviews.of(paste).patch().all().diff()).contains(line);
	}

	static Stream<Arguments> withheld() {
		return Stream.of(
				Arguments.of("hba-open-to-all", "the clients are unknown", PATRONI + "  - host all all all md5\n"),
				Arguments.of("haproxy-role-blind", "the API is unknown",
						HAPROXY.replace("httpchk GET /primary", "tcp-check")),
				Arguments.of("haproxy-slow-checks", "the line has a secret",
						SLOW.replace("3:5432 check port 8008", "3:5432 check port 8008 inter 9s # Zq7wXk93")),
				Arguments.of("haproxy-role-blind", "the finding would stay",
						Reviews.members(PATRONI) + HAPROXY.replace("3:5432 check", "3:5432")),
				Arguments.of("timers-unsafe", "a new finding would appear",
						PATRONI.replace("ttl: 30", "ttl: 30\n    retry_timeout: 30")
								+ "watchdog:\n  safety_margin: 25\n"));
	}

	@ParameterizedTest(name = "{1}")
	@MethodSource("withheld")
	void staysAdvice(String check, String because, String paste) {
		Review review = Reviews.of(paste);
		assertThat(Reviews.found(review)).contains(check);
		assertThat(review.patch().fixes()).doesNotContainKey(check);
		assertThat(Reviews.output(review)).doesNotContain("Zq7wXk93");
	}

}
