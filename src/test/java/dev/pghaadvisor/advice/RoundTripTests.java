package dev.pghaadvisor.advice;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The recommended hosts give the recommended cluster. */
public class RoundTripTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	@Test
	void forSeededAnswers() {
		Random random = SeededAnswers.random(20270102);
		List<String> wrong = Stream.generate(() -> SeededAnswers.next(random))
			.filter((answers) -> ADVISOR.evaluate(answers, Map.of()).plan() != null)
			.limit(Sweep.cases(10, 60))
			.flatMap(RoundTripTests::differences)
			.toList();
		assertThat(wrong).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "write-load=heavy", "replication=strict&reporting=replica&sites=three",
			"criticality=internal&host-failures=two", "failover-errors=not-tolerated&host-failures=two",
			"layers=separate&host-failures=two", "hosts=two", "sites=two", "hosts=two&etcd=existing" })
	void forLayoutsBesideThePresets(String query) {
		assertThat(differences(Recommendations.answers(query))).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 4, 5, 6, 7, 8, 9 })
	void theFullDesignAlwaysHasHaproxy(int hosts) {
		Map<String, Object> inventory = Recommendations.hosts(Collections.nCopies(hosts, "").toArray(String[]::new));
		inventory.put("design", "full");
		for (String query : List.of("", "write-load=heavy", "criticality=lab", "hosts=one")) {
			assertThat(ADVISOR.evaluate(Recommendations.answers(query), inventory).plan().shape().design()).as(query)
				.isEqualTo(Design.FULL);
		}
	}

	/** Enters the hosts without roles, and with the roles that the form ticks. */
	private static Stream<String> differences(Map<String, String> answers) {
		Evaluation advised = ADVISOR.evaluate(answers, Map.of());
		return Stream.of(false, true).flatMap((ticked) -> {
			try {
				List<Object> entered = outline(ADVISOR.evaluate(answers, entered(advised.plan(), ticked)));
				return entered.equals(outline(advised)) ? Stream.empty()
						: Stream.of(answers + " " + outline(advised) + " became " + entered);
			}
			catch (InvalidInventoryException ex) {
				return Stream.of(answers + " " + ex.errors());
			}
		});
	}

	/** The inventory of a user who enters the hosts that a plan recommends. */
	public static Map<String, Object> entered(ClusterPlan plan, boolean ticked) {
		Map<String, Object> inventory = Recommendations.hosts(roles(plan.shape(), ticked).toArray(String[]::new));
		inventory.put("design", "recommended");
		if (!plan.shape().extraBackupHost()) {
			inventory.remove("backupHostAddress");
		}
		if (plan.shape().addOns().s3()) {
			inventory.putAll(Map.of("s3Bucket", "backups", "s3Endpoint", "s3.storage.internal"));
		}
		if (plan.shape().hasExistingEtcd()) {
			inventory.put("etcdEndpoints", List.of("https://10.8.1.1:2379"));
		}
		if (plan.shape().placement() == Placement.THREE_SITES) {
			Iterator<Host> sites = plan.hosts().iterator();
			((List<?>) inventory.get("hosts")).forEach((host) -> site(host, String.valueOf(plan.site(sites.next()))));
		}
		OtherSite.of(plan).ifPresent((other) -> {
			List<String> roles = roles(other.shape(), ticked);
			inventory.put("standbyVip", "10.9.0.10");
			inventory.put("standbyHosts", IntStream.range(0, roles.size())
				.mapToObj((at) -> "far%d 10.9.0.%d%s".formatted(at, at + 11, ticked ? " roles=" + roles.get(at) : ""))
				.toList());
		});
		return inventory;
	}

	@SuppressWarnings("unchecked")
	private static void site(Object host, String name) {
		((Map<String, String>) host).put("site", name);
	}

	private static List<String> roles(Shape shape, boolean ticked) {
		return shape.nodes()
			.roles()
			.stream()
			.map((host) -> ticked ? host.stream().map(Role::id).collect(Collectors.joining("+")) : "")
			.toList();
	}

	private static List<Object> outline(Evaluation evaluation) {
		ClusterPlan plan = evaluation.plan();
		return List.of(plan.shape().id(), plan.synchronous(), OtherSite.of(plan).map((other) -> other.shape().size()),
				evaluation.requirements().stream().map((one) -> one.question() + " " + one.status()).toList());
	}

}
