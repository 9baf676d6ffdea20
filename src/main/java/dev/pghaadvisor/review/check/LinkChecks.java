package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.function.BiFunction;

import dev.pghaadvisor.review.config.CheckScript;
import dev.pghaadvisor.review.config.HaproxyFile;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.path.Link;

/** The checks that only report the links of {@link Wiring}. */
final class LinkChecks {

	private static final String PATRONI = ConfigCheck.PATRONI + "docs/yaml_configuration.rst";

	private static final String HAPROXY = "https://docs.haproxy.org/3.0/configuration.html#4.2-server";

	private static final String KEEPALIVED = "https://www.keepalived.org/manpage.html";

	static final List<ConfigCheck> ALL = List.of(
			check("connect-address-unreachable", Remedy.LOCAL, PATRONI, Need.PATRONI,
					"listen: 0.0.0.0:<port>\nconnect_address: <this host's address>:<the same port>"),
			check("haproxy-server-unreachable", Remedy.HAPROXY, HAPROXY, Need.HAPROXY,
					"server <member> <its address>:<the port of its PostgreSQL or PgBouncer> check port <its API port>"),
			check("haproxy-member-missing", Remedy.HAPROXY, ConfigCheck.PATRONI + "haproxy.cfg", Need.HAPROXY,
					"server <member> <its address>:<its port> check port <its API port>"),
			check("pgbouncer-target-unreachable", Remedy.PGBOUNCER,
					"https://www.pgbouncer.org/config.html#section-databases", Need.PGBOUNCER,
					"<database> = host=<an address that listens> port=<its port>"),
			check("vip-check-cannot-pass", Remedy.KEEPALIVED, KEEPALIVED, Need.SCRIPT, ""),
			check("hba-clients-rejected", Remedy.ACCESS_RULES, PostgresChecks.MANUAL + "auth-pg-hba-conf.html",
					Need.HBA, MissingRules::application),
			check("patroni-login-fails", Remedy.ACCESS_RULES, ConfigCheck.PATRONI + "patroni/postgresql/config.py",
					Need.HBA, MissingRules::patroni),
			check("postgresql-tls-off", Remedy.IN_PLACE, PostgresChecks.MANUAL + "ssl-tcp.html", Need.HBA,
					(setup, link) -> link.caller().text().contains("=")
							? "ssl = on\nssl_cert_file = '<certificate>'\nssl_key_file = '<key>'"
							: Level.PARAMETERS
								.write("ssl: \"on\"\n    ssl_cert_file: <certificate>\n    ssl_key_file: <key>")),
			check("replication-login-fails", Remedy.LOCAL, PATRONI, Need.ALL_PATRONI, ""),
			check("address-conflict", Remedy.RESTART, PATRONI, Need.PATRONI, ""),
			check("dcs-unreachable", Remedy.LOCAL, PATRONI, Need.PATRONI, ""),
			check("dcs-no-majority", Remedy.COMMAND, ConfigCheck.PATRONI + "docs/dcs_failsafe_mode.rst",
					Need.DCS_SERVERS, ""),
			check("etcd-peer-unreachable", Remedy.ETCD, "https://etcd.io/docs/v3.6/op-guide/clustering/", Need.ETCD,
					""));

	private LinkChecks() {
	}

	/**
	 * @param need the input without which there is no link to follow
	 */
	private static ConfigCheck check(String id, Remedy remedy, String source, Need need, String corrected) {
		return check(id, remedy, source, need, (setup, link) -> link.why().equals("weight")
				? link.listener().shown().replaceFirst("weight\\s+0", "weight 1") : corrected);
	}

	private static ConfigCheck check(String id, Remedy remedy, String source, Need need,
			BiFunction<Setup, Link, String> correction) {
		return new ConfigCheck(id, Severity.OUTAGE, Impact.NO_WRITES, remedy, source, (setup, verdict) -> {
			verdict.follow((link) -> correction.apply(setup, link));
			if (verdict.wiring().of(id).isEmpty() && verdict.given(isSent(need, setup), need)) {
				verdict.skip();
			}
		});
	}

	private static boolean isSent(Need need, Setup setup) {
		return switch (need) {
			case HAPROXY -> !setup.writes().isEmpty() && setup.haproxy().stream().noneMatch(HaproxyFile::fragment);
			case PGBOUNCER -> !setup.pgbouncer().isEmpty();
			case SCRIPT -> !setup.vrrp().isEmpty()
					&& setup.vrrp().stream().noneMatch((one) -> one.tests(CheckScript.Tests.UNKNOWN));
			case ETCD, DCS_SERVERS -> setup.etcdMembers() > 0;
			default -> !setup.patroni().isEmpty();
		};
	}

}
