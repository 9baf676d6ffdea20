package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Evaluation;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.RoundTripTests;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.advice.layout.Subject;
import dev.pghaadvisor.bundle.AnswersFile;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.TypedInventory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A link, the API and the command line mean what the wizard means. */
@PagesTest
class OneMeaningTests {

	private static final JsonMapper JSON = JsonMapper.shared();

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private Drafts drafts;

	@Autowired
	private Advisor advisor;

	@TempDir
	private Path folder;

	@Test
	void seededAnswersGiveOneZipOnEveryWayInWithOrWithoutAVersion() throws IOException {
		Random random = SeededAnswers.random(20270105);
		int left = Sweep.cases(3, 60);
		while (left > 0) {
			Map<String, String> answers = SeededAnswers.next(random);
			if (this.advisor.evaluate(answers, Map.of()).plan() == null) {
				continue;
			}
			left--;
			String link = "/advice/bundle.zip?" + GivenAnswers.query(answers);
			byte[] wizard = Forms
				.post(this.mvc, "/advice/bundle.zip",
						clicked(answers).entrySet()
							.stream()
							.flatMap((field) -> Stream.of(field.getKey(), field.getValue()))
							.toArray(String[]::new))
				.getResponse()
				.getContentAsByteArray();
			assertThat(wizard).startsWith('P', 'K');
			assertThat(List.of(get(link), get(link + "&version=2"))).as("links of %s", answers)
				.allMatch((zip) -> Arrays.equals(zip, wizard));
			for (Map<String, Object> request : List.<Map<String, Object>>of(Map.of("answers", answers),
					Map.of("answers", answers, "version", 2))) {
				assertThat(send("bundle.zip", request)).as("API for %s", request).isEqualTo(wizard);
				assertThat(written(request)).as("command line for %s", request).isEqualTo(wizard);
			}
		}
	}

