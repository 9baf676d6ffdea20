package dev.pghaadvisor.web.language;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import dev.pghaadvisor.web.input.GivenAnswers;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.Cookie;
import org.assertj.core.api.AssertProvider;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResultAssert;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests every page in every language, using the answers that affect the page's text. */
@PagesTest
@Exhaustive
class TranslationTests {

	/** Code, names and text that is marked as English. */
	private static final Pattern UNTRANSLATED = Pattern.compile(
			"(?s)<(code|pre|textarea|script|style)\\b.*?</\\1>|<(\\w+)[^>]* (?:translate=\"no\"|lang=\"en\")[^>]*>.*?</\\2>|<span class=\"reason\">.*?</span>");

	private static final Pattern TEXT = Pattern
		.compile(">([^<]+)<| (?:aria-label|title|data-label|data-error|alt)=\"([^\"]+)\"");

	/**
	 * Common English words that are neither German nor parts of a name, and Thymeleaf's
	 * mark of a missing key.
	 */
	private static final Pattern ENGLISH = Pattern.compile(
			"[?]{2}|[{]\\d|(?<![\\p{L}\\d_./=-])(?<!= )(?![A-Z]{2})(?i:the|and|or|of|to|is|are|be|for|from|with|without|you|your|it|its|this|that|not|no|if|can|must|has|have|one|two|each|every|than|by|at|when|enter|hours?|days?|seconds?|minutes|database|writes|reads)(?![\\p{L}\\d_/=-]|[.]\\w)");

	/** A product, an error message of PostgreSQL's, and the title of the article. */
	private static final Pattern NAMES = Pattern
		.compile("Azure Database for|conflict with recovery|Patroni, Keepalived and HAProxy: [^?]*|Ordner second");

	private final Set<String> english = new TreeSet<>();

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private Advisor advisor;

	@Test
	void everySentenceOnEveryPageIsTranslated() throws IOException {
		pages().stream().distinct().forEach(this::german);
		for (int status : List.of(400, 403, 404, 410, 413, 429, 500, 503)) {
			inGerman(this.mvc.get()
				.uri("/error")
				.accept(MediaType.TEXT_HTML)
				.requestAttr(RequestDispatcher.ERROR_STATUS_CODE, status)
				.header(HttpHeaders.ACCEPT_LANGUAGE, "de")).hasStatus(status);
		}
		String created = Forms.create(this.mvc, "madeFor", "Ada").getResponse().getHeader(HttpHeaders.LOCATION);
		german(String.valueOf(created));
		this.advisor.questionnaire().questions().forEach((question) -> question.options().forEach((option) -> {
			changed("", question.id(), option.id());
			changed("read-scaling=now&criticality=revenue", question.id(), option.id());
		}));
		// Covers a rejected form and the report page as its author sees it.
		inGerman(this.mvc.post()
			.uri("/reports")
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.param("vip", "10.0.0.1")
			.param("purpose", "x".repeat(101))
			.header(HttpHeaders.ACCEPT_LANGUAGE, "de")).hasStatus(400);
		submitTypos();
		// Covers real hosts mixed with example values, and a file from an earlier
		// release.
		inGerman(this.mvc.post()
			.uri("/reports")
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.param("vip", "192.0.2.100/24")
			.param("hosts[0].address", "10.0.0.1")
			.param("hosts[1].address", "192.0.2.12")
			.param("hosts[2].address", "10.0.0.3")
			.header(HttpHeaders.ACCEPT_LANGUAGE, "de")).hasStatus(400);
		inGerman(this.mvc.post()
			.uri("/advice")
			.multipart()
			.file(new MockMultipartFile("file",
					Files.readAllBytes(Path.of("src/test/resources/stored/answers-first-release.yaml"))))
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.header(HttpHeaders.ACCEPT_LANGUAGE, "de")).hasStatusOk();
		given("size", "full-8");
		given("size", "simple-1");
		given("size", "simple-1", "hosts", "two", "backups", "own", "availability", "99.99");
		given("size", "simple-3", "read-scaling", "now");
		given("size", "simple-3", "hosts", "two");
		for (int count = 4; count <= 8; count++) {
			List<String> hosts = new ArrayList<>();
			for (int host = 0; host < count; host++) {
				hosts.addAll(List.of("hosts[" + host + "].name", "db" + host, "hosts[" + host + "].address",
						"192.0.2." + (host + 1)));
			}
			given(hosts.toArray(String[]::new));
		}
		inGerman(this.mvc.get()
			.uri(String.valueOf(created))
			.cookie(new Cookie("deletion", "mine"))
			.header(HttpHeaders.ACCEPT_LANGUAGE, "de")).hasStatusOk();
		assertThat(this.english).as("English on German pages").isEmpty();
	}

	@Test
	void theSweepRecognisesEnglish() {
		assertThat(
				englishIn("<p>Set up <b>the</b> Server</p><p title=\"Enter a name\">Der Host</p><code>not sure</code>"))
			.containsExactly("the", "Enter a name");
	}

