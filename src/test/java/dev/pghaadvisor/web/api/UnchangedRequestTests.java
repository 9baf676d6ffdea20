package dev.pghaadvisor.web.api;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** A running cluster only changes where its request does. */
@PagesTest
class UnchangedRequestTests {

	private static final List<Map<String, Object>> FIELDS = List.of(Map.of("design", "simple"),
			Map.of("design", "full"), Map.of("design", "recommended"), Map.of("databaseSizeGb", 20),
			Map.of("probeThreshold", 3), Map.of("backupHostAddress", "10.8.0.41"),
			Map.of("standbyHosts", List.of("dr1 10.9.0.11")), Map.of("size", "simple-3"),
			Map.of("etcdEndpoints", List.of("https://10.8.1.1:2379")));

	@Autowired
	private MockMvcTester mvc;

	@Test
	void aRequestComparedWithItselfChangesNothing() throws IOException {
		int cases = Sweep.cases(4, 40);
		Random random = SeededAnswers.random(20270101);
		List<String> wrong = new ArrayList<>();
		for (int valid = 0; valid < cases;) {
			Map<String, String> answers = SeededAnswers.next(random);
			Map<String, Object> inventory = inventory(random);
			if (isValid(answers, inventory)) {
				valid++;
				Map<String, Object> request = Map.of("answers", answers, "inventory", inventory);
				JsonNode change = diff(request, request);
				if (!change.toString().contains("\"inputs\":[],\"settings\":[]") || !change.path("commands").isEmpty()
						|| !change.path("refusals").isEmpty()) {
					wrong.add(request + " " + change);
				}
			}
		}
		assertThat(wrong).isEmpty();
	}

	@Test
	void omittedAnswersStayAsRecorded() throws IOException {
		Map<String, Object> hosts = Recommendations.hosts("", "", "");
		JsonNode change = diff(Map.of("answers", Map.of("rto", "minutes"), "inventory", hosts),
				Map.of("answers", Map.of("criticality", "lab"), "inventory", hosts));
		assertThat(change.path("inputs").findValuesAsString("name"))
			.filteredOn(Recommendations.ADVISOR.questionnaire()::asks)
			.containsExactly("criticality");
	}

	@Test
	void aHostThatIsAddedLaterStillJoins() throws IOException {
		Map<String, String> answers = Map.of();
		assertThat(diff(Map.of("answers", answers, "inventory", Recommendations.hosts("", "", "")),
				Map.of("answers", answers, "inventory", Recommendations.hosts("", "", "", "")))
			.toString()).contains("Add db4");
	}

	private static Map<String, Object> inventory(Random random) {
		Map<String, Object> inventory = new HashMap<>();
		if (random.nextInt(4) > 0) {
			String[] roles = new String[(random.nextInt(3) == 0) ? 3 : 1 + random.nextInt(9)];
			Arrays.fill(roles, (random.nextInt(6) == 0) ? "postgresql+etcd" : "");
			inventory.putAll(Recommendations.hosts(roles));
			inventory.remove(random.nextBoolean() ? "backupHostAddress" : "");
		}
		FIELDS.stream().filter((field) -> random.nextInt(7) == 0).forEach(inventory::putAll);
		return inventory;
	}

	private static boolean isValid(Map<String, String> answers, Map<String, Object> inventory) {
		try {
			return Advised.of(Recommendations.ADVISOR, new ClusterRequest(answers, inventory, null))
				.recommendation()
				.hasBundle();
		}
		catch (InvalidInventoryException ex) {
			return false;
		}
	}

	private JsonNode diff(Map<String, Object> old, Map<String, Object> wanted) throws IOException {
		return JsonMapper.shared()
			.readTree(this.mvc.post()
				.uri("/api/v1/diff")
				.contentType(MediaType.APPLICATION_JSON)
				.content(JsonMapper.shared().writeValueAsString(Map.of("old", old, "new", wanted)))
				.exchange()
				.getResponse()
				.getContentAsString());
	}

}
