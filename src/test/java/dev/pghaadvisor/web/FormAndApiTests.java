package dev.pghaadvisor.web;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static org.assertj.core.api.Assertions.assertThat;

/** The API builds the cluster that the form builds. */
@PagesTest
class FormAndApiTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void hostsInThreeSubnetsGetHaproxyAndNoInventedLoadBalancer() throws IOException {
		Map<String, String> answers = Map.of("network", "routed", "hosts", "three");
		assertThat(fromApi(answers, 3, true)).isEqualTo(fromForm(answers, 3, true))
			.contains("full-3")
			.doesNotContain("load-balancer: existing");
	}

	@Test
	@Exhaustive
	void seededRequestsGetTheSameAnswersFile() throws IOException {
		Random random = new Random(20261230);
		List<String> networks = List.of("routed", "routed", "other-cloud", "same-l2", "aws");
		int built = 0;
		int cases = Sweep.cases(15, 60);
		for (int number = 0; number < cases; number++) {
			Map<String, String> answers = SeededAnswers.next(random);
			answers.putAll(Map.of("network", networks.get(number % networks.size())));
			answers.remove("backups");
			ClusterPlan plan = Recommendations.ADVISOR.evaluate(answers, Map.of()).plan();
			if (plan != null) {
				int hosts = random.nextBoolean() ? plan.hosts().size() : 3;
				boolean apart = random.nextInt(3) == 0;
				String file = fromApi(answers, hosts, apart);
				assertThat(file).as("%s on %d hosts", answers, hosts).isEqualTo(fromForm(answers, hosts, apart));
				built += file.isEmpty() ? 0 : 1;
			}
		}
		assertThat(built).isGreaterThan(cases / 3);
	}

	private String fromApi(Map<String, String> answers, int hosts, boolean apart) throws IOException {
		Map<String, Object> inventory = new HashMap<>(fields());
		inventory.putAll(Map.of("hosts", hosts(hosts, apart), "design", "recommended"));
		return answersFile(this.mvc.post()
			.uri("/api/v1/bundle.zip")
			.contentType(MediaType.APPLICATION_JSON)
			.content(JsonMapper.shared().writeValueAsString(Map.of("answers", answers, "inventory", inventory)))
			.exchange());
	}

	/** The form also sends the design and the entry point that its page showed. */
	private String fromForm(Map<String, String> answers, int hosts, boolean apart) throws IOException {
		Map<String, String> form = new TreeMap<>(answers);
		form.putAll(fields());
		form.putAll(Map.of("addresses", "with", "design", "recommended", "entry",
				Recommendations.ADVISOR.evaluate(answers, Map.of()).plan().shape().entry().id()));
		List<Map<String, String>> rows = hosts(hosts, apart);
		rows.forEach(
				(row) -> row.forEach((name, value) -> form.put("hosts[" + rows.indexOf(row) + "]." + name, value)));
		List<String> pairs = new ArrayList<>();
		form.forEach((name, value) -> pairs.addAll(List.of(name, value)));
		String report = Forms.create(this.mvc, pairs.toArray(String[]::new)).getResponse().getHeader("Location");
		return (report != null) ? answersFile(this.mvc.get().uri(report + "/bundle.zip").exchange()) : "";
	}

	private static Map<String, String> fields() {
		return Map.of("vip", "10.8.0.10", "backupHostAddress", "10.8.0.41", "s3Endpoint", "s3.example.net", "s3Bucket",
				"shop-backups");
	}

	private static List<Map<String, String>> hosts(int count, boolean apart) {
		List<Map<String, String>> hosts = new ArrayList<>();
		for (int host = 0; host < count; host++) {
			hosts.add(Map.of("name", "db" + host, "address", "10.8." + (apart ? host : 0) + "." + (11 + host)));
		}
		return hosts;
	}

	/** Returns an empty text for a refusal. */
	private static String answersFile(MvcTestResult result) throws IOException {
		try (ZipInputStream zip = new ZipInputStream(
				new ByteArrayInputStream(result.getResponse().getContentAsByteArray()))) {
			for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
				if (entry.getName().matches("[^/]+/answers.yaml")) {
					return new String(zip.readAllBytes(), StandardCharsets.UTF_8);
				}
			}
		}
		return "";
	}

}
