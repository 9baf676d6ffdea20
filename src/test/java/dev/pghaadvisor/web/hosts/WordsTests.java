package dev.pghaadvisor.web.hosts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.shape.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A pasted row gets the role that its author meant, or a mark, and never another role.
 */
class WordsTests {

	private static final String THREE = "db1 10.4.0.11\ndb2 10.4.0.12\ndb3 10.4.0.13\n";

	/** What people write for the roles that they mean. The first word must be there. */
	private static final List<List<String>> MEANT = List.of(
			List.of("postgresql", "PostgreSQL|Postgres|Patroni|Postgre SQL|TimescaleDB|database|DB|pgsql",
					"primary|replica|standby|leader|secondary|backup", "PgBouncer|Keepalived|pgBackRest|server"),
			List.of("postgresql+etcd", "PostgreSQL|Patroni|database", "etcd|DCS", "primary|replica", "PgBouncer|node"),
			List.of("postgresql+etcd+haproxy", "PostgreSQL|Postgres", "etcd", "HAProxy|HA-Proxy", "Keepalived|standby"),
			List.of("haproxy", "HAProxy|HA Proxy|ha_proxy|load balancer|LB|proxy",
					"primary|secondary|backup|standby|master", "Keepalived|PgBouncer|server"),
			List.of("etcd", "etcd|DCS|witness|arbiter|tie-breaker", "leader|secondary|backup|member", "node|only"),
			List.of("pgbackrest", "pgBackRest|pg_backrest|PG Back Rest|backrest", "backup|repo|primary|secondary",
					"host|server"),
			List.of("etcd+pgbackrest", "etcd|witness", "pgBackRest|pg-backrest", "repo|host"));

	/** A header and a row. */
	private static final List<Map.Entry<String, String>> FORMATS = List.of(Map.entry("", "%s %s %s"),
			Map.entry("", "- %s: %s (%s)"), Map.entry("Name,IP,Role\n", "%s,%s,\"%s\""),
			Map.entry("Host;Address;Function\n", "%s;%s;%s"), Map.entry("Name\tIP\tRoles\n", "%s\t%s\t%s"),
			Map.entry("| Host | IP | Role |\n|--|--|--|\n", "| %s | %s | %s |"),
			Map.entry("", "- name: %s\n  address: %s\n  role: '%s'"));

	@Test
	void wordsInAnyCaseOrderAndPunctuationGiveTheirRoleOrAMark() {
		Random random = new Random(160);
		int marked = 0;
		for (int round = 0; round < 2000; round++) {
			List<String> meant = one(MEANT, random);
			boolean unknown = random.nextInt(10) == 0;
			Map.Entry<String, String> format = one(FORMATS, random);
			String text = format.getKey() + format.getValue().formatted("vm1", "10.4.0.1", "PostgreSQL") + "\n"
					+ format.getValue().formatted("vm2", "10.4.0.2", phrase(meant, unknown, random));
			String got = roles(text, "vm2");
			assertThat(got).as(text).isIn(unknown ? List.of("?") : List.of(meant.get(0), "?"));
			marked += (!unknown && got.equals("?")) ? 1 : 0;
		}
		assertThat(marked).as("rows with known words that need the user").isLessThan(400);
	}

	private static String phrase(List<String> meant, boolean unknown, Random random) {
		List<String> words = new ArrayList<>(
				unknown ? List.of(one(List.of("Icinga", "former", "no"), random)) : List.of());
		int needed = meant.get(0).split("[+]").length;
		for (int slot = 1; slot < meant.size(); slot++) {
			if (slot <= needed || random.nextBoolean()) {
				String word = one(List.of(meant.get(slot).split("[|]")), random);
				words.add(one(List.of(word, word.toUpperCase(Locale.ROOT), word.toLowerCase(Locale.ROOT)), random));
			}
		}
		Collections.shuffle(words, random);
		return words.stream()
			.reduce((left,
					right) -> one(List.of("%s %s", "%s, %s", "%s+%s", "%s / %s", "%s (%s)", "%s - %s", "%s & %s",
							"%s and %s"), random)
						.formatted(left, right))
			.orElseThrow();
	}

