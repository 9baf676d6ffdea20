package dev.pghaadvisor.review;

import java.util.Map;
import java.util.TreeMap;

import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.review.paste.Upload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.review.Reviews.HAPROXY;
import static dev.pghaadvisor.review.Reviews.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests that a guess about which files belong together never leads to a No. */
class PairingTests {

	private static final String FIRST = Reviews.members(PATRONI);

	private static final String SECOND_PROXY = otherPorts(HAPROXY).replace("writes", "more").replace("5000", "5002");

	@ParameterizedTest
	@ValueSource(strings = { "scope: other", "scope: orders\nnamespace: /other/" })
	void anotherClusterOnOtherPortsOfTheSameHostsIsSound(String identity) {
		Review review = review(Map.of("a.yml", FIRST, "b.yml", otherPorts(FIRST).replace("scope: orders", identity),
				"haproxy.cfg", HAPROXY + SECOND_PROXY));
		assertThat(review.clusters()).extracting(PairingTests::reply).containsExactly(Reply.YES, Reply.YES);
		assertThat(Reviews.found(review)).doesNotContain("cluster-identity-differs", "member-name-duplicate");
	}

	@Test
	void eachOfThoseClustersKeepsItsOwnFaults() {
		Review review = review(Map.of("a.yml", FIRST, "b.yml", otherPorts(FIRST).replace("orders", "other"),
				"haproxy.cfg", HAPROXY + SECOND_PROXY.replace("primary", "health")));
		assertThat(review.clusters()).extracting(PairingTests::reply).containsExactly(Reply.YES, Reply.NO);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { HAPROXY, "[databases]\nshop = host=127.0.0.1 port=5432\n[pgbouncer]\nlisten_addr = *\n", """
					vrrp_script leads {
					    script "/usr/bin/curl -f http://127.0.0.1:8008/primary"
					}
					vrrp_instance main {
					    interface eth0
					    virtual_router_id 7
					    virtual_ipaddress {
					        10.4.0.100/24
					    }
					    track_script {
					        leads
					    }
					}
					""" })
	void theFirstClustersEntryPointIsNotHeldAgainstTheSecond(String entry) {
		Review review = Reviews.of(FIRST + otherPorts(FIRST).replace("orders", "other") + entry);
		assertThat(review.clusters()).hasSize(2).extracting(PairingTests::reply).doesNotContain(Reply.NO);
	}

	@ParameterizedTest
	@CsvSource({ "10.4.0.3, true, NO, 1", "10.4.0.3, false, UNKNOWN, 1", "10.4.0.9, true, YES, 2" })
	void oneMemberWithAnotherScopeIsOnlyAMistakeIfAListHasItToo(String address, boolean proxy, Reply reply,
			int clusters) {
		String odd = PATRONI.replace("orders", "order")
			.replace("db1", "odd")
			.replace("Zq7wXk93", "Other123")
			.replace("address: 10.4.0.1", "address: " + address);
		Review review = Reviews.of(FIRST.substring(0, FIRST.lastIndexOf("scope:")) + odd + (proxy ? HAPROXY : ""));
		assertThat(review.clusters()).hasSize(clusters).first().extracting(PairingTests::reply).isEqualTo(reply);
	}

	@ParameterizedTest
	@CsvSource({ "node-a, node-b", "node-b, node-a", "10.4.0.1, 10.4.0.2" })
	void containersWhoseImagesHaveTheFilesGetOneEach(String one, String other) {
		Review review = review(Map.of("docker-compose.yml", compose(""), "first/patroni.yml", nameless(one),
				"second/patroni.yml", nameless(other)));
		assertThat(reply(review.clusters().get(0))).isNotEqualTo(Reply.NO);
		assertThat(Reviews.output(review)).doesNotContain("the same address", "(3)");
	}

	@Test
	void oneFileWithAnAddressOnlyServesTwoContainersIfBothMountIt() {
		assertThat(Reviews.output(review(Map.of("docker-compose.yml", compose(""), "patroni.yml", nameless("node-b")))))
			.doesNotContain("the same address");
		assertThat(Reviews.output(review(Map.of("docker-compose.yml", compose("./patroni.yml:/etc/patroni.yml"),
				"patroni.yml", nameless("node-b")))))
			.contains("the same address");
	}

	private static String compose(String volume) {
		String service = "  node-%s:\n    build: .\n    volumes: [%s]\n    environment:\n      PATRONI_NAME: pg-%1$s\n";
		return "services:\n" + service.formatted("a", volume) + service.formatted("b", volume);
	}

	private static String nameless(String address) {
		return PATRONI.replace("name: db1\n", "").replace("address: 10.4.0.1", "address: " + address);
	}

	private static String otherPorts(String text) {
		return text.replace("5432", "5433").replace("8008", "8009").replace("/srv/pg", "/srv/other");
	}

	private static Review review(Map<String, String> files) {
		return Reviews.of(new TreeMap<>(files).entrySet()
			.stream()
			.map((one) -> new Upload(one.getKey(), one.getValue()))
			.toList(), Map.of());
	}

	private static Reply reply(Review.Cluster cluster) {
		return cluster.answers().get(0).reply();
	}

}
