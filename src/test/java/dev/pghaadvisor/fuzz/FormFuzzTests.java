package dev.pghaadvisor.fuzz;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.PagesTest;
import dev.pghaadvisor.web.input.TypedInventory;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.util.UriUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Sends valid and invalid forms, links and uploads in both languages. */
@PagesTest
@Exhaustive
class FormFuzzTests {

	private static final List<String> PAGES = List.of("/", "/advisor", "/advisor", "/advice", "/advice/hosts",
			"/advice/demo", "/advice/files/", "/advice/raw/", "/advice/bundle.zip", "/language/de", "/r/", "/rules/",
			"/reports");

	private static final List<String> PARAMETERS = List.of("criticality", "rto", "hosts", "network", "step", "a", "b",
			"since", "beside", "back", "assume-crash", "assume-mistake-minutes", "file");

	private static final List<String> HEAD = List.of("madeFor", "madeBy", "purpose");

	private final MockMvcTester mvc;

	@Autowired
	FormFuzzTests(WebApplicationContext context) {
		this.mvc = Harmless.mvc(context);
	}

	@Test
	void noLinkBreaksAPage() {
		Fuzz.each(18, (random) -> {
			Hostile hostile = new Hostile(random);
			String page = hostile.one(PAGES);
			StringBuilder address = new StringBuilder(page);
			if (page.endsWith("/")) {
				address.append(encoded(random.nextBoolean() ? "README.md" : hostile.text()));
			}
			for (int parameters = random.nextInt(4); parameters >= 0; parameters--) {
				address.append((address.indexOf("?") < 0) ? "?" : "&")
					.append(random.nextInt(8) == 0 ? encoded(hostile.text()) : hostile.one(PARAMETERS))
					.append("=")
					.append(encoded(random.nextInt(4) == 0 ? hostile.one(List.of("three", "30s", "aws", "3"))
							: hostile.text()));
			}
			var request = this.mvc.get()
				.uri(URI.create(address.toString()))
				.header(HttpHeaders.ACCEPT_LANGUAGE, language(hostile));
			if (random.nextInt(3) == 0) {
				request.header("HX-Request", "true").header("HX-Current-URL", hostile.text());
			}
			Harmless.check(request.exchange());
		});
	}

	@Test
	void redisplaysInvalidInputWithItsError() {
		Fuzz.each(18, (random) -> {
			Hostile hostile = new Hostile(random);
			ValidRequest request = ValidRequest.of(random);
			Map<String, String> fields = new LinkedHashMap<>(TypedInventory.fields(request.inventory()));
			String field = hostile.one(new ArrayList<>(fields.keySet()));
			fields.put(field, hostile.text());
			fields.putAll(request.answers());
			MockHttpServletResponse answer = post("/reports", fields, hostile);
			if (text(answer).contains("name=\"" + field + "\"")) {
				assertThat(text(answer)).contains("id=\"" + field.replaceAll("[\\[\\].]+", "-") + "-error\"");
			}
		});
	}

	@Test
	void coverPageTextStaysOnTheCoverPage() {
		Fuzz.each(2, (random) -> {
			Hostile hostile = new Hostile(random);
			MockHttpServletResponse created = post("/reports", Map.of(hostile.one(HEAD), hostile.text()), hostile);
			if (created.getStatus() == 303) {
				String report = created.getHeader(HttpHeaders.LOCATION);
				for (String page : List.of("", "/report.html", "/bundle.zip")) {
					assertThat(Harmless.check(this.mvc.get().uri(report + page).exchange()).getStatus()).isEqualTo(200);
				}
				this.mvc.post()
					.uri(report + "/delete")
					.cookie(created.getCookies())
					.with(SecurityMockMvcRequestPostProcessors.csrf())
					.exchange();
			}
		});
	}

	@Test
	void everyValidAnswersFileLoadsAgain() {
		Fuzz.each(4, (random) -> {
			ValidRequest request = ValidRequest.of(random);
			MockHttpServletResponse answer = load(yaml(request.body()), new Hostile(random));
			assertThat(answer.getStatus()).isEqualTo(200);
			assertThat(text(answer)).as(request.toString()).doesNotContain("aria-invalid", "were replaced");
		});
	}

	@Test
	void parsesOrRejectsAnArbitraryFile() {
		Fuzz.each(18, (random) -> {
			Hostile hostile = new Hostile(random);
			Map<String, Object> body = ValidRequest.of(random).body();
			if (random.nextBoolean()) {
				hostile.spoil(body);
				load(yaml(body), hostile);
			}
			else {
				load(hostile.damaged(yaml(body)), hostile);
			}
		});
	}

	private MockHttpServletResponse post(String path, Map<String, String> fields, Hostile hostile) {
		var request = this.mvc.post()
			.uri(path)
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.header(HttpHeaders.ACCEPT_LANGUAGE, language(hostile))
			.with(SecurityMockMvcRequestPostProcessors.csrf());
		fields.forEach(request::param);
		return Harmless.check(request.exchange());
	}

	private MockHttpServletResponse load(String file, Hostile hostile) {
		return Harmless.check(this.mvc.post()
			.uri("/advice")
			.multipart()
			.file(new MockMultipartFile("file", "answers.yaml", "application/yaml",
					file.getBytes(StandardCharsets.UTF_8)))
			.header(HttpHeaders.ACCEPT_LANGUAGE, language(hostile))
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.exchange());
	}

	private static String language(Hostile hostile) {
		return hostile.one(List.of("en", "de"));
	}

	private static String yaml(Map<String, Object> body) {
		DumperOptions options = new DumperOptions();
		options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
		options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
		return new Yaml(options).dump(body);
	}

	private static String encoded(String text) {
		return UriUtils.encode(text, StandardCharsets.UTF_8);
	}

	private static String text(MockHttpServletResponse answer) {
		return new String(answer.getContentAsByteArray(), StandardCharsets.UTF_8);
	}

}
