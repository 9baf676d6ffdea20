package dev.pghaadvisor.review.check;

import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.review.path.Wiring;

/** The checks that only report the links of {@link Wiring}. */
final class LinkChecks {

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.ofEntries(
			check("connect-address-unreachable", Need.PATRONI,
					"listen: 0.0.0.0:<port>\nconnect_address: <this host's address>:<the same port>"),
			check("haproxy-server-unreachable", Need.HAPROXY,
					"server <member> <its address>:<the port of its PostgreSQL or PgBouncer> check port <its API port>"),
			check("haproxy-member-missing", Need.HAPROXY,
					"server <member> <its address>:<its port> check port <its API port>"),
			check("pgbouncer-target-unreachable", Need.PGBOUNCER,
					"<database> = host=<an address that listens> port=<its port>"),
			check("hba-clients-rejected", Need.PATRONI, HbaCorrections::application),
			check("patroni-login-fails", Need.PATRONI, HbaCorrections::patroni),
			check("postgresql-tls-off", Need.PATRONI,
					(setup, link) -> link.caller().text().contains("=")
							? "ssl = on\nssl_cert_file = '<certificate>'\nssl_key_file = '<key>'"
							: Level.PARAMETERS
								.write("ssl: \"on\"\n    ssl_cert_file: <certificate>\n    ssl_key_file: <key>")),
			check("vip-check-cannot-pass", Need.SCRIPT, ""), check("replication-login-fails", Need.PATRONI, ""),
			check("address-conflict", Need.PATRONI, ""),
			check("dcs-unreachable", Need.PATRONI,
					(setup, link) -> link.caller().shown().contains(":2380")
							? link.caller().shown().replace(":2380", ":2379") : ""),
			check("dcs-no-majority", Need.DCS_SERVERS, ""), check("etcd-peer-unreachable", Need.ETCD, ""));

	private LinkChecks() {
	}

	/**
	 * @param need the input without which there is no link to follow
	 */
	private static Map.Entry<String, BiConsumer<Setup, Verdict>> check(String id, Need need, String corrected) {
		return check(id, need, (setup, link) -> link.why().equals("disabled")
				? link.caller().shown().replaceFirst(" (weight\\s+0|disabled)", "") : corrected);
	}

	private static Map.Entry<String, BiConsumer<Setup, Verdict>> check(String id, Need need,
			BiFunction<Setup, Link, String> correction) {
		return Map.entry(id, (setup, verdict) -> {
			verdict.follow((link) -> correction.apply(setup, link));
			if (verdict.wiring().of(id).isEmpty() && verdict.given((need == Need.ETCD || need == Need.DCS_SERVERS)
					? setup.etcdMembers() > 0 : need.given(setup) != need, need)) {
				verdict.skip();
			}
		});
	}

}
