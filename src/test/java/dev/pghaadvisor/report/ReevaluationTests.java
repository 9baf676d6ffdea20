package dev.pghaadvisor.report;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.report.change.Difference;
import dev.pghaadvisor.report.change.EarlierReport;
import dev.pghaadvisor.report.change.Reevaluation;
import dev.pghaadvisor.report.view.ReportView;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Reevaluation}. */
class ReevaluationTests {

	private static final JsonMapper JSON = JsonMapper.builder().build();

	/** A report stores these, and all of them count as given. */
	private static final Map<String, String> SETTLED = Recommendations.simple().settled();

	private final Advisor advisor = Recommendations.ADVISOR;

	private final ReportWriter writer = new ReportWriter(this.advisor);

	private final Recommendation recommendation = Recommendations.ADVISOR.consult(SETTLED, Map.of());

	private final SortedMap<String, byte[]> files = files(this.recommendation);

	@Test
	void aCurrentReportHasNoDifferences() {
		Reevaluation today = Reevaluation.of(this.writer, earlier(SETTLED, null, this.files));
		assertThat(today.notes()).isEmpty();
		assertThat(today.differences()).isEmpty();
	}

	@Test
	void comparesOldResultsWithCurrentOnes() {
		ReportView then = changed((view) -> {
			view.put("headline", "The full design fits").put("design", "full");
			((ObjectNode) setting(view, "ttl")).put("value", "77");
			((ObjectNode) setting(view, "loop-wait")).put("name", "gone-since");
			((ObjectNode) view.path("warnings").get(0)).put("rule", "old-risk").put("message", "A risk of old.");
		});
		Reevaluation today = Reevaluation.of(this.writer, earlier(then, SETTLED, null, this.files));
		assertThat(today.differences())
			.contains(
					new Difference("Recommendation", "The full design fits",
							said("headline.build-simple.on", said("headline.hosts", 3))),
					new Difference("Setting gone-since", "10", "-"), new Difference("Setting loop-wait", "-", "10"),
					new Difference("Risk: old-risk", "A risk of old.", "-"))
			.anyMatch((difference) -> difference.what().equals("Setting ttl") && difference.then().equals("77"))
			.hasSize(6);
	}

	@Test
	void listsFilesThatWouldChange() {
		SortedMap<String, byte[]> other = files(Recommendations.full());
		Reevaluation today = Reevaluation.of(this.writer, earlier(SETTLED, null, other));
		assertThat(today.differences())
			.contains(new Difference("File hosts/lb1/etc/haproxy/haproxy.cfg", "present", "-"),
					new Difference("File hosts/pg1/etc/patroni/config.yml", "present", "different content"),
					new Difference("File hosts/pg1/etc/keepalived/keepalived.conf", "-", "new"))
			.noneMatch((difference) -> difference.what().equals("File ansible.cfg"));
	}

	@Test
	void listsObsoleteAnswersAndSkipsTheFileComparison() {
		Reevaluation today = Reevaluation.of(this.writer, earlier(Map.of("criticality", "internal", "failover-errors",
				"tolerated", "rto", "hour", "colour", "blue", "workload", "gigantic"), null, this.files));
		assertThat(today.notes()).containsExactlyInAnyOrder("The question \"colour\" is no longer asked.",
				"\"gigantic\" is no longer a valid answer to \"%s\". The default applies: %s."
					.formatted(question("workload").text(), question("workload").option("medium").label()));
		assertThat(today.differences()).isEmpty();
	}

	@Test
	void replacesAnIncompatibleInventoryWithExampleValues() {
		Reevaluation today = Reevaluation.of(this.writer,
				earlier(SETTLED, Map.of("hosts", List.of(Map.of("name", "pg1", "address", "192.0.2.11"))), this.files));
		assertThat(today.notes()).containsExactly(said("compare.hosts-invalid"));
	}

	private Question question(String id) {
		return this.advisor.ruleBook().questionnaire().question(id);
	}

	private SortedMap<String, byte[]> files(Recommendation recommendation) {
		SortedMap<String, byte[]> files = new TreeMap<>();
		this.writer.bundle(recommendation).files().forEach((path, file) -> files.put(path, file.bytes()));
		return files;
	}

	private EarlierReport earlier(Map<String, String> answers, @Nullable Map<String, Object> inventory,
			SortedMap<String, byte[]> files) {
		return earlier(this.writer.view(this.recommendation), answers, inventory, files);
	}

	private static EarlierReport earlier(ReportView view, Map<String, String> answers,
			@Nullable Map<String, Object> inventory, SortedMap<String, byte[]> files) {
		return new EarlierReport(view, answers, inventory, files);
	}

	private ReportView changed(Consumer<ObjectNode> change) {
		ObjectNode view = JSON.valueToTree(this.writer.view(this.recommendation));
		change.accept(view);
		return JSON.treeToValue(view, ReportView.class);
	}

	private static JsonNode setting(ObjectNode view, String name) {
		return view.path("settings")
			.valueStream()
			.filter((setting) -> setting.path("name").asString().equals(name))
			.findFirst()
			.orElseThrow();
	}

}
