package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.cluster.patroni.SizeConcerns;
import dev.pghaadvisor.component.entry.Pools;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.OwnSetting;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Worded;
import dev.pghaadvisor.yaml.YamlReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The user's own settings, pg_hba lines and logical slots. */
class OwnSettingsTests {

	private static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.bundled());

	private static Recommendation with(String field, Object value) {
		return ADVISOR.consult(Map.of("pooler", "session", "backups", "host", "rpo", "seconds"),
				Map.of("size", "full-3", field, value));
	}

	private static JsonNode config(Recommendation recommendation) {
		return new YamlReader().read("config.yml",
				Components.bundle(recommendation.plan(), Map.of()).file("hosts/pg1/etc/patroni/config.yml").text());
	}

	@ParameterizedTest
	@ValueSource(strings = { "work_mem = 32MB", "\ufeff# tuned\r\n\r\nWork_Mem\t= '32 MB'\t# per sort\r\n",
			"work_mem: \"32MB\"", "ALTER SYSTEM SET work_mem TO '32MB';", "work_mem 32MB" })
	void readsSettingsAsPeopleWriteThem(String text) {
		assertThat(with("postgresqlSettings", text).plan().inventory().ownSettings())
			.containsExactly(new OwnSetting("work_mem", "32MB"));
	}

	@Test
	void limitsAndWarningsFollowTheSettings() {
		Recommendation own = with("postgresqlSettings",
				Map.of("max_connections", 300, "work_mem", "1GB", "fsync", false));

		assertThat(Components.bundle(own.plan(), Map.of()).file("hosts/pg1/etc/haproxy/haproxy.cfg").text())
			.contains("maxconn 290");
		assertThat(new Pools(own.plan()).size()).isEqualTo(277);
		assertThat(SizeConcerns.memory(own.plan())).isPresent();
		assertThat(own.warnings()).extracting(Finding::rule).contains("own-settings-risk-commits");
		assertThat(with("postgresqlSettings", "max_connections = 50").plan().postgres().megabytes("work_mem"))
			.isGreaterThan(with("postgresqlSettings", "").plan().postgres().megabytes("work_mem"));
	}

	@Test
	void aChosenLockLimitGetsAWarningFromVersion19() {
		Map<String, Object> chosen = Map.of("postgresqlSettings", "max_locks_per_transaction = 256");
		assertThat(warnings("19", chosen)).contains("own-lock-limit-shrinks");
		assertThat(warnings("18", chosen)).doesNotContain("own-lock-limit-shrinks");
		assertThat(warnings("19", Map.of())).doesNotContain("own-lock-limit-shrinks");
	}

	private static List<String> warnings(String version, Map<String, Object> inventory) {
		return ADVISOR.consult(Map.of("postgresql", version), inventory)
			.warnings()
			.stream()
			.map(Finding::rule)
			.toList();
	}

	/** A key in etcd would outlive its line in the files. */
	@Test
	void onlySettingsThatEveryBundleHasGoToEtcd() {
		JsonNode config = config(with("postgresqlSettings", "lock_timeout = 7s\nmax_connections = 300"));

		assertThat(config.at("/postgresql/parameters/lock_timeout").asString()).isEqualTo("7s");
		assertThat(config.at("/bootstrap/dcs/postgresql/parameters").propertyNames())
			.containsAll(PostgresSettings.ONLY_IN_DCS)
			.doesNotContain("lock_timeout");
		assertThat(config(with("postgresqlSettings", "")).at("/bootstrap/dcs/postgresql/parameters").propertyNames())
			.containsAll(PostgresSettings.ONLY_IN_DCS);
	}

	@ParameterizedTest
	@ValueSource(strings = { "it's {{ 1 + 1 }} $(id) `id` #1 ", "a\\b\": [x]", "0123", "off", "", "<b>\u00e4" })
	void valuesStayTextThroughTheFilesAndTheForm(String value) {
		Recommendation own = with("postgresqlSettings", Map.of("log_line_prefix", value));
		Object saved = AnswersYaml
			.read(AnswersYaml.NAME, Components.bundle(own.plan(), Map.of()).file("answers.yaml").bytes())
			.request()
			.inventory()
			.fields()
			.get("postgresqlSettings");

		assertThat(config(own).at("/postgresql/parameters/log_line_prefix").asString()).isEqualTo(value);
		assertThat(saved).isEqualTo(Map.of("log_line_prefix", value));
		assertThat(with("postgresqlSettings", OwnSetting.line("log_line_prefix", value)).plan()
			.postgres()
			.value("log_line_prefix")).isEqualTo(value);
	}

	@Test
	void ownLinesComeLastAndOpenTheFirewall() {
		Recommendation own = with("pgHba",
				"# backups\nhost\treplication  barman 10.7.0.0  255.255.255.0 scram-sha-256 # nightly");

		assertThat(config(own).at("/postgresql/pg_hba").valueStream().map(JsonNode::asString))
			.endsWith("host replication barman 10.7.0.0/24 scram-sha-256");
		assertThat(own.plan().inbound(own.plan().host("pg2")))
			.anyMatch((rule) -> rule.port() == 5432 && rule.sources().contains("10.7.0.0/24"));
	}

	@Test
	void aLogicalSlotRaisesTheWalLevel() {
		JsonNode shared = config(with("logicalSlots", List.of("feed app"))).at("/bootstrap/dcs");

		assertThat(shared.at("/slots/feed/plugin").asString()).isEqualTo("pgoutput");
		assertThat(shared.at("/postgresql/parameters/wal_level").asString()).isEqualTo("logical");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			postgresqlSettings | work_men = 4MB | closest match is work_mem
			postgresqlSettings | work_mem = 4mb | kB, MB
			postgresqlSettings | work_mem = 5min | 64kB to
			postgresqlSettings | io_method = sync | PostgreSQL 17 has no setting
			postgresqlSettings | jit = maybe | on or off
			postgresqlSettings | max_connections = 010 | whole number
			postgresqlSettings | listen_addresses = '*' | Patroni manages
			postgresqlSettings | archive_command = 'cp %p x' | depend on archive_command
			postgresqlSettings | wal_level = minimal | too low
			postgresqlSettings | shared_buffers = 1TB | {unfit.memory.valid}
			postgresqlSettings | max_connections = 5 | {unfit.connections.valid}
			postgresqlSettings | max_wal_size = 64GB | {unfit.wal.valid}
			postgresqlSettings | search_path = 'a | quotes
			pgHba | host all all 0.0.0.0/0 scram-sha-256 | whole internet
			pgHba | host all all 10.0.0.0/8 trust | without a password
			pgHba | host app app 10.0.0.7/32 reject | generated lines come first
			pgHba | host all 10.0.0.0/8 md5 | isn't a line
			pgHba | hostssl all all 10.0.0.0/8 cert | ssl_ca_file
			pgHba | host all all 10.0.0.0/8 ldap ldapserver=x ldapbindpasswd=hunter2 | contains a password
			logicalSlots | feed ap | no database
			logicalSlots | pg2 app | already uses
			""")
	void refusesWhatWouldFailOnTheHosts(String field, String text, @Worded String says) {
		assertThatThrownBy(() -> with(field, text)).isInstanceOfSatisfying(InvalidInventoryException.class,
				(ex) -> assertThat(ex.errors().toString()).contains(field, says).doesNotContain("hunter2"));
	}

}
