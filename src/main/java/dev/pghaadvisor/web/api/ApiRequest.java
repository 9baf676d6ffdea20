package dev.pghaadvisor.web.api;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.request.RequestVersion;
import dev.pghaadvisor.web.server.FilesParameter;
import dev.pghaadvisor.yaml.FileText;
import dev.pghaadvisor.yaml.YamlReader;
import jakarta.servlet.http.HttpServletRequest;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.MediaType;

/** Reads a request body, which is JSON or an answers.yaml. */
final class ApiRequest {

	static final int MAX_BYTES = ClusterRequest.MAX_BYTES;

	private static final int DEEPEST = 16;

	/** Maximum number of errors to report. */
	private static final int MAX_ERRORS = 20;

	private static final List<String> FIELDS = List.of("answers", "inventory");

	/** The key for the rules version in every bundle's answers.yaml. */
	private static final String RULES_VERSION = "rulesVersion";

	private static final JsonMapper JSON = JsonMapper
		.builder(JsonFactory.builder()
			.streamReadConstraints(StreamReadConstraints.builder()
				.maxNestingDepth(DEEPEST)
				.maxStringLength(MAX_BYTES)
				.maxNumberLength(100)
				.build())
			.enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
			.build())
		.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
		.build();

	private ApiRequest() {
	}

	/**
	 * Reads a request's body.
	 * @throws ApiRefusal if the body is longer than {@link #MAX_BYTES}, is malformed or
	 * doesn't match the documented format
	 * @throws IOException if the connection fails
	 */
	static ClusterRequest read(HttpServletRequest request) throws IOException {
		byte[] bytes = body(request);
		checkVersion(request);
		return isYaml(request) ? yaml(bytes, "") : json(tree(bytes));
	}

	/**
	 * @throws ApiRefusal if the URL's version doesn't exist
	 */
	static void checkVersion(HttpServletRequest request) {
		if (!RequestVersion.isValid(request.getParameter(RequestVersion.KEY))) {
			throw ApiRefusal.badRequest("The URL has an unknown version.", List.of(RequestVersion.UNKNOWN));
		}
	}

	private static boolean isYaml(HttpServletRequest request) {
		return MediaType.APPLICATION_YAML.isCompatibleWith(MediaType.parseMediaType(request.getContentType()));
	}

	/**
	 * Reads the requests "old" and "new". Each is an object, or the text of an
	 * answers.yaml.
	 */
	static List<ClusterRequest> readPair(HttpServletRequest request) throws IOException {
		byte[] bytes = body(request);
		checkVersion(request);
		JsonNode root = isYaml(request) ? yamlTree(bytes) : tree(bytes);
		List<String> sides = List.of("old", "new");
		if (root.size() != sides.size() || !sides.stream().allMatch(root::has)) {
			throw ApiRefusal.badRequest("The request doesn't match the documented format.",
					List.of(new InputError("", "Exactly these two fields are required", sides)));
		}
		return sides.stream()
			.map((side) -> root.path(side).isString()
					? yaml(root.path(side).asString().getBytes(StandardCharsets.UTF_8), "")
					: isYaml(request) ? yaml(bytes, "/" + side) : json(root.path(side)))
			.toList();
	}

	private static JsonNode yamlTree(byte[] bytes) {
		YamlReader yaml = new YamlReader();
		JsonNode root = yaml.read("body", FileText.of(bytes));
		yaml.firstProblem().ifPresent((problem) -> {
			throw ApiRefusal.badRequest("The request doesn't match the documented format.",
					List.of(InputError.among("", Printable.seen(problem), List.of("old", "new"))));
		});
		return root;
	}

	private static byte[] body(HttpServletRequest request) throws IOException {
		try (InputStream body = request.getInputStream()) {
			byte[] bytes = body.readNBytes(MAX_BYTES + 1);
			if (bytes.length > MAX_BYTES) {
				throw ApiRefusal.tooLarge(MAX_BYTES);
			}
			return bytes;
		}
	}