	/** Requests advice for existing hosts or an existing cluster. */
	private void given(String... fields) {
		MultiValueMap<String, String> form = new LinkedMultiValueMap<>();
		for (int field = 0; field < fields.length; field += 2) {
			form.add(fields[field], fields[field + 1]);
		}
		inGerman(this.mvc.post()
			.uri("/advice")
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.params(form)
			.header(HttpHeaders.ACCEPT_LANGUAGE, "de")).hasStatusOk();
	}

	/** Requests the live update that follows a changed answer. */
	private void changed(String before, String question, String option) {
		assertThat(this.mvc.get()
			.uri(URI.create("/advisor?" + before + "&" + question + "=" + option))
			.header(HttpHeaders.ACCEPT_LANGUAGE, "de")
			.header("HX-Request", "true")
			.header("HX-Current-URL", "https://advisor.example.org/advisor?" + before)).hasStatusOk();
	}

	private List<String> pages() {
		List<String> pages = new ArrayList<>(
				List.of("/", "/advisor", "/rules", "/evidence", "/api", "/deleted", "/review", "/review/example",
						"/review/checks/failsafe-off", "/advice/files/hosts/pg1/etc/patroni/config.yml?beside=pg2",
						"/advice?assume-crash=often", "/advice?assume-crash=5", "/advisor?workload=huge"));
		this.advisor.questionnaire()
			.sections()
			.forEach((section) -> pages.add("/advisor?step=" + section.id() + "&storage=not-sure"));
		this.advisor.ruleBook().presets().forEach((preset) -> pages.add(advice(preset.answers())));
		this.advisor.ruleBook().situations().forEach((situation) -> pages.add(advice(situation.answers())));
		this.advisor.questionnaire()
			.questions()
			.forEach((question) -> question.options()
				.forEach((option) -> pages.add(advice(Map.of(question.id(), option.id())))));
		pages.addAll(seededAdvice());
		pages.addAll(pages.stream()
			.filter((page) -> page.startsWith("/advice?"))
			.map((page) -> page.replace("?", "/details?"))
			.toList());
		pages.addAll(List.of("/advice", "/advice/hosts?sites=two",
				"/advice/hosts?network=aws&existing-data=not-sure&extensions=preloaded", "/advice/hosts?hosts=two",
				"/advice?existing-data=same&hosts=two", "/advice/hosts?existing-data=same",
				"/advice/demo?pooler=session"));
		return pages;
	}

	/**
	 * The wizard derives answers, and some sentences only appear when several answers
	 * meet.
	 */
	private List<String> seededAdvice() {
		Random random = new Random(Long.getLong("advisor.translation.seed", 1));
		List<String> pages = new ArrayList<>(List.of(advice(Map.of("hosts", "two")), advice(Map.of("sites", "two"))));
		while (pages.size() < Sweep.cases(20, 150)) {
			Map<String, String> answers = new HashMap<>();
			for (Question question : this.advisor.questionnaire().questions()) {
				if (random.nextInt(4) == 0) {
					answers.put(question.id(), question.options().get(random.nextInt(question.options().size())).id());
				}
			}
			pages.add(advice(answers));
		}
		return pages;
	}

	private String advice(Map<String, String> answers) {
		return GivenAnswers.link("/advice", this.advisor.consult(answers, Map.of()).given());
	}

	private void german(String address) {
		inGerman(this.mvc.get().uri(URI.create(address)).header(HttpHeaders.ACCEPT_LANGUAGE, "de-CH, en;q=0.5"))
			.as(address)
			.hasHeader(HttpHeaders.CONTENT_LANGUAGE, "de")
			.bodyText()
			.contains("<html lang=\"de\"");
	}

	/** Sends a request, and notes the English in its page. */
	private MvcTestResultAssert inGerman(AssertProvider<MvcTestResultAssert> request) {
		MvcTestResultAssert result = assertThat(request);
		this.english.addAll(
				englishIn(new String(result.actual().getResponse().getContentAsByteArray(), StandardCharsets.UTF_8)));
		return result;
	}

	private static List<String> englishIn(String page) {
		return TEXT.matcher(UNTRANSLATED.matcher(page).replaceAll("<br>"))
			.results()
			.map((text) -> Objects.requireNonNullElse(text.group(1), text.group(2)).strip())
			.filter((text) -> ENGLISH.matcher(NAMES.matcher(text).replaceAll("")).find())
			.toList();
	}

	/** Enters each typo in every cluster field, including the fields of the add-ons. */
	private void submitTypos() {
		for (String typo : List.of("a?", "0", "10.8.0.0/33", "0.0.0.0/0", "10.8.0.5/24", "fe80::1", "all", "8 GHz",
				"64.000", "bob nodb", "bob app=owner", "bob app=all", "bob app 10.8.0.0/33",
				"a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q")) {
			var request = this.mvc.post()
				.uri("/reports")
				.contentType(MediaType.APPLICATION_FORM_URLENCODED)
				.with(SecurityMockMvcRequestPostProcessors.csrf())
				.param("backups", "s3")
				.param("extensions", "preloaded")
				.header(HttpHeaders.ACCEPT_LANGUAGE, "de");
			InventoryFields.ofCluster().forEach((field) -> request.param(field.id(), typo));
			inGerman(request).hasStatus(400);
		}
	}

}
