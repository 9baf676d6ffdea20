package dev.pghaadvisor.review;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.paste.Upload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.review.Reviews.HAPROXY;
import static dev.pghaadvisor.review.Reviews.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests Compose files, variables, the files next to Patroni's, and several clusters. */
class OtherFilesTests {

	private static final String LOOPBACK = PATRONI.replace("10.4.0.1:8008", "127.0.0.1:8008");

	static final String COMPOSE = """
			name: shop
			x-shared: &shared
			  PATRONI_RESTAPI_USERNAME: ops
			  PATRONI_SUPERUSER_PASSWORD: Zq7wXk93
			services:
			  etcd:
			    image: quay.io/coreos/etcd:v3.5.16
			    command: [etcd, --name, a, --listen-client-urls, "http://0.0.0.0:2379"]
			  db1:
			    volumes: ["./patroni.yml:/etc/patroni.yml:ro", {source: db1, target: /srv}]
			    environment:
			      <<: [*shared]
			      PATRONI_ETCD3_HOSTS: "'etcd:2379'"
			      PATRONI_RESTAPI_CONNECT_ADDRESS: ${ADDRESS:-db1}:8008
			configs:
			  proxy:
			    content: |
			      listen writes
			        server-template db 1-3 db:5432 check
			""";

	@ParameterizedTest
	@ValueSource(strings = { COMPOSE,
			"services:\n  db1:\n    environment:\n    - PATRONI_RESTAPI_CONNECT_ADDRESS=db1:8008\n    - PATRONI_RESTAPI_USERNAME=ops\n",
			"services:\n  db1:\n    env_file: db.env\n$ cat db.env\nPATRONI_RESTAPI_CONNECT_ADDRESS=db1:8008\nPATRONI_RESTAPI_USERNAME=ops\n",
			"[Service]\nEnvironment=\"PATRONI_RESTAPI_CONNECT_ADDRESS=db1:8008\" PATRONI_RESTAPI_USERNAME=ops\n" })
	void variablesOverrideTheFile(String other) {
		assertThat(ReviewDocument.of(withFile(other)).passed()).contains("connect-address-unreachable",
				"restapi-unprotected");
		assertThat(Reviews.output(withFile(other))).doesNotContain("Zq7wXk93");
	}

	@ParameterizedTest
	@ValueSource(strings = { "services:\n  db1:\n    env_file: absent.env\n",
			"apiVersion: v1\nenv:\n- name: PATRONI_RESTAPI_USERNAME\n", "services:\n  db1: [PATRONI_NAME\n" })
	void unreadVariablesLeaveTheirChecksOpen(String other) {
		Review review = withFile(other);
		assertThat(review.skipped()).hasSize(1);
		assertThat(review.unknown().get(Need.UNREAD)).extracting((one) -> one.check().id())
			.contains("connect-address-unreachable", "restapi-unprotected");
	}

	private static Review withFile(String other) {
		return Reviews.of(List.of(new Upload("patroni.yml", LOOPBACK), new Upload("other", other)), Map.of());
	}

	@Test
	void findsFaultsInsideComposeFiles() {
		assertThat(Reviews.found(withFile(COMPOSE))).contains("etcd-too-few-members", "haproxy-role-blind")
			.doesNotContain("data-not-persistent");
		assertThat(Reviews.found(Reviews.of("services:\n  pgbouncer:\n    environment: [AUTH_TYPE=trust]\n")))
			.containsExactly("pgbouncer-no-password");
	}

	@Test
	void readsPostgresOwnFilesInTheirOrder() {
		String durable = Reviews.withParameters("fsync: on");
		assertThat(Reviews.found(Reviews.of(durable + "$ cat postgresql.conf\nfsync = off\n")))
			.doesNotContain("durability-off");
		assertThat(Reviews
			.found(Reviews.of(durable + "$ cat postgresql.auto.conf\nfsync = 'off'\nhost\tall\tall\t::/0\ttrust\n")))
			.contains("durability-off", "hba-trust-remote");
	}

	@Test
	void listsEverySkippedPart() {
		assertThat(Reviews
			.of("ttl: 30\n$ cat repmgr.conf\nnode_id=1\n$ cat other.toml\nsize = 3\n$ cat patroni.service\n[Unit]\n")
			.skipped()).extracting((note) -> note.arguments().get(1)).containsExactly(3, 5, 7);
	}

	@Test
	void ourOwnTwoSitesHaveNoFindingTogether() {
		ClusterPlan plan = Reviews.ADVISOR
			.consult(Map.of("sites", "two", "second-site", "by-need", "backups", "host"), Map.of())
			.plan();
		Review review = Reviews.of(Components.bundle(plan, Map.of())
			.files()
			.values()
			.stream()
			.filter((file) -> file.path()
				.matches(".*/etc/(patroni/config.yml|default/etcd|haproxy/.*|keepalived/.*|pgbackrest/.*conf)"))
			.map((file) -> new Upload(file.path(), file.text()))
			.toList(), Map.of());
		assertThat(review.clusters()).hasSize(2);
		assertThat(ReviewDocument.of(review).findings()).isEmpty();
	}

	@Test
	void keepsClustersApart() {
		String standby = Reviews.withShared("standby_cluster: {host: source}")
			.replace("orders", "dr")
			.replace("10.4.", "10.5.")
			.replace("source", "10.4.0.1");
		Review review = Reviews.of(standby + PATRONI + HAPROXY);
		assertThat(review.clusters()).extracting(Review.Cluster::name).containsExactly("orders", "dr");
		assertThat(Reviews.found(review)).contains("standby-source-unsafe").doesNotContain("member-name-duplicate");
		review = Reviews.of(PATRONI + HAPROXY
				+ (PATRONI + HAPROXY.replace("primary", "health")).replace("orders", "crm").replace("10.4.", "10.5."));
		assertThat(review.clusters()).extracting((one) -> one.answers().get(0).reply())
			.containsExactly(QuestionVerdict.Reply.YES, QuestionVerdict.Reply.NO);
		assertThat(review.patch().all().commands()).hasSize(2)
			.last()
			.asString()
			.startsWith("patronictl edit-config crm -s");
	}

	@ParameterizedTest
	@ValueSource(strings = { "consul: {host: 10.4.0.9:8500}", "zookeeper: {hosts: ['10.4.0.9:2181']}" })
	void neverMentionsEtcdForAnotherDcs(String dcs) {
		assertThat(Reviews.of(PATRONI.replaceAll("etcd3:\n.*", dcs) + HAPROXY).markdown())
			.contains("dcs-single-endpoint", "Your DCS is")
			.doesNotContain("etcd");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "config-rejected|listen db~server a a:5432 resolvers missing",
			"config-rejected|vrrp_instance a {~\u00a0\u00a0priority 1~}",
			"config-rejected|ETCD_HEARTBEAT_INTERVAL=1000~ETCD_ELECTION_TIMEOUT=2000",
			"config-rejected|etcd3:~  host: a:2379,b:2379",
			"etcd-bootstrap-inconsistent|ETCD_INITIAL_CLUSTER=a=http://a:2380~ETCD_INITIAL_ADVERTISE_PEER_URLS=http://b:2380" })
	void reportsWhatAProgramRejects(String check, String lines) {
		assertThat(Reviews.found(Reviews.of(List.of(new Upload("a.conf", lines.replace('~', '\n'))), Map.of())))
			.contains(check);
	}

}
