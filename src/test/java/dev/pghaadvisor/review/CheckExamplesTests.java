package dev.pghaadvisor.review;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.review.check.CheckExample;
import dev.pghaadvisor.review.check.ConfigCheck;
import dev.pghaadvisor.review.check.ConfigChecks;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.paste.Upload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the two examples on each check's page, and the cases that only look wrong. */
class CheckExamplesTests {

	private static final String SERVERS = "server a 10.0.0.1:5432 check port 8008\nserver b 10.0.0.2:5432 check port 8008\n";

	private static final String VIP = "vrrp_instance v {\nvirtual_router_id 7\nvirtual_ipaddress {\n10.0.0.9\n}\ntrack_script {\ns\n}\n}\n";

	private static final String SCRIPT = "vrrp_script s {\nscript /etc/check.sh\n}\n" + VIP + "#!/bin/sh\n";

	static List<String> checks() {
		return ConfigChecks.ALL.stream().map(ConfigCheck::id).toList();
	}

	@ParameterizedTest
	@MethodSource("checks")
	void firesOnOneExampleAndPassesTheOther(String id) {
		ConfigCheck check = ConfigChecks.find(id).orElseThrow();
		CheckExample example = CheckExample.of(check);
		Verdict fired = verdict(id, example.fires(), example.versions());
		assertThat(fired.places()).isNotEmpty()
			.allSatisfy((place) -> assertThat(place.line()).isBetween(1, (int) example.fires().lines().count()));
		Reviews.failover(Map.of("paste", example.fires()));
		Verdict passed = verdict(id, example.passes(), example.versions());
		assertThat(passed.places()).isEmpty();
		assertThat(passed.missing()).isEmpty();
		assertThat(List.of(check.title(), check.consequence(), check.fix(), check.remedy().how()))
			.allMatch((text) -> !text.english().isBlank());
	}

	static Stream<Arguments> harmless() {
		String weighted = "vrrp_script s {\nscript \"killall -0 haproxy\"\nweight 2\n}\n" + VIP;
		return Stream.of(Arguments.of("haproxy-role-blind", "listen db\noption tcp-check\noption httpchk\n" + SERVERS),
				Arguments.of("haproxy-check-cannot-pass", "listen db\noption httpchk OPTIONS/master\n" + SERVERS),
				Arguments.of("haproxy-keeps-sessions", "listen replicas\noption pgsql-check\n" + SERVERS),
				Arguments.of("haproxy-role-blind",
						"backend web\nserver a 10.0.0.1:80 check\nserver b 10.0.0.2:80 check\n"),
				Arguments.of("haproxy-idle-timeout-short", "backend db\ntimeout client 5s\n" + SERVERS),
				Arguments.of("vip-weight-ineffective", weighted + weighted),
				Arguments.of("vrrp-peers-differ",
						weighted.replace("id 7", "id 7\nauthentication {\nauth_pass 12345678a\n}")
								+ weighted.replace("id 7", "id 7\nauthentication {\nauth_pass 12345678b\n}")),
				Arguments.of("failsafe-off", "bootstrap:\n  dcs:\n    ttl: 30\n"),
				Arguments.of("etcd-too-few-members",
						"ETCD_INITIAL_CLUSTER=a=http://a:2380,b=http://b:2380\nETCD_INITIAL_CLUSTER_STATE=existing\n"),
				Arguments.of("vip-check-ineffective",
						SCRIPT + "if curl -fs localhost:8008/primary; then\nexit 0\nelse\nexit 1\nfi\n"),
				Arguments.of("timers-unsafe", "ttl: 30\nloop_wait: 10\nretry_timeout: 10\n"),
				Arguments.of("failsafe-off", "ttl: 30\n...\nloop_wait: 10\n"),
				Arguments.of("setting-misplaced",
						"scope: a\ntags:\n  rack: 7\npostgresql:\n  wal_e:\n    command: x\n"),
				Arguments.of("setting-ignored-locally",
						"scope: a\npostgresql:\n  parameters:\n    max_connections: 100\n"),
				Arguments.of("member-unhealthy",
						"| Member | Role | State |\n| a | Leader | running |\n| b | | running |\n"),
				Arguments.of("hba-trust-remote",
						"ttl: 30\npostgresql:\n  pg_hba:\n  - host all all 0.0.0.0/0 md5\n  - host all all 10.0.0.0/8 trust\n"));
	}

	@ParameterizedTest
	@MethodSource("harmless")
	void raisesNoFalseAlarm(String id, String paste) {
		assertThat(verdict(id, paste, Map.of()).places()).isEmpty();
	}

	static Stream<Arguments> subtle() {
		return Stream.of(Arguments.of("vip-check-ineffective", SCRIPT + "curl -fs localhost:8008/primary\nexit 0\n"),
				Arguments.of("vip-check-ineffective", SCRIPT + "curl -fs localhost:8008/primary || true\n"),
				Arguments.of("vip-check-cannot-pass",
						"restapi:\n  listen: 10.0.0.1:8008\n" + SCRIPT + "curl -fs localhost:8008/primary\n"),
				Arguments.of("haproxy-role-blind",
						"listen db\noption httpchk\n" + SERVERS + "server c 10.0.0.3:5432\n"),
				Arguments.of("haproxy-check-cannot-pass",
						"listen db\noption httpchk\nhttp-check expect string primary\n" + SERVERS),
				Arguments.of("setting-misplaced",
						"scope: a\npostgresql:\n  authentication:\n    superuser:\n      pasword: x\n"),
				Arguments.of("sync-not-effective", "ttl: 30\nsynchronous_mode: quorum\n"));
	}

	@ParameterizedTest
	@MethodSource("subtle")
	void findsWhatOnlyLooksRight(String id, String paste) {
		assertThat(verdict(id, paste, Map.of("patroni", "3.3.0")).places()).hasSize(1);
	}

	@Test
	void aMissingFileIsNeverAPass() {
		Review review = Reviews.of("[pgbouncer]\nserver_login_retry = 1\n[databases]\n");
		assertThat(review.passed()).extracting((one) -> one.check().id())
			.containsExactlyInAnyOrder("pgbouncer-login-retry", "pgbouncer-fixed-host", "pgbouncer-no-password");
		assertThat(review.prediction().facts()).isNull();
		assertThat(review.outlook().leaderFailure()).hasToString("can’t forecast");
	}

	private static Verdict verdict(String id, String paste, Map<String, String> versions) {
		return Reviews.of(List.of(new Upload("paste", paste)), versions)
			.verdicts()
			.stream()
			.filter((one) -> one.check().id().equals(id))
			.findFirst()
			.orElseThrow();
	}

}
