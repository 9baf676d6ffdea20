package dev.pghaadvisor.web.hosts;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Typed;

/** The table of words that say what a pasted host is for. */
enum Word {

	// A program decides a role.
	POSTGRESQL("postgresql postgres postgre pgsql psql patroni spilo timescale timescaledb postgis citus"),
	ETCD("etcd dcs"), HAPROXY("haproxy haproxies"), PGBACKREST("pgbackrest backrest"),

	// So does a job, unless it could describe another word, as in "database proxy".
	DATABASE("db database datenbank datenbanken pg sql"), PROXY("proxy proxies lb balancer loadbalancer"),
	WITNESS("witness witnesses arbiter quorum tiebreaker"),

	// These only qualify a program or a job, if there is one.
	BACKUP("backup repo repository barman sicherung"), REPLICA("replica replikat leader follower quorumstandby"),
	RANK("primary primaries secondary secondaries master slave standby"),

	// These programs run beside another one.
	KEEPALIVED("keepalived vrrp ha"), COMPANION("pgbouncer pgpool pooler consul"),

	VIP("vip virtualip virtuelleip floatingip clusterip serviceip"),
	OTHER_SYSTEM("maria mariadb mysql xtradb pxc galera mongo mongodb redis valkey kube kubernetes k8s k3s kafka "
			+ "zookeeper elastic elasticsearch opensearch rabbit rabbitmq oracle mssql sqlserver clickhouse cassandra "
			+ "influx influxdb ceph minio pgadmin proxysql maxscale nginx ldap jenkins puppet salt swarm nomad vault "
			+ "weblb webproxy gateway gw netmask subnet broadcast"),
	OTHER_JOB("app application web www api frontend backend grafana prometheus exporter monitor monitoring zabbix "
			+ "nagios bastion jump jumpbox dns ntp mail smtp git gitlab nfs vpn router firewall"),
	NEGATION("no not non without ohne kein keine"), STAGE("prod production staging stage test dev qa uat"),
	FILLER("node host server vm machine instance member knoten cluster all and und with mit only ip address private "
			+ "public sync async synchronous asynchronous hot read active passive running streaming true false "
			+ "nofailover noloadbalance nosync clonefrom"),
	UNKNOWN("");

	private static final Pattern PART = Pattern.compile("k[38]s|\\p{L}+");

	private static final Map<String, Word> TABLE = Stream.of(values())
		.flatMap((word) -> Typed.list(word.spellings).stream().map((spelling) -> Map.entry(spelling, word)))
		.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

	private final String spellings;

	Word(String spellings) {
		this.spellings = spellings;
	}

	/** Finds the words in any case, with or without gaps, and ignores numbers. */
	static Set<Word> in(String text) {
		Set<Word> words = EnumSet.noneOf(Word.class);
		for (String item : text.toLowerCase(Locale.ROOT).split("[^\\p{L}0-9 _.-]+")) {
			List<String> parts = PART.matcher(item).results().map(MatchResult::group).toList();
			int next = 0;
			while (next < parts.size()) {
				// The longest spelling has three parts: "pg back rest".
				next += take(parts.subList(next, Math.min(parts.size(), next + 3)), words);
			}
		}
		words.remove(FILLER);
		return words;
	}

	/** Adds the word that the parts start with, and returns how many of them it has. */
	private static int take(List<String> parts, Set<Word> words) {
		for (int count = parts.size(); count > 0; count--) {
			Word word = spelled(String.join("", parts.subList(0, count)));
			if (word != UNKNOWN) {
				words.add(word);
				return count;
			}
		}
		words.addAll(compound(parts.get(0)));
		return 1;
	}

	/** Reads "dbserver" as two words. A single letter only counts hosts. */
	private static List<Word> compound(String part) {
		return IntStream.range(2, Math.min(part.length(), 16))
			.mapToObj((cut) -> List.of(spelled(part.substring(0, cut)), spelled(part.substring(cut))))
			.filter((pair) -> !pair.contains(UNKNOWN))
			.findFirst()
			.orElse(List.of((part.length() == 1) ? FILLER : UNKNOWN));
	}

	private static Word spelled(String text) {
		String singular = text.endsWith("s") ? text.substring(0, text.length() - 1) : text;
		return TABLE.getOrDefault(text, TABLE.getOrDefault(singular, UNKNOWN));
	}

}
