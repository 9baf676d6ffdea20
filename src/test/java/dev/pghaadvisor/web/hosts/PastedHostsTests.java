package dev.pghaadvisor.web.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

class PastedHostsTests {

	@ParameterizedTest
	@ValueSource(strings = { "a 10.0.0.1\nb 10.0.0.2\nc 10.0.0.3", "a 10.0.0.1, b 10.0.0.2, c 10.0.0.3",
			"\ufeffOur machines\r\nName;IP\r\n\"a\";\"10.0.0.1\"\r\nb;10.0.0.2\r\n\r\nc;10.0.0.3\u00a0\r\n",
			"127.0.0.1 localhost\n::1 localhost\n10.0.0.1\ta alias # first\n10.0.0.2 b\n10.0.0.3 c",
			"| Host | Address |\n|---|---|\n| a | 10.0.0.1 |\n| b | 10.0.0.2 |\n| c | 10.0.0.3 |",
			"[web]\nw ansible_host=10.0.0.8\n[db]\na ansible_host=198.51.100.1 private_ip=10.0.0.1\nb ip=10.0.0.2\nc ip=10.0.0.3",
			"ID NAME STATUS IPV4 PRIVATE\n71 a running 198.51.100.1 10.0.0.1\n72 b running - 10.0.0.2\n73 c off - 10.0.0.3",
			"1. a (10.0.0.1)\n- b: 10.0.0.2\nc=10.0.0.3",
			"[lb]\nc ansible_host=10.0.0.3\n[etcd]\nb\n[postgres]\na ansible_user=x ansible_host=10.0.0.1\n[all]\nb ansible_host='10.0.0.2'\n[all:vars]\nvip=10.0.0.9",
			"[master]\n10.0.0.1 hostname=a\n[replica]\n10.0.0.2 hostname=b\n10.0.0.3 hostname=c\n[etcd]\n10.0.0.[1:3]",
			"---\nall:\n  hosts:\n    c: { ansible_host: 10.0.0.3 }\n    a: { ansible_host: 10.0.0.1 }\n  children:\n    etcd:\n      hosts:\n        c:\n    db:\n      hosts:\n        a:\n        b:\n          ansible_host: 10.0.0.2",
			"+ Cluster: main (74) -+----+\n| Member | Host | Role | State | TL | Lag in MB |\n+--------+---+\n| a | 10.0.0.1:5432 | Leader | running | 2 | |\n| b | 10.0.0.2 | Sync Standby | streaming | 2 | 0 |\n| c | 10.0.0.3 | Replica | streaming | 2 | 0 |\n+---+",
			"Node  OS version  Bought  IP address\na  24.04.1  11.03.2026  10.0.0.1\nb  24.04.1  11.03.2026  10.0.0.2\nc  12.5.0  11.03.2026  10.0.0.3",
			"a 24.04.1 10.0.0.1\nb 11.03.2026 10.0.0.2\nc 10.0.0.3",
			"Machines\tiLO\tIP\na\t10.1.0.1\t10.0.0.1\nb\t10.1.0.2\t10.0.0.2\nc\t\t10.0.0.3",
			"ips = tomap({\n  \"a\" = \"10.0.0.1\"\n  \"b\" = \"10.0.0.2\"\n  \"c\" = \"10.0.0.3\"\n})",
			"{\"ips\": {\"sensitive\": false, \"type\": [\"map\", \"string\"], \"value\": {\"a\": \"10.0.0.1\", \"b\": \"10.0.0.2\", \"c\": \"10.0.0.3\"}}}",
			"[{\"Name\": \"a\", \"PrivateIpAddress\": \"10.0.0.1\", \"PublicIpAddress\": \"198.51.100.1\"}, {\"Name\": \"b\", \"PrivateIpAddress\": \"10.0.0.2\"}, {\"Name\": \"c\", \"PrivateIpAddress\": \"10.0.0.3\"}]",
			"{\"_meta\": {\"hostvars\": {\"a\": {\"ansible_host\": \"10.0.0.1\"}, \"b\": {\"ansible_host\": \"10.0.0.2\"}, \"c\": {\"ansible_host\": \"10.0.0.3\"}}}, \"all\": {\"children\": [\"pg\"]}, \"pg\": {\"hosts\": [\"a\", \"b\", \"c\"]}}",
			"- name: a\n  address: 10.0.0.1\n- name: b\n  address: 10.0.0.2\n- name: c\n  address: 10.0.0.3",
			"pg:\n  vars: &usual\n    password: !vault abc\n  hosts:\n    a: {<<: *usual, ip: 10.0.0.1}\n    b: {ip: 10.0.0.2}\n    c: {ip: 10.0.0.3}",
			"Host a\n  HostName 10.0.0.1\nHost b\n  HostName 10.0.0.2\n  IdentityFile x\nHost c\n  HostName 10.0.0.3",
			"Outputs:\n\nnodes = {\n  \"a\" = {\n    \"private_ip\" = \"10.0.0.1\"\n    \"public_ip\" = \"198.51.100.1\"\n  }\n  b = { ip = \"10.0.0.2\" }\n  c = { ip = \"10.0.0.3\" }\n}",
			"| ID | Name | Networks |\n| 5b1e2c3d-0a1b-4c2d-8e3f-0123456789ab | a | lan=198.51.100.1, 10.0.0.1 |\n| 2 | b | lan=10.0.0.2 |\n| 3 | c | lan=10.0.0.3 |",
			"8e9e05c52164694d, started, a, https://10.0.0.1:2380, https://10.0.0.1:2379, false\nb http://10.0.0.2:2379\nc 10.0.0.3",
			"please don't use 10.0.0.14\nGateway: 10.0.0.254\npg-vip 10.0.0.9\na 10.0.0.1\nb 10.0.0.2\nc 10.0.0.3\ngrafana 10.0.0.50",
			"Primary: a 10.0.0.1\nReplica: b (10.0.0.2)\nreplica c 10.0.0.3",
			"Node 1: a 10.0.0.1\nNode 2: b 10.0.0.2\nServer 3 - c - 10.0.0.3",
			"DB1_HOST=a\nDB1_IP=10.0.0.1\nDB2_HOST=b\nDB2_IP=10.0.0.2\nDB3_HOST=c\nDB3_IP=10.0.0.3",
			"CLUSTER_IP=10.0.0.9\nexport NODE_1_IP=\"10.0.0.1\"\nNODE_2_IP=10.0.0.2\nNODE_3_ADDRESS=10.0.0.3\nNODE_1_NAME=a\nNODE_2_HOSTNAME=b\nNODE_3_NAME='c'",
			"name=a ip=10.0.0.1\nname=b ip=10.0.0.2\nname=c ip=10.0.0.3", "a=10.0.0.1, b=10.0.0.2, c=10.0.0.3" })
	void commonFormatsGiveTheSameHosts(String text) {
		PastedHosts pasted = PastedHosts.read(text);

		assertThat(pasted.hosts()).map((host) -> host.fields().get("name") + " " + host.fields().get("address"))
			.containsExactly("a 10.0.0.1", "b 10.0.0.2", "c 10.0.0.3");
		assertThat(pasted.isAmbiguous()).isFalse();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '>',
			textBlock = """
					[mariadb]~m1 ip=10.0.0.1~[psql]~s1 ip=10.0.0.2 > s1:postgresql
					[kube_master]~k1 ip=10.0.0.1~[etcd]~k1~[timescale]~t1 ip=10.0.0.2 > t1:postgresql
					[pg_lb]~l1 ip=10.0.0.1~[pg_nodes]~d1 ip=10.0.0.2~[pgbouncer]~l1 > d1:postgresql l1:haproxy
					[patroni]~p1 ip=10.0.0.1~[etcd]~e1 ip=10.0.0.2~p1~[haproxy]~e1 > p1:postgresql+etcd e1:etcd+haproxy
					name,ip,postgres,etcd~x,10.0.0.1,,x~y,10.0.0.2,yes, > y:postgresql x:etcd
					[consul_instances]~10.0.0.1~[master]~10.0.0.1 hostname=x > x:postgresql
					[db]~d1 ip=10.0.0.1~[witness]~w ip=10.0.0.2 > d1:postgresql w:etcd
					Hostname,IP,Role~x,10.0.0.1,haproxy~y,10.0.0.2,"postgres, etcd" > y:postgresql+etcd x:haproxy
					[pg:children]~eu~dcs~[eu]~x ip=10.0.0.1~[dcs]~y ip=10.0.0.2 > x:postgresql y:etcd
					[db]~db01 ip=10.0.0.1~[etcd]~db[01:01]~[pgbackrest]~db01~b ip=10.0.0.2 > db01:postgresql+etcd b:pgbackrest
					DB1_IP=10.0.0.1~LB1_IP=10.0.0.2 > db1:postgresql lb1:haproxy
					DB1_HOST=anna~DB1_IP=10.0.0.1~LB1_HOST=bert~LB1_IP=10.0.0.2 > anna:postgresql bert:haproxy
					lb1 10.0.0.1~Witness 10.0.0.2~vm1 10.0.0.3 > vm1:postgresql Witness:etcd lb1:haproxy
					Load balancers:~x 10.0.0.1~Database:~y 10.0.0.2 > y:postgresql x:haproxy
					x 10.0.0.1 haproxy~y 10.0.0.2 postgres+etcd > y:postgresql+etcd x:haproxy
					db_ips = [~"10.0.0.1",~"10.0.0.2",~]~lb_ips = ["10.0.0.3", "10.0.0.4", "10.0.0.5"] > 10.0.0.1:postgresql 10.0.0.2:postgresql 10.0.0.3:haproxy 10.0.0.4:haproxy 10.0.0.5:haproxy
					""")
	void followsTheStatedRoles(String text, String roles) {
		assertThat(PastedHosts.read(text.replace('~', '\n')).hosts())
			.map((host) -> host.title() + ":"
					+ host.roles().stream().sorted().map(Role::id).collect(Collectors.joining("+")))
			.containsExactly(roles.split(" "));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '>',
			textBlock = """
					db1 ansible_host=192.168.50.1 private_ip=10.9.0.1 > 192.168.50.1 > >
					db1 ansible_host=192.168.50.1 bind_address=10.9.0.1 > 192.168.50.1 > >
					[db]~db1 ansible_host=203.0.113.1 ip=10.9.0.1~[etcd]~db1 ansible_host=203.0.113.1 > 203.0.113.1 > >
					10.9.0.1 ansible_host=203.0.113.1 hostname=db1 > 203.0.113.1 > >
					db1 ansible_host=ssh1.example.net ip=10.9.0.1 ansible_port=2222 ansible_user=deploy > ssh1.example.net > 2222 > deploy
					[db]~db1:2222 ansible_host=10.9.0.1~[all:vars]~ansible_user=deploy~ansible_port=22 > > 2222 > deploy
					""")
	void keepsSshDetailsApartFromTheClusterAddress(String text, String ssh, String port, String user) {
		Map<String, String> host = PastedHosts.read(text.replace('~', '\n')).hosts().get(0).fields();

		assertThat(Stream.of("name", "address", "sshAddress", "sshPort", "sshUser").map(host::get))
			.containsExactly("db1", "10.9.0.1", ssh, port, user);
	}

