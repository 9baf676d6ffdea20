package dev.pghaadvisor.review;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Breaks one link at a time in sound clusters, on seeded ports and addresses. */
class BrokenLinkTests {

	/**
	 * Each break changes one line of one host, unless the cluster has a spare for that.
	 */
	private static final List<Break> BREAKS = """
			one | haproxy.cfg | (server \\S+ \\S+):\\d+ | $1:5439
			one | haproxy.cfg | (server \\S+ 192.0.2).11 | $1.77
			one | haproxy.cfg | (server \\S+ 192.0.2).11 | $1.12
			one | haproxy.cfg | ^ *server .*\\n |
			one | haproxy.cfg | check port 8008 | check port 8009
			one | haproxy.cfg | ' check port 8008' | ' check'
			one | haproxy.cfg | ' check port 8008' | ' port 8008'
			one | haproxy.cfg | ^( *server .*) | $1 disabled
			one | haproxy.cfg | ^( *server .*) | $1 send-proxy
			one | haproxy.cfg | (server .*8008)$ | $1 check-ssl verify none
			one | haproxy.cfg | ' check-ssl' |
			one | haproxy.cfg | /primary | /primry
			one | haproxy.cfg | /primary | /health
			one | haproxy.cfg | expect status 200 | expect status 503
			one | haproxy.cfg | bind [*]:7000 | bind *:7001
			one | haproxy.cfg | bind [*]:(7000|5001) | bind *:5000
			vip | haproxy.cfg | bind [*]:5000 | bind 127.0.0.1:5000
			one | config.yml | (listen: .*):5432 | $1:5439
			one | config.yml | listen: .*:5432 | listen: 0.0.0.1:5432
			one | config.yml | listen: .*:5432 | listen: 127.0.0.1:5432
			one | config.yml | listen: .*:5432 | listen: 192.0.2.77:5432
			one | config.yml | (listen: .*):8008 | $1:8009
			one | config.yml | listen: .*:8008 | listen: 127.0.0.1:8008
			one | config.yml | (connect_address: .*):5432 | $1:6432
			one | config.yml | (connect_address: .*):8008 | $1:8009
			one | config.yml | connect_address: .*:5432 | connect_address: 127.0.0.1:5432
			one | config.yml | connect_address: .*:5432 | connect_address: 192.0.2.77:5432
			one | config.yml | connect_address: 192.0.2.11:5432 | connect_address: 192.0.2.12:5432
			one | config.yml | '^  pg_hba:' | '  pg_hba:\\n  - host all all 0.0.0.0/0 reject'
			one | config.yml | '^  pg_hba:' | '  pg_hba:\\n  - host replication all 192.0.2.0/24 reject'
			each | config.yml | replication replicator 192.0.2.\\S+ | replication replicator 198.18.0.0/24
			one | config.yml | username: replicator | username: repl
			one | config.yml | password: Zq7wXk93 | password: Other4711
			one | config.yml | - host replication | - hostssl replication
			one | config.yml | ssl: "on" | ssl: "off"
			one | config.yml | sslmode: verify-full | sslmode: disable
			one | config.yml | '^  protocol: https' | '  protocol: http'
			one | config.yml | '^etcd3:\\n(  hosts: )' | 'etcd3:\\n  protocol: https\\n$1'
			one | config.yml | '^  cert: .*\\n' |
			each | config.yml | :2379 | :2479
			all | config.yml | ,192.0.2.13:2181 |
			all | default/etcd | (LISTEN_CLIENT_URLS=[^,\\n]*):2379 | $1:2479
			all | default/etcd | LISTEN_CLIENT_URLS=(https?).* | LISTEN_CLIENT_URLS=$1://127.0.0.1:2379
			all | default/etcd | (LISTEN_PEER_URLS=.*):2380 | $1:2480
			one | default/etcd | (LISTEN_PEER_URLS=.*)192.0.2.1\\d | $1127.0.0.1
			one | default/etcd | (LISTEN_PEER_URLS=http)(://192.0.2.1\\d) | $1s$2
			one | pgbouncer.ini | listen_port = 6432 | listen_port = 6439
			one | pgbouncer.ini | listen_addr = .* | listen_addr = 127.0.0.1
			one | pgbouncer.ini | port=5432 | port=5439
			one | db2/etc/pgbouncer/pgbouncer.ini | host=127.0.0.1 | host=192.0.2.11
			all | keepalived.conf | 192.0.2.100/24 | 192.0.2.11/24
			one | keepalived.conf | (virtual_router_id) \\d+ | $1 9
			one | keepalived.conf | :8008/primary | :8009/primary
			one | keepalived.conf | :8008/primary | :8008/health
			one | keepalived.conf | http(://\\S+:8008) | https$1
			one | db3/etc/keepalived/keepalived.conf | 127.0.0.1:8008 | 192.0.2.100:8008
			one | db3/etc/keepalived/keepalived.conf | weight -250 | weight -10
			one | simple:check.sh | :8008/primary | :8009/primary
			one | vip-manager.yml | orders | order
			""".lines().map(Break::of).toList();

