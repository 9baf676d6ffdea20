package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.HaproxyFile;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PgBouncerFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.edit.Change;
import dev.pghaadvisor.review.edit.Edit;
import dev.pghaadvisor.review.paste.Line;

/** Checks the pooler, and the limits between clients and PostgreSQL. */
final class PgBouncerChecks {

	/** PostgreSQL's default superuser_reserved_connections. */
	private static final int SUPERUSERS = 3;

	/** Sessions to leave for Patroni and administrators. */
	private static final int RESERVED = 10;

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("pgbouncer-fixed-host",
			PgBouncerChecks::fixedHost, "connection-limits-mismatch", PgBouncerChecks::limits, "pgbouncer-no-password",
			PgBouncerChecks::noPassword, "pgbouncer-login-retry", PgBouncerChecks::loginRetry);

	private PgBouncerChecks() {
	}

	private static void fixedHost(Setup setup, Verdict verdict) {
		Set<String> members = setup.memberHosts();
		verdict.follow("<database> = host=127.0.0.1");
		boolean callbacks = setup.patroni().stream().anyMatch((file) -> setup.postgresql(file, "callbacks").isSet());
		for (PgBouncerFile file : verdict.given(setup.pgbouncer(), Need.PGBOUNCER)) {
			verdict.given(!file.fragment(), Need.PGBOUNCER);
			List<Address> listen = file.settings().at("listen_addr").addresses();
			boolean elsewhere = listen.stream().anyMatch((address) -> address.isIp() && !address.isLoopback())
					&& listen.stream().noneMatch((address) -> members.contains(address.host()));
			file.databases().forEach((name, database) -> {
				Entry host = database.at("host");
				List<Address> hosts = host.addresses();
				if (PgBouncerFile.isForReads(name) || host.text().startsWith("/")
						|| hosts.stream().allMatch(Address::isLoopback) || !verdict
							.given(!members.isEmpty() && hosts.stream().allMatch(Address::isKnown), Need.ADDRESSES)) {
					return;
				}
				long named = hosts.stream().filter((address) -> members.contains(address.host())).count();
				if (named > 0 && (hosts.size() > 1 || (!callbacks && verdict.given(elsewhere, Need.POOLER_HOST)))) {
					verdict.found(host.line(), "<database> = host=<virtual IP or HAProxy> port=<its write port>");
				}
			});
		}
	}

	private static void limits(Setup setup, Verdict verdict) {
		verdict.given(!setup.writes().isEmpty() || !setup.pgbouncer().isEmpty(), Need.HAPROXY);
		if (!verdict.given(setup.shared().knows("postgresql/parameters/max_connections"), Need.SHOW_CONFIG)) {
			return;
		}
		long most = setup.shared().maxConnections();
		for (HaproxyFile file : setup.haproxy()) {
			file.writes()
				.stream()
				.filter((proxy) -> proxy.servers()
					.stream()
					.noneMatch((server) -> server.address().port().equals("6432")))
				.flatMap((proxy) -> Stream
					.of(Stream.of(file.global().get("maxconn")),
							proxy.frontends().stream().map((frontend) -> frontend.get("maxconn")),
							proxy.servers().stream().map((server) -> server.option("maxconn")))
					.flatMap((limits) -> limits))
				.filter((limit) -> limit.number(0) > 0 && limit.number(0) <= most / 2.0)
				.forEach((limit) -> verdict.because("cause.low-maxconn")
					.found(limit.line(), "maxconn " + (most - RESERVED)));
		}
		for (PgBouncerFile file : setup.pgbouncer()) {
			if (verdict.given(file.isWhole(), Need.PGBOUNCER) && file.connections() > most - SUPERUSERS) {
				verdict.because("cause.large-pools")
					.found(file.settings().at("default_pool_size").or(file.settings()).line(),
							"default_pool_size = " + Math.max(1, (most - RESERVED) / file.databases().size()));
			}
		}
	}

	private static void loginRetry(Setup setup, Verdict verdict) {
		for (PgBouncerFile file : verdict.given(setup.pgbouncer(), Need.PGBOUNCER)) {
			Entry retry = file.settings().at("server_login_retry");
			if (retry.isSet() ? new Directive(retry.line(), List.of(retry.text())).number(0) > 3
					: verdict.given(file.isWhole(), Need.PGBOUNCER)) {
				verdict.found(retry.or(file.settings()).line(), "server_login_retry = 1");
				Line header = file.settings().line();
				verdict.repair(() -> Change.of(retry.isSet() ? Edit.value(retry.line(), "server_login_retry", "1")
						: Edit.insert(Edit.Position.AFTER, header, header, "server_login_retry = 1")));
			}
		}
	}

	private static void noPassword(Setup setup, Verdict verdict) {
		for (PgBouncerFile file : verdict.given(setup.pgbouncer(), Need.PGBOUNCER)) {
			Entry type = file.settings().at("auth_type");
			verdict.given(file.isWhole(), Need.PGBOUNCER);
			verdict.given(!type.word().equals("hba"), Need.POOLER_RULES);
			if (Set.of("trust", "any").contains(type.word())
					&& !file.settings().at("listen_addr").addresses().stream().allMatch(Address::isLoopback)) {
				verdict.found(type.line(), "auth_type = scram-sha-256");
			}
		}
	}

}
