package dev.pghaadvisor.web.api;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the OpenAPI description and the report endpoints. */
@PagesTest
class ApiTests {

	private static final String EXAMPLES = "All hosts and addresses are examples. "
			+ "Enter your own in the inventory before you install the files.";

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private JdbcClient database;

	/**
	 * After an intentional change, regenerate the description with {@code
	 * -Dgoldens=update}.
	 */
	@Test
	void theOpenApiDescriptionMatchesTheCode() throws IOException {
		JsonMapper mapper = JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
		ObjectNode drawn = (ObjectNode) mapper
			.readTree(this.mvc.get().uri("/drawn").exchange().getResponse().getContentAsByteArray());
		drawn.remove("servers");
		String text = mapper.writeValueAsString(drawn) + "\n";
		Path file = Path.of("src", "main", "resources", ApiDescription.FILE);
		if (System.getProperty("goldens", "").equals("update")) {
			Files.writeString(file, text);
		}
		assertThat(file).hasContent(text);
	}

	/** Clients are generated from these names. */
	@Test
	void releasedFieldsStayInTheOpenApiDescription() throws IOException {
		JsonNode schemas = JsonMapper.shared()
			.readTree(this.mvc.get().uri("/v3/api-docs").exchange().getResponse().getContentAsByteArray())
			.at("/components/schemas");
		assertThat(Files.readAllLines(Path.of("src/test/resources/stored/api-fields.txt"))).isNotEmpty()
			.allSatisfy((field) -> assertThat(schemas.at("/" + field.replace(".", "/properties/")).isMissingNode())
				.as(field)
				.isFalse());
	}

	@Test
	void theOpenApiDescriptionIsAlsoAvailableAsYaml() throws IOException {
		byte[] yaml = this.mvc.get().uri("/v3/api-docs.yaml").exchange().getResponse().getContentAsByteArray();
		byte[] json = this.mvc.get().uri("/v3/api-docs").exchange().getResponse().getContentAsByteArray();
		Map<String, Object> read = new Yaml().load(new String(yaml, StandardCharsets.UTF_8));
		assertThat(read).isEqualTo(JsonMapper.shared().readValue(json, Map.class));
	}

	@Test
	void theOpenApiDescriptionDefinesTheRequestBodies() {
		var description = assertThat(this.mvc.get().uri("/v3/api-docs")).hasStatusOk().bodyJson();
		for (String path : List.of("advice", "bundle.zip", "reports")) {
			description
				.extractingPath("$.paths['/api/v1/%s'].post.requestBody.content['application/json'].schema['$ref']"
					.formatted(path))
				.isEqualTo("#/components/schemas/Request");
		}
		description.extractingPath("$.components.schemas.Inventory.properties.virtualRouterId.maximum").isEqualTo(255);
		description.extractingPath("$.components.schemas.Inventory.properties.databaseLinkMbit.maximum")
			.isEqualTo(400_000);
		description.extractingPath("$.components.schemas.Inventory.properties.interface.example").isEqualTo("eth0");
		assertThat(this.mvc.post()
			.uri("/api/v1/advice")
			.contentType("application/json")
			.content("{\"answers\": " + RequestShape.EXAMPLE_ANSWERS + "}")).hasStatusOk();
	}

	@Test
	void listsAllSizesAndMarksTheRecommendedOne() {
		JsonNode advice = advice("{}");
		assertThat(advice.path("sizes")).hasSizeGreaterThan(1).allSatisfy((size) -> {
			assertThat(size.path("minutesPerYear").asDouble()).isPositive();
			assertThat(size.path("worstSeconds").asDouble()).isGreaterThan(size.path("expectedSeconds").asDouble());
			assertThat(size.path("recommended").asBoolean())
				.isEqualTo(size.path("footprint").asString().equals(advice.path("footprint").asString()));
		}).anyMatch((size) -> size.path("recommended").asBoolean());
	}

	@Test
	void blockedAdviceHasNoSize() {
		assertThat(
				advice("{\"availability\": \"99.999\", \"host-failures\": \"two\", \"hosts\": \"two\"}").path("sizes"))
			.isEmpty();
	}

	@Test
	void warnsAboutExampleAddresses() {
		String body = "{\"inventory\": {\"cluster\": \"orders\"}}";
		assertThat(post("advice", body)).bodyJson().extractingPath("$.notices").asArray().containsExactly(EXAMPLES);
		assertThat(post("reports", body)).bodyJson().extractingPath("$.notices").asArray().containsExactly(EXAMPLES);
		assertThat(post("bundle.zip", body)).hasHeader("Advisor-Notice", EXAMPLES);
	}

	@Test
	void omitsTheNoticeForRealHosts() {
		String body = """
				{"answers": {"backups": "own", "monitoring": "none"}, "inventory": {"vip": "10.8.0.10/24", "hosts": [{"address": "10.8.0.11"}, {"address": "10.8.0.12"},
					{"address": "10.8.0.13"}]}}""";
		assertThat(post("advice", body)).bodyJson().extractingPath("$.notices").asArray().isEmpty();
		assertThat(post("reports", body)).bodyJson().extractingPath("$.notices").asArray().isEmpty();
		assertThat(post("bundle.zip", body)).hasStatusOk().doesNotContainHeader("Advisor-Notice");
	}