	@Test
	void aMissionCriticalDatabaseIsProtectedWithoutAnotherAnswer() throws IOException {
		ClusterPlan plan = file(Map.of("answers", Map.of("criticality", "mission-critical"))).advise(this.advisor)
			.recommendation()
			.plan();

		assertThat(plan.synchronous().strict()).isTrue();
		assertThat(plan.shape().addOns().backedUp()).isTrue();
		assertThat(plan.shape().addOns().monitoring()).isTrue();
		assertThat(plan.record()).containsEntry("interface", "auto");
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "hardware", "all" })
	void deriveIsAnUnknownQuestionEverywhere(String mode) {
		Map<String, Object> request = Map.of("answers", Map.of("derive", mode));

		assertThat(post("advice", request).at("/errors/0/field").asString()).isEqualTo("answers.derive");
		assertThat(this.mvc.get().uri("/advice/bundle.zip?derive=" + mode)).hasStatus(400);
		assertThat(this.mvc.get().uri("/advice?derive=" + mode)).bodyText().contains("derive&quot; doesn&#39;t exist");
		assertThatThrownBy(() -> file(request).advise(this.advisor)).hasMessageContaining("answers.derive");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/", "/advisor?rpo=zero", "/advice?hosts=two", "/advice/hosts?rpo=zero", "/advice/details",
			"/evidence", "/rules" })
	void linksAndFormsOnlyCarryWhatTheUserChose(String page) {
		assertThat(this.mvc.get().uri(page)).hasStatusOk()
			.bodyText()
			.doesNotContainPattern("(derive|version)(=|%3D)|name=.(derive|version)\"");
	}

	@Test
	void seededAnswersGiveOneClusterWithAndWithoutTheRecommendedHosts() throws IOException {
		Random random = SeededAnswers.random(20270111);
		List<String> wrong = new ArrayList<>();
		int left = Sweep.cases(3, 25);
		while (left > 0) {
			Map<String, String> answers = SeededAnswers.next(random);
			Draft wizard = this.drafts.ofLink(FormValues.of(clicked(answers)));
			if (wizard.recommendation().hasBundle()) {
				left--;
				compare(answers, wizard, wrong);
			}
		}
		assertThat(wrong).isEmpty();
	}

	private void compare(Map<String, String> answers, Draft wizard, List<String> wrong) throws IOException {
		Recommendation advised = wizard.recommendation();
		Map<String, Object> hosts = RoundTripTests.entered(advised.plan(), false);
		hosts.remove("design");
		Map<String, String> form = wizard.fields();
		form.putAll(TypedInventory.fields(hosts));
		Recommendation typed = this.drafts.ofForm(FormValues.of(form)).recommendation();
		Set<String> outlines = new TreeSet<>(List.of(outline(advised), outline(typed)));
		Set<Synchronous> modes = new HashSet<>(List.of(advised.plan().synchronous(), typed.plan().synchronous()));
		for (Map<String, Object> inventory : List.of(Map.<String, Object>of(), hosts)) {
			Map<String, Object> request = Map.of("answers", answers, "inventory", inventory);
			Recommendation printed = file(request).advise(this.advisor).recommendation();
			JsonNode sent = post("advice", request);
			outlines.addAll(List.of(outline(printed), outline(sent)));
			modes.add(printed.plan().synchronous());
			String sameHosts = "To meet it, use the %s design on %d hosts, with PostgreSQL on %d.".formatted(
					advised.advice().design().other().id(), advised.plan().hosts().size(),
					advised.plan().shape().nodes().databases());
			if (sent.path("requirements")
				.valueStream()
				.anyMatch((one) -> one.path("fix").isEmpty() && one.path("change").asString().startsWith(sameHosts))) {
				wrong.add(answers + " " + sameHosts);
			}
		}
		if (outlines.size() > 1 || modes.size() > 1 || typed.plan().inventory().isExample()) {
			wrong.add(answers + " " + outlines + " " + modes);
		}
	}

	/** The form sends every question, and lists those without a click. */
	private Map<String, String> clicked(Map<String, String> answers) {
		Map<String, String> form = new HashMap<>();
		Answers fresh = Answers.of(this.advisor.questionnaire(), form);
		this.advisor.questionnaire()
			.questions()
			.forEach((question) -> form.put(question.id(),
					fresh.derives(question.id()) ? "derived" : question.defaultOption()));
		form.put("preselected",
				fresh.options()
					.keySet()
					.stream()
					.filter((id) -> !answers.containsKey(id))
					.collect(Collectors.joining(" ")));
		form.putAll(answers);
		return form;
	}

	private static String outline(Recommendation advice) {
		return advice.plan().shape().size() + " " + advice.plan().shape().entry().id()
				+ advice.requirements().stream().map((one) -> one.question() + " " + one.status().id()).toList();
	}

	private static String outline(JsonNode advice) {
		return advice.path("footprint").asString() + " " + advice.path("entry").asString()
				+ advice.path("requirements")
					.valueStream()
					.map((one) -> one.path("question").asString() + " " + one.path("status").asString())
					.toList();
	}

	@Test
	void aRunningClusterKeepsWhatItsOwnFileNeverStated() throws IOException {
		Map<String, Object> hosts = Recommendations.hosts("", "", "");
		hosts.remove("backupHostAddress");
		Map<String, Object> built = new HashMap<>(hosts);
		built.putAll(Map.of("size", "simple-3", "entry", "keepalived"));
		Advised running = file(Map.of("answers", Map.of(), "inventory", built, "rulesVersion", "earlier"))
			.advise(this.advisor);
		ClusterPlan plan = running.recommendation().plan();

		assertThat(cluster(running)).isEqualTo("simple-3 async");
		assertThat(AnswersFile.yaml(file(Map.of("answers", Map.of(), "inventory", hosts)).advise(this.advisor, plan)
			.recommendation()
			.plan())).isEqualTo(AnswersFile.yaml(plan));
	}

	@Test
	void anEarlierStandbyWithoutRolesKeepsItsOwnBackupHost() throws IOException {
		Map<String, Object> inventory = Recommendations.hosts("", "", "");
		inventory.putAll(Map.of("size", "full-3", "entry", "keepalived", "standbyVip", "10.9.0.10/24", "standbyHosts",
				List.of("dr1 10.9.0.11", "dr2 10.9.0.12", "dr3 10.9.0.13", "vault 10.9.0.41")));
		Input generated = file(Map.of("answers", Map.of("sites", "distant", "backups", "host"), "inventory", inventory,
				"rulesVersion", "earlier"));
		ClusterPlan running = generated.advise(this.advisor).recommendation().plan();

		assertThat(AnswersFile.yaml(generated.advise(this.advisor, running).recommendation().plan()))
			.isEqualTo(AnswersFile.yaml(running))
			.contains("vault 10.9.0.41 roles=pgbackrest");
	}

	private static String cluster(Advised advised) {
		Evaluation evaluation = advised.recommendation().evaluation();
		return evaluation.decision(Subject.MACHINES).choice() + " " + evaluation.decision(Subject.REPLICATION).choice();
	}

	@Test
	void aChosenDesignKeepsItsModeWhenTheFormAddsHosts() {
		Map<String, String> form = this.drafts
			.ofLink(FormValues.of(Recommendations.answers("rpo=minutes&design=simple")))
			.fields();
		form.putAll(TypedInventory.fields(Recommendations.hosts("", "", "")));
		assertThat(this.drafts.ofForm(FormValues.of(form)).recommendation().plan().synchronous().on()).isFalse();
	}

	@Test
	void anUnknownVersionIsRefusedEverywhere() throws IOException {
		Map<String, Object> request = Map.of("version", 3, "answers", Map.of());
		assertThat(post("advice", request).at("/errors/0/field").asString()).isEqualTo("version");
		assertThat(post("advice", Map.of("version", List.of(2))).path("status").asInt()).isEqualTo(400);
		assertThat(post("advice?version=3", Map.of()).path("status").asInt()).isEqualTo(400);
		assertThat(this.mvc.get().uri("/advice/bundle.zip?version=3")).hasStatus(400);
		assertThat(this.mvc.get().uri("/advice?version=3")).bodyText().contains("Enter 2");
		assertThatThrownBy(() -> file(request).advise(this.advisor)).hasMessageContaining("Enter 2");
	}

	@Test
	void aDefaultThatWasGivenUpIsAConsequence() {
		Map<String, Object> request = Map.of("answers", Map.of("hosts", "one"));

		assertThat(outline(post("advice", request))).contains("rto consequence").doesNotContain("missed");
	}

	@Test
	void anUnmetTargetOnlyCountsIfItWasStated() {
		assertThat(this.mvc.get().uri("/advice?availability=99.9&team=none")).bodyText().contains("Missed:");
		assertThat(this.mvc.get().uri("/advice?team=none")).bodyText()
			.contains("No design reaches 99.9%")
			.doesNotContain("Missed:");
		assertThat(this.mvc.get().uri("/advice?availability=99.9&sites=one&preselected=sites"))
			.hasRedirectedUrl("/advice?availability=99.9");
	}

	private Input file(Map<String, Object> request) throws IOException {
		return new Input(Files.writeString(this.folder.resolve("answers.yaml"), JSON.writeValueAsString(request)));
	}

	private JsonNode post(String route, Map<String, Object> request) {
		return JSON.readTree(send(route, request));
	}

	private byte[] send(String route, Map<String, Object> request) {
		return this.mvc.post()
			.uri("/api/v1/" + route)
			.contentType(MediaType.APPLICATION_JSON)
			.content(JSON.writeValueAsString(request))
			.exchange()
			.getResponse()
			.getContentAsByteArray();
	}

	private byte[] get(String link) {
		return this.mvc.get().uri(link).exchange().getResponse().getContentAsByteArray();
	}

	private byte[] written(Map<String, Object> request) throws IOException {
		Path zip = this.folder.resolve("cluster.zip");
		Files.deleteIfExists(zip);
		assertThat(new CommandLine(new BundleCommand()).execute(file(request).file().toString(), "--output",
				zip.toString()))
			.isZero();
		return Files.readAllBytes(zip);
	}

}
