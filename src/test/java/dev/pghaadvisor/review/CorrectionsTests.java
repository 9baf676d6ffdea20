package dev.pghaadvisor.review;

import java.util.List;

import dev.pghaadvisor.review.check.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A correction must not lock out the clients of a running cluster. */
class CorrectionsTests {

	private static final String RULES = "ttl: 30\npostgresql:\n  pg_hba:\n";

	private static final String OPEN = RULES
			+ "  - host replication repl 0.0.0.0/0 md5\n  - host all all 0.0.0.0/0 md5\n";

	@Test
	void admitsTheProxiesAndShowsEachRulesCorrection() {
		Review review = Reviews.of(OPEN + """
				listen writes
				  option httpchk GET /primary
				  server db1 10.4.0.1:5432 check port 8008
				[databases]
				* = host=10.4.0.9
				[pgbouncer]
				listen_port = 6432
				""");
		assertThat(List.of(review.markdown(), ReviewDocument.of(review).toString()))
			.allSatisfy((text) -> assertThat(text).contains("host replication repl <each member>/32 md5",
					"host all all <each HAProxy host>/32 md5", "host all all <each PgBouncer host>/32 md5",
					"host all all 127.0.0.1/32 md5", "MD5 hash"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					hba-open-to-all | - hostssl shop +web ::/0 cert map=x | hostssl shop +web <each member>/128 cert <the same options>
					hba-open-to-all | - host all all 0.0.0.0 0.0.0.0 ldap ldapbindpasswd=SEKRET | 127.0.0.1/32 ldap <the same options>
					hba-open-to-all | - host replication,shop all all md5 | host replication,shop all <each proxy host, if any>/32 md5
					hba-open-to-all | [host replication r all md5, host shop web all md5] | host shop web <each member>/32 md5
					hba-trust-remote | - host trusts trust 10.0.0.0/8 trust | host trusts trust 10.0.0.0/8 scram-sha-256
					hba-replication-missing | - host all all 10.0.0.0/8 md5 | <each member>/32 md5
					""")
	void keepsTheRestOfTheRule(String check, String rule, String expected) {
		Review review = Reviews.of("loop_wait: 10\nretry_timeout: 10\n" + (rule.startsWith("[") ? RULES.strip() : RULES)
				+ "  " + rule + "\n");
		assertThat(review.findings()).filteredOn((one) -> one.check().id().equals(check))
			.flatExtracting(Verdict::places)
			.extracting(Verdict.Place::corrected)
			.singleElement()
			.asString()
			.contains(expected)
			.doesNotContain("SEKRET");
	}

}
