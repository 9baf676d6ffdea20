package dev.pghaadvisor.fuzz;

import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.StreamSupport;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Sends valid and invalid requests to the API. */
@PagesTest
@Exhaustive
class ApiFuzzTests {

	/**
	 * Non-ASCII characters are escaped so that requests can contain unpaired surrogates.
	 */
	private static final JsonMapper JSON = JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

	private final MockMvcTester mvc;

	@Autowired
	ApiFuzzTests(WebApplicationContext context) {
		this.mvc = Harmless.mvc(context);
	}

	@Test
	void acceptsEveryValidRequest() {
		Fuzz.each(15, (random) -> {
			Map<String, Object> body = ValidRequest.of(random).body();
			MockHttpServletResponse answer = post("advice", JSON.writeValueAsString(body));
			assertThat(answer.getStatus()).as(() -> text(answer) + body).isEqualTo(200);
		});
	}

	@Test
	void reportsInvalidFieldsAndKeepsThemOutOfFiles() {
		Fuzz.each(470, (random) -> {
			Hostile hostile = new Hostile(random);
			Map<String, Object> body = ValidRequest.of(random).body();
			String path = hostile.spoil(body);
			MockHttpServletResponse answer = post(path(random), JSON.writeValueAsString(body));
			if (answer.getStatus() == 400) {
				JsonNode errors = JSON.readTree(answer.getContentAsByteArray()).path("errors");
				assertThat(StreamSupport.stream(errors.spliterator(), false)
					.map((error) -> error.path("field").asString())).as("%s in %s", path, errors)
					.anyMatch((field) -> field.startsWith(path) || path.startsWith(field));
			}
		});
	}

	@Test
	void parsesOrRejectsACorruptBody() {
		Fuzz.each(370, (random) -> {
			Hostile hostile = new Hostile(random);
			String body = JSON.writeValueAsString(ValidRequest.of(random).body());
			post(path(random), hostile.damaged(body));
		});
	}

	@Test
	void unknownTokensGrantNoAccess() {
		Fuzz.each(25, (random) -> {
			Hostile hostile = new Hostile(random);
			assertThat(Harmless.check(this.mvc.get().uri("/api/v1/reports/{token}", hostile.text()).exchange())
				.getStatus()).isBetween(400, 404);
			assertThat(Harmless
				.check(this.mvc.delete()
					.uri("/api/v1/reports/{token}", "A".repeat(22))
					.header(HttpHeaders.AUTHORIZATION, "Bearer " + hostile.text())
					.exchange())
				.getStatus()).isBetween(400, 404);
		});
	}

	/** Generating a bundle takes much longer than any other request. */
	private static String path(RandomGenerator random) {
		return (random.nextInt(40) == 0) ? "bundle.zip" : "advice";
	}

	private MockHttpServletResponse post(String path, String body) {
		return Harmless.check(this.mvc.post()
			.uri("/api/v1/" + path)
			.contentType(MediaType.APPLICATION_JSON)
			.content(body)
			.exchange());
	}

	private static String text(MockHttpServletResponse answer) {
		return new String(answer.getContentAsByteArray());
	}

}