	/**
	 * Here, applications use PgBouncer's socket to PostgreSQL, and no file names their
	 * port.
	 */
	private static final Pattern NO_LINK = Pattern.compile("(?s)WIKI.*(listen_port|all all 0.0.0.0/0 reject).*");

	private static final Set<Persona> OURS = EnumSet.of(Persona.MONITORING, Persona.SHOP, Persona.BRANCH_OFFICE,
			Persona.WIKI, Persona.MARKETPLACE, Persona.OFFICE);

	/**
	 * @param scope one match in one file, each match in one file, or one in all files
	 */
	private record Break(String scope, String file, Pattern line, String instead) {

		static Break of(String row) {
			List<String> cells = Stream.of((row + " ").split(" [|] ", -1))
				.map((cell) -> cell.strip().replaceAll("^'|'$", ""))
				.toList();
			return new Break(cells.get(0), cells.get(1), Pattern.compile("(?m)" + cells.get(2)),
					cells.get(3).replace("\\n", "\n"));
		}

		/** The broken files, or the same ones if the cluster has no such link. */
		Map<String, String> in(Map<String, String> sound, Random random) {
			boolean proxied = sound.keySet().stream().anyMatch((path) -> path.endsWith("haproxy.cfg"));
			boolean vip = sound.keySet().stream().anyMatch((path) -> path.endsWith("keepalived.conf"));
			List<String> paths = sound.keySet()
				.stream()
				.filter((path) -> path.endsWith(proxied ? this.file : this.file.replace("simple:", ""))
						&& this.line.matcher(sound.get(path)).find())
				.filter((path) -> vip || !(this.scope.equals("vip") || this.instead.equals("bind *:7001")))
				.toList();
			Map<String, String> files = new TreeMap<>(sound);
			for (String path : (this.scope.equals("all") || paths.isEmpty()) ? paths
					: List.of(paths.get(random.nextInt(paths.size())))) {
				var matcher = this.line.matcher(sound.get(path));
				files.put(path, this.scope.equals("each") ? matcher.replaceAll(this.instead)
						: matcher.replaceFirst(this.instead));
			}
			return files;
		}

	}

	@Test
	@Exhaustive
	void noBreakGetsAYesAndNoRenumberingLosesIt() {
		Random random = new Random(80);
		Map<String, Map<String, String>> clusters = new TreeMap<>();
		Stream.of(Tutorial.values()).forEach((one) -> clusters.put(one.name(), one.files()));
		OURS.forEach((one) -> clusters.put(one.name(), bundle(one)));
		List<String> wrong = new ArrayList<>();
		Set<Break> tried = new HashSet<>();
		Map<Reply, Integer> replies = new TreeMap<>();
		clusters.forEach((name, sound) -> {
			for (int round = 0; round < 4; round++) {
				QuestionVerdict answer = Reviews.failover((round == 0) ? sound : renumbered(sound, random));
				if (answer.reply() != Reply.YES) {
					wrong.add(name + ": " + answer);
				}
			}
			for (Break one : BREAKS) {
				Map<String, String> broken = one.in(sound, random);
				if (!broken.equals(sound) && !NO_LINK.matcher(name + one).matches()) {
					tried.add(one);
					QuestionVerdict answer = Reviews
						.failover(random.nextBoolean() ? broken : renumbered(broken, random));
					replies.merge(answer.reply(), 1, Integer::sum);
					if (answer.reply() == Reply.YES || (answer.reply() == Reply.NO && answer.lines().isEmpty())) {
						wrong.add(name + ": " + one + ": " + answer.reply());
					}
				}
			}
		});
		System.out.println(BREAKS.size() + " breaks in " + clusters.size() + " clusters: " + replies);
		assertThat(wrong).isEmpty();
		assertThat(tried).containsAll(BREAKS);
	}

	static Map<String, String> bundle(Persona persona) {
		return persona.bundle()
			.files()
			.values()
			.stream()
			.filter((file) -> file.path()
				.matches(
						"hosts/.*/etc/(patroni/config.yml|default/etcd|haproxy/haproxy.cfg|keepalived/.*|pgbouncer/.*ini)"))
			.collect(Collectors.toMap(BundleFile::path, (file) -> file.text().replaceAll("(?m)^ *[#;](?!!).*\n", ""),
					(one, other) -> one, TreeMap::new));
	}

	/** Gives every program another port and every host another address, in all files. */
	private static Map<String, String> renumbered(Map<String, String> files, Random random) {
		Map<String, String> changes = new TreeMap<>();
		changes.put("192[.]0[.]2[.]", "10.%d.%d.".formatted(random.nextInt(256), random.nextInt(256)));
		int port = 10_000 + random.nextInt(20_000);
		for (String usual : List.of("5432", "6432", "8008", "2379", "2380", "2181", "5000", "7000")) {
			port += 1 + random.nextInt(999);
			changes.put(usual + "\\b(?<=(?::|port |port=|port = )" + usual + ")", String.valueOf(port));
		}
		Map<String, String> other = new TreeMap<>(files);
		changes.forEach((from, to) -> other.replaceAll((path, text) -> text.replaceAll(from, to)));
		return other;
	}

}
