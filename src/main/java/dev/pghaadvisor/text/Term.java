package dev.pghaadvisor.text;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A technical term, explained in one sentence.
 *
 * @param words the term's spellings
 * @param program whether the term is the name of a program, which a cluster might not run
 */
public record Term(Pattern words, boolean program, Message meaning) {

	private static final List<Term> ALL = List.of(of("simple design", false, "term.simple"),
			of("full design", false, "term.full"), of("Patroni", true, "term.patroni"), of("etcd", true, "term.etcd"),
			of("HAProxy", true, "term.haproxy"), of("Keepalived", true, "term.keepalived"),
			of("PgBouncer", true, "term.pgbouncer"), of("pgBackRest", true, "term.pgbackrest"),
			of("virtual IP|VIP", false, "term.vip"), of("failovers?", false, "term.failover"),
			of("switchovers?", false, "term.switchover"), of("a?synchronous", false, "term.synchronous"),
			of("WAL", false, "term.wal"), of("ttl", false, "term.ttl"), of("quorum(?! commit)", false, "term.quorum"),
			of("witness", false, "term.witness"), of("watchdog", false, "term.watchdog"), of("SLA", false, "term.sla"),
			of("TLS|CA", false, "term.tls"));

	/** The usual explanations of these terms describe replicas and votes. */
	private static final List<Term> FOR_ONE_SERVER = Stream.concat(
			Stream.of(of("Patroni", true, "term.patroni.one-server"), of("etcd", true, "term.etcd.one-server"),

					of("standby", false, "term.standby.one-server"), of("WAL", false, "term.wal.one-server")),
			ALL.stream().filter((term) -> !term.isIn("Patroni etcd failover synchronous WAL")))
		.toList();

	private static Term of(String words, boolean program, String key) {
		return new Term(Pattern.compile("\\b(" + words + ")\\b", Pattern.CASE_INSENSITIVE), program, Message.of(key));
	}

	/** The terms in a text, except programs that the cluster doesn't run. */
	public static List<Term> in(String text, String programs, boolean oneServer) {
		return (oneServer ? FOR_ONE_SERVER : ALL).stream()
			.filter((term) -> term.isIn(text) && (!term.program() || term.isIn(programs)))
			.toList();
	}

	private boolean isIn(String text) {
		return this.words.matcher(text).find();
	}

}
