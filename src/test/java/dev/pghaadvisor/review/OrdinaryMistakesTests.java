package dev.pghaadvisor.review;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Mistakes in files as tutorials and published setups write them. */
class OrdinaryMistakesTests {

	private static final String MEMBER = """
			  db#:
			    image: patroni
			    volumes: [data#:/srv]
			    environment:
			      PATRONI_NAME: db#
			      PATRONI_POSTGRESQL_CONNECT_ADDRESS: db#:5432
			      PATRONI_RESTAPI_CONNECT_ADDRESS: db#:8008
			""";

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					NO | haproxy-role-blind | GET /replica | PROXY | haproxy | /primary | /replica
					NO | haproxy-role-blind | GET /replica | PROXY | haproxy | (?s)listen rw(.*)/primary | listen postgres$1/replica
					NO | haproxy-role-blind | server db2 | PROXY | haproxy | (db2 \\S+) .* | $1
					NO | haproxy-check-cannot-pass | string master | PROXY | haproxy | status 200 | string master
					NO | config-rejected | sever | PROXY | haproxy | server db2 | sever db2
					NO | config-rejected | virtual_ipaddress | VIP_ON_LEADER | db2.*keepalived | (/24\\s+)} | $1
					NO | config-rejected | virtual_ipaddress | VIP_ON_LEADER | db2.*keepalived | `(?m)(?<=/24\\n) +}|^ +` | ``
					NO | vip-check-reads-json | script | VIP_ON_LEADER | db2.*keepalived | /usr/bin/curl[^"]* | /bin/sh -c 'curl -s localhost:8008/patroni \\x7c jq .role \\x7c grep master'
					NO | no-failover-candidate | failover_priority | PROXY | config.yml | \\z | tags:~  failover_priority: 0~
					UNKNOWN | config-rejected | failover_priority | PROXY | config.yml | \\z | tags:~  nofailover: false~  failover_priority: 0~
					NO | member-version-differs | bin_dir | PROXY | config.yml | (?s)name: db(.).*/srv/pg | $0~  bin_dir: /usr/pgsql-1$1/bin
					NO | dcs-single-endpoint | hosts | ZOOKEEPER | config.yml | hosts: .* | hosts: 192.0.2.50:2181
					NO | dcs-single-endpoint | hosts | PROXY | config.yml | hosts: .* | hosts: 192.0.2.11:2379~  use_proxies: true
					""")
	void addsOneFindingAtTheLine(Reply reply, String check, String quoted, Tutorial cluster, String paths, String from,
			String to) {
		Review review = review(cluster.with(paths, from, to.replace('~', '\n').replace("\\x7c", "|")));
		List<String> usual = Reviews.found(review(cluster.files()));
		assertThat(Reviews.found(review)).filteredOn((id) -> !usual.contains(id)).containsExactly(check);
		assertThat(review.findings().get(0).places()).allMatch((place) -> place.text().contains(quoted));
		assertThat(failover(review).reply()).isEqualTo(reply);
	}

	@Test
	void aBadValueHidesNoOtherMistake() {
		Map<String, String> files = Tutorial.PROXY.with("haproxy", "/primary", "/replica\n    timeout server 1hour");
		assertThat(Reviews.found(review(files))).startsWith("config-rejected", "haproxy-role-blind");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "    environment: [ALLOW_NONE_AUTHENTICATION=yes]\n",
			"    environment: [ALLOW_NONE_AUTHENTICATION=yes, 'ETCD_ADVERTISE_CLIENT_URLS=http://etcd:2379']\n" })
	void oneEtcdContainerIsTooFew(String settings) {
		String compose = "services:\n  etcd:\n    image: bitnami/etcd:3.5\n" + settings + MEMBER.replace("#", "1")
				+ MEMBER.replace("#", "2");
		for (String client : List.of("host: etcd:2379", "host: etcd:2379\n  use_proxies: true")) {
			Review review = review(Map.of("compose.yml", compose, "patroni.yml", patroni(client)));
			assertThat(Reviews.found(review)).startsWith("etcd-too-few-members");
			assertThat(failover(review).reply()).isEqualTo(Reply.NO);
		}
	}

	@Test
	void twoHostsWithOneEtcdMemberEachDoNotFailOver() {
		String host = "services:\n" + MEMBER + """
				  etcd#:
				    image: quay.io/coreos/etcd:v3.5.16
				    environment:
				      ETCD_NAME: etcd#
				      ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
				      ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
				      ETCD_ADVERTISE_CLIENT_URLS: http://etcd#:2379
				      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd#:2380
				      ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380
				""";
		Review review = review(Map.of("host1/compose.yml", host.replace("#", "1"), "host2/compose.yml",
				host.replace("#", "2"), "patroni.yml", patroni("hosts: etcd1:2379,etcd2:2379")));
		assertThat(Reviews.found(review)).startsWith("etcd-too-few-members");
		assertThat(failover(review).reply()).isEqualTo(Reply.NO);
	}

	@ParameterizedTest
	@CsvSource({ "Requires=etcd.service, true", "BindsTo=network.target etcd.service, true",
			"PartOf=consul.service, true", "Wants=etcd.service, false" })
	void patroniMustNotStopWithItsDcs(String line, boolean found) {
		Review review = review(Map.of("patroni.service", "[Unit]\n" + line
				+ "\nRequires=network-online.target\n[Service]\nUser=postgres\nKillMode=process\nExecStart=/usr/bin/patroni /etc/patroni.yml\n"));
		assertThat(review.findings()).flatMap((one) -> one.places().stream().map((place) -> place.text()).toList())
			.isEqualTo(found ? List.of(line) : List.of());
	}

	@ParameterizedTest
	@CsvSource({ "master, true", "master|primary, false" })
	void aCallbackMustKnowTheNewRole(String roles, boolean found) {
		Review review = review(Map.of("vip.sh", "#!/bin/sh\ncase $1 in on_role_change)\ncase $2 in\n" + roles
				+ ") ip address add 10.4.0.50/24 dev eth0 ;;\nesac\nesac\n"));
		assertThat(Reviews.found(review).contains("vip-check-reads-json")).isEqualTo(found);
	}

	@Test
	void aLaterCopyFromTheSameHostReplacesTheEarlierOne() {
		String output = "==> lb1:/etc/haproxy/haproxy.cfg <==\n" + Reviews.HAPROXY;
		String wrong = output.replace("/primary", "/replica");
		assertThat(Reviews.found(Reviews.of(wrong + output))).doesNotContain("haproxy-role-blind");
		assertThat(Reviews.found(Reviews.of(wrong + output.replace("lb1", "lb2")))).contains("haproxy-role-blind");
	}

	@ParameterizedTest
	@CsvSource({ "files.zip, PK", "files, 'PK\3\4{{ a }}'", "files.tar.gz, global" })
	void anArchiveMustBeUnpacked(String name, String text) {
		assertThatExceptionOfType(UnreadableInputException.class).isThrownBy(() -> review(Map.of(name, text)))
			.withMessageStartingWith(name + " is an archive. Unpack it first");
	}

	private static String patroni(String etcd) {
		return Reviews.PATRONI.replaceAll("hosts: .*", etcd).replaceAll(".*(name: db1|connect_address).*\n", "");
	}

	private static Review review(Map<String, String> files) {
		return Reviews.of(files.entrySet().stream().map((file) -> new Upload(file.getKey(), file.getValue())).toList(),
				Map.of("patroni", "4.0.7"));
	}

	private static QuestionVerdict failover(Review review) {
		return review.clusters().get(0).answers().get(0);
	}

}