	@ParameterizedTest
	@CsvSource({ "Host;VM;IP, host", "Host Name;VM Name;IP, host_name", "Node;Guest;IP, node", "Host;Server;IP, host",
			"Host;Virtual Machine;IP, host", "Hypervisor;System;IP, hypervisor" })
	void aHypervisorNamesNoHost(String header, String unused) {
		PastedHosts pasted = PastedHosts.read(header + "\nesx1;a;10.0.0.1\nesx2;b;10.0.0.2");

		assertThat(pasted.hosts()).map(PastedHost::title).containsExactly("a", "b");
		assertThat(pasted.skipped()).singleElement().asString().contains("aren't used: " + unused);
	}

	@ParameterizedTest
	@ValueSource(strings = { "- **%s** %s", "* *%s* _%s_", "__%s__ **%s**", "- `%s`: ***%s***", "<%s> %s", "{{%s}} %s",
			"<li><b>%s</b> <code>%s</code></li>", "[%s](https://wiki.example.org/x) %s", "| _%s_ | *%s* |" })
	void markupIsIgnored(String line) {
		PastedHosts pasted = PastedHosts.read(line.formatted("10.0.0.1", "a") + "\n" + line.formatted("10.0.0.2", "b"));

		assertThat(pasted.hosts()).map(PastedHost::fields)
			.containsExactly(Map.of("name", "a", "address", "10.0.0.1"), Map.of("name", "b", "address", "10.0.0.2"));
		assertThat(pasted.isPlain()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "- **%s** (%s): takes all the writes today", "* %s %s is the one in the cellar",
			"1. %s: %s, which we bought last year" })
	void aBulletWithANoteIsAHostWhoseRolesAreAsked(String line) {
		assertThat(PastedHosts
			.read(line.formatted("db1", "10.7.0.11") + "\n- don't use 10.7.0.14\n- use 10.7.0.15 instead")
			.hosts()).singleElement().satisfies((host) -> {
				assertThat(host.fields()).containsEntry("name", "db1").containsEntry("address", "10.7.0.11");
				assertThat(host.isUnclear()).isTrue();
			});
	}