	private static ClusterRequest yaml(byte[] bytes, String pointer) {
		try {
			return AnswersYaml.read(AnswersYaml.NAME, bytes, pointer).request();
		}
		catch (IllegalArgumentException ex) {
			throw ApiRefusal.badRequest("The body isn't a valid answers.yaml.",
					List.of(new InputError("", String.valueOf(ex.getMessage()), FIELDS)));
		}
	}

	private static JsonNode tree(byte[] bytes) {
		try {
			return JSON.readTree(bytes);
		}
		catch (JacksonException ex) {
			throw ApiRefusal.badRequest("The body isn't valid JSON: " + where(ex), List.of(new InputError("",
					"The JSON is invalid, repeats a key, or is too long or too deeply nested", FIELDS)));
		}
	}

	private static ClusterRequest json(JsonNode root) {
		List<InputError> errors = new ArrayList<>();
		if (!root.isObject()) {
			errors.add(new InputError("", "A JSON object is required", FIELDS));
			throw ApiRefusal.badRequest("The body must be a JSON object.", errors);
		}
		root.propertyNames()
			.stream()
			.filter((name) -> !FIELDS.contains(name) && !name.equals(RULES_VERSION) && !name.equals(RequestVersion.KEY)
					&& !name.equals(FilesParameter.NAME))
			.forEach((name) -> errors.add(new InputError(Printable.of(name), "This field doesn't exist", FIELDS)));
		Optional<BundleKind> files = root.has(FilesParameter.NAME)
				? Named.find(BundleKind.class, root.path(FilesParameter.NAME).asString(""))
				: Optional.of(BundleKind.FULL);
		if (files.isEmpty()) {
			errors.add(FilesParameter.INVALID);
		}
		if (root.hasNonNull(RequestVersion.KEY)
				&& !RequestVersion.isValid(root.path(RequestVersion.KEY).asString(""))) {
			errors.add(RequestVersion.UNKNOWN);
		}
		Map<String, String> answers = answers(root.path("answers"), errors);
		Map<String, Object> inventory = inventory(root.path("inventory"), errors);
		if (!errors.isEmpty()) {
			throw ApiRefusal.badRequest("The request doesn't match the documented format.",
					errors.stream().limit(MAX_ERRORS).toList());
		}
		return new ClusterRequest(answers, InventoryRequest.of(inventory), root.path(RULES_VERSION).stringValue(null),
				files.orElseThrow());
	}

	private static Map<String, String> answers(JsonNode node, List<InputError> errors) {
		Map<String, String> answers = new LinkedHashMap<>();
		if (node.isMissingNode()) {
			return answers;
		}
		if (!node.isObject()) {
			errors.add(new InputError("answers", "An object with question ids and option ids is required",
					List.of("{}", "{\"criticality\": \"internal\"}")));
			return answers;
		}
		node.properties().forEach((entry) -> {
			if (entry.getValue().isString() || entry.getValue().isNumber()) {
				answers.put(entry.getKey(), entry.getValue().asString());
			}
			else {
				errors.add(new InputError("answers." + Printable.of(entry.getKey()),
						"A string is required: put the option in quotes", List.of("\"not-sure\"")));
			}
		});
		return answers;
	}

	@SuppressWarnings("unchecked")
	private static Map<String, Object> inventory(JsonNode node, List<InputError> errors) {
		if (node.isMissingNode()) {
			return Map.of();
		}
		if (!node.isObject()) {
			errors.add(new InputError("inventory", "An object is required", List.of("{}")));
			return Map.of();
		}
		return JSON.convertValue(node, LinkedHashMap.class);
	}

	private static String where(JacksonException ex) {
		return (ex.getLocation() == null) ? "at the start"
				: "line %d, column %d".formatted(ex.getLocation().getLineNr(), ex.getLocation().getColumnNr());
	}

}