	private static <T> T one(List<T> choices, Random random) {
		return choices.get(random.nextInt(choices.size()));
	}

	/** Returns ? for a mark, and - for a host that was skipped. */
	private static String roles(String text, String name) {
		return PastedHosts.read(text)
			.hosts()
			.stream()
			.filter((host) -> host.title().equals(name))
			.map((host) -> host.isUnclear() ? "?"
					: host.roles().stream().sorted().map(Role::id).collect(Collectors.joining("+")))
			.findFirst()
			.orElse("-");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '>', textBlock = """
			x 10.4.0.21 pgBackRest > x > pgbackrest
			backup server: shop-bak 10.4.0.21 > shop-bak > pgbackrest
			Load balancer 2: edge 10.4.0.21 > edge > haproxy
			witness x 10.4.0.21 > x > etcd
			PostgreSQL backup: x 10.4.0.21 > x > ?
			x 10.4.0.21 HAProxy (backup) > x > haproxy
			x 10.4.0.21 PostgreSQL PgBouncer etcd > x > postgresql+etcd
			x 10.4.0.21 PostgreSQL Patroni etcd HAProxy PgBouncer Keepalived > x > postgresql+etcd+haproxy
			postgres4 10.4.0.21 postgres etcd > postgres4 > postgresql+etcd
			lb1 10.4.0.21 HAProxy primary > lb1 > haproxy
			lb2 10.4.0.22 secondary > lb2 > haproxy
			lb2 10.4.0.22 backup > lb2 > haproxy
			x 10.4.0.21 backup > x > pgbackrest
			pg-backup1 10.4.0.21 > pg-backup1 > pgbackrest
			x 10.4.0.21 MySQL primary > x > -
			x 10.4.0.21 Quorum Standby > x > postgresql
			db4 10.4.0.21 backup > db4 > ?
			x 10.4.0.21 PostgreSQL backup > x > ?
			x 10.4.0.21 Keepalived master > x > ?
			x 10.4.0.21 PgBouncer > x > ?
			x 10.4.0.21 PostgreSQL, no etcd > x > ?
			x 10.4.0.21 HAProxy VIP > x > ?
			x 10.4.0.21 Icinga > x > ?
			PostgreSQL cluster:\\nlb1 10.4.0.21 > lb1 > ?
			PostgreSQL cluster:\\nx 10.4.0.21 HAProxy > x > ?
			[pgBackRest]\\nx ip=10.4.0.21 > x > pgbackrest
			[haproxy_backup]\\nx ip=10.4.0.21 > x > haproxy
			[icinga]\\nx ip=10.4.0.21 > x > ?
			~~db4 10.4.0.14~~ > db4 > -
			'<del>db4</del> 10.4.0.14' > db4 > -
			""")
	void readsWhatIsCertain(String lines, String name, String roles) {
		String text = lines.startsWith("[") ? THREE.replace(" ", " ip=") : THREE;
		assertThat(roles(text + lines.replace("\\n", "\n"), name)).isEqualTo(roles);
		assertThat(PastedHosts.read(text + lines.replace("\\n", "\n")).hosts()).hasSize(roles.equals("-") ? 3 : 4);
	}

	@ParameterizedTest
	@ValueSource(strings = { "Virtual IP,10.4.0.10", "VIP,10.4.0.10", "floating-ip,10.4.0.10",
			"x,10.4.0.10,Virtual IP address", "x,10.4.0.10,Keepalived VIP", "haproxy-vip,10.4.0.10" })
	void theVirtualIpIsNoHost(String row) {
		for (String text : List.of("Name,IP,Role\n" + THREE.replace(' ', ',') + row, THREE + row.replace(',', ' '))) {
			PastedHosts pasted = PastedHosts.read(text);
			assertThat(pasted.hosts()).as(text).map(PastedHost::title).containsExactly("db1", "db2", "db3");
			assertThat(pasted.vip()).isEqualTo("10.4.0.10");
		}
	}

}