	@Test
	void aTextWithAddressesIsNeverSaidToHaveNone() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> PastedHosts.read("our old machine at 10.7.0.11 takes all the writes today"))
			.withMessageContaining("The text has addresses");
	}

	@Test
	void aStruckOutAddressIsNoHost() {
		PastedHosts pasted = PastedHosts.read("a 10.0.0.1\nb ~~10.0.0.2~~");

		assertThat(pasted.hosts()).map(PastedHost::title).containsExactly("a");
		assertThat(pasted.skipped()).singleElement().asString().startsWith("Line 2");
	}

	@ParameterizedTest
	@ValueSource(strings = { "10.0.0.1 # proxy and etcd\n10.0.0.2 # database", "; proxies\na 10.0.0.1",
			"name,ip\na,10.0.0.1\n#b,10.0.0.2", "- name: a # proxy\n  address: 10.0.0.1",
			"# proxy\nHost a\n  HostName 10.0.0.1" })
	void saysOnceThatItSkippedComments(String text) {
		assertThat(PastedHosts.read(text).skipped()).singleElement().asString().startsWith("Comments were skipped");
	}

	@ParameterizedTest
	@ValueSource(strings = { "# Name IP\na 10.0.0.1", "#####\na 10.0.0.1" })
	void aHeaderOrARuleIsNoComment(String text) {
		assertThat(PastedHosts.read(text).skipped()).isEmpty();
	}

	@Test
	void asksInsteadOfGuessing() {
		PastedHost host = PastedHosts.read("a 10.1.0.1 10.2.0.1").hosts().get(0);

		assertThat(host.fields()).containsEntry("address", "");
		assertThat(host.question().english()).contains("10.1.0.1, 10.2.0.1");
		assertThat(PastedHosts.read("shop_db:\n  hosts:\n    10.0.0.1:\ncrm_db:\n  hosts:\n    10.0.1.1:")
			.doubt()
			.english()).contains("10.0.0.1 and 10.0.1.1");
		assertThat(PastedHosts.read("[pg_primary]\n10.0.0.1\n[pg_replicas]\n10.0.0.2").doubt().english()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "a 10.0.0.1 3", "name,ip,rack\na,10.0.0.1,7", "a 10.0.0.1\nb 10.0.0.2\napp1 10.0.0.3",
			"name,ip,cluster\na,10.0.0.1,shop\nb,10.0.0.2,crm" })
	void anythingBeyondNamesAndAddressesIsShownFirst(String text) {
		assertThat(PastedHosts.read(text).isPlain()).isFalse();
	}

	@Test
	void listsWhatItSkipsWithoutItsPasswords() {
		assertThat(PastedHosts
			.read("[web]\nweb[01:60]\n[db]\na ip=10.0.0.1 ansible_password=hunter2\n[all:vars]\nbecome_pass hunter2")
			.skipped()).map(Message::english)
			.hasSize(62)
			.anyMatch((line) -> line.startsWith("\"web07\" was skipped"))
			.anyMatch((line) -> line.startsWith("Line 6"))
			.anyMatch((line) -> line.endsWith("ansible_password"))
			.noneMatch((line) -> line.contains("hunter2"));
	}

	@Test
	void passesInvalidValuesOnToInventoryValidation() {
		assertThat(PastedHosts.read("a 10.0.0.300\na 10.0.2\nc").hosts()).map((host) -> host.fields().get("address"))
			.containsExactly("10.0.0.300", "10.0.2", "");
	}

	@Test
	void errorsStateTheExceededLimit() {
		assertThatIllegalArgumentException().isThrownBy(() -> PastedHosts.read("x".repeat(20_001)))
			.withMessageContaining("20000 characters");
		assertThatIllegalArgumentException().isThrownBy(() -> PastedHosts.read("[db]\ndb[1:999]-[1:999]"))
			.withMessageContaining("50 hosts");
	}

	@Test
	void aQuotedCellCanHaveSeparatorsQuotesAndLineBreaks() {
		PastedHosts pasted = PastedHosts
			.read("Name,Note,IP,Role\na,\"19\"\", left\",10.0.0.1,\"postgres\netcd\"\nb,,10.0.0.2,haproxy\nthe end");
		assertThat(pasted.hosts()).map(PastedHost::roles)
			.containsExactly(Set.of(Role.POSTGRESQL, Role.ETCD), Set.of(Role.HAPROXY));
		assertThat(pasted.skipped()).map(Message::english).anyMatch((note) -> note.startsWith("Line 5"));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> PastedHosts.read("Name,IP\na,10.0.0.1\n\"b,10.0.0.2\nc,10.0.0.3"))
			.withMessageContaining("Line 3");
	}

	@Test
	void yamlAliasesApplyButCannotInflateTheText() {
		assertThat(PastedHosts
			.read("db:\n  hosts:\n    a: &ssh {ansible_user: x, ip: 10.0.0.1}\n    b: {<<: *ssh, ip: 10.0.0.2}")
			.hosts()).map((host) -> host.fields().get("sshUser") + "@" + host.fields().get("address"))
			.containsExactly("x@10.0.0.1", "x@10.0.0.2");
		String wide = "hosts:\n  a: &a [" + "1,".repeat(4000) + "1]\n  b: [" + "*a,".repeat(3000) + "1]";
		String deep = "hosts:\n  a0: &a0 [1]\n" + IntStream.range(1, 15)
			.mapToObj((level) -> "  a" + level + ": &a" + level + " [" + ("*a" + (level - 1) + ",").repeat(9) + "1]\n")
			.collect(Collectors.joining());
		for (String text : List.of(wide, deep)) {
			assertThatIllegalArgumentException().isThrownBy(() -> PastedHosts.read(text)).withMessageContaining("YAML");
		}
	}

	@Test
	@Timeout(60)
	@Exhaustive
	@TimeLimited
	void anyTextIsReadOrRefused() {
		List<String> pieces = List.of("[db]", "[all:vars]", "[a:children]", "a", "10.0.0.1", "hosts:", "\n", "\n", " ",
				" ", "=", ":", "\"", ",", "|", "{", "[", "]", "- ", "IP", "Name", "[1:3]", "ansible_host=", "\t",
				"Host", "HostName", "*x", "&x ");
		Random random = new Random(46);
		List<String> texts = new ArrayList<>(
				pieces.stream().map((piece) -> piece.repeat(19_000 / piece.length())).toList());
		while (texts.size() < 3000) {
			texts.add(random.ints(random.nextInt(30), 0, pieces.size())
				.mapToObj(pieces::get)
				.collect(Collectors.joining()));
		}
		for (String text : texts) {
			assertThat(catchThrowable(() -> PastedHosts.read(text))).as(Printable.of(text))
				.satisfiesAnyOf((thrown) -> assertThat(thrown).isNull(),
						(thrown) -> assertThat(thrown).isExactlyInstanceOf(InvalidInputException.class));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "All run Patroni", "rack two" })
	void skipsANoteBelowATable(String note) {
		PastedHosts pasted = PastedHosts.read("Name IP\na 10.4.0.1\nb 10.4.0.2\nc 10.4.0.3\n\n" + note);
		assertThat(pasted.hosts()).map(PastedHost::title).containsExactly("a", "b", "c");
		assertThat(pasted.skipped()).singleElement().asString().contains(note);
	}

	@Test
	void readsTheProxiesAndTheVirtualIpOfAnHaGroup() {
		PastedHosts pasted = PastedHosts
			.read("[db]\na ip=10.4.0.1\nb ip=10.4.0.2\n[ha]\nha1 ip=10.4.0.8\n[all:vars]\nvirtual_ip=10.4.0.9");
		assertThat(pasted.hosts().get(2).roles()).containsExactly(Role.HAPROXY);
		assertThat(pasted.vip()).isEqualTo("10.4.0.9");
	}

}