	private MvcTestResult post(String path, String body) {
		return this.mvc.post().uri("/api/v1/" + path).contentType(MediaType.APPLICATION_JSON).content(body).exchange();
	}

	@Test
	void unchangedQuestionnaireReturnsNotModified() {
		String version = this.mvc.get()
			.uri("/api/v1/questionnaire")
			.exchange()
			.getResponse()
			.getHeader(HttpHeaders.ETAG);
		assertThat(version).isNotBlank();
		assertThat(this.mvc.get().uri("/api/v1/questionnaire").header(HttpHeaders.IF_NONE_MATCH, version))
			.hasStatus(304);
		assertThat(this.mvc.get().uri("/api/v1/questionnaire").header(HttpHeaders.IF_NONE_MATCH, "\"other\""))
			.hasStatusOk();
	}

	private JsonNode advice(String answers) {
		MvcTestResult result = this.mvc.post()
			.uri("/api/v1/advice")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"answers\": " + answers + "}")
			.exchange();
		assertThat(result).hasStatusOk();
		return JsonMapper.shared().readTree(result.getResponse().getContentAsByteArray());
	}

	@Test
	void storesNothingIfTheAcceptHeaderIsUnsupported() {
		long before = reports();
		assertThat(this.mvc.post()
			.uri("/api/v1/reports")
			.contentType(MediaType.APPLICATION_JSON)
			.accept(MediaType.TEXT_HTML)
			.content("{}")).hasStatus(406);
		assertThat(reports()).isEqualTo(before);
	}

	@Test
	void deletingAReportRequiresItsToken() {
		MvcTestResult created = this.mvc.post()
			.uri("/api/v1/reports")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{}")
			.exchange();
		assertThat(created).hasStatus(201);
		JsonNode answer = JsonMapper.shared().readTree(created.getResponse().getContentAsByteArray());
		String path = "/api/v1/reports/" + answer.path("token").asString();
		assertThat(this.mvc.delete().uri(path)).hasStatus(401)
			.hasContentType(MediaType.APPLICATION_PROBLEM_JSON)
			.hasHeader(HttpHeaders.WWW_AUTHENTICATE, "Bearer")
			.bodyJson()
			.extractingPath("$.instance")
			.isEqualTo(path);
		assertThat(this.mvc.delete().uri(path).header(HttpHeaders.AUTHORIZATION, "Bearer wrong")).hasStatus(403)
			.bodyJson()
			.extractingPath("$.detail")
			.asString()
			.contains("use the deletion token you received");
		assertThat(this.mvc.delete()
			.uri(path)
			.header(HttpHeaders.AUTHORIZATION, "bearer " + answer.path("deletionToken").asString())).hasStatus(204);
		assertThat(this.mvc.get().uri(path)).hasStatus(410)
			.bodyJson()
			.extractingPath("$.detail")
			.isEqualTo("This report was deleted.");
	}

	@ParameterizedTest
	@ValueSource(strings = { "\"3\"", "3", "\"Three\"" })
	void acceptsANumberForASpelledOutOptionId(String hosts) {
		assertThat(withHosts(hosts)).hasStatusOk();
	}

	@Test
	void omitsTheSuggestionWithoutACloseMatch() {
		assertThat(withHosts("\"4\"")).hasStatus(400)
			.bodyJson()
			.extractingPath("$.errors[0].message")
			.isEqualTo("'4' isn't an option");
	}

	private MvcTestResult withHosts(String hosts) {
		return this.mvc.post()
			.uri("/api/v1/advice")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"answers\": {\"hosts\": " + hosts + "}}")
			.exchange();
	}

	@Test
	void listsAtMostTwentyErrorsPerRequest() {
		String answers = IntStream.range(0, 500)
			.mapToObj((number) -> "\"q" + number + "\": 1")
			.collect(Collectors.joining(", ", "{", "}"));
		assertThat(this.mvc.post()
			.uri("/api/v1/advice")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"answers\": " + answers + "}")).hasStatus(400)
			.bodyJson()
			.extractingPath("$.errors.length()")
			.isEqualTo(20);
	}

	private long reports() {
		return this.database.sql("select count(*) from report").query(Long.class).single();
	}

	@Test
	void givesAVerdictAndAChangeForEachRequirement() {
		assertThat(post("advice", "{\"answers\": {\"rpo\": \"zero\", \"without-standby\": \"continue\"}}")).bodyJson()
			.extractingPath("$.requirements[0]")
			.asMap()
			.containsEntry("question", "rpo")
			.containsEntry("status", "missed")
			.containsEntry("fix", Map.of("without-standby", "stop"))
			.containsKey("reason");
	}

}
