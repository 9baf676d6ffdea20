package dev.pghaadvisor.web.landing;

import java.util.LinkedHashMap;
import java.util.Map;

import dev.pghaadvisor.web.input.Printable;
import dev.pghaadvisor.web.input.TypedInventory;
import dev.pghaadvisor.yaml.FileText;
import dev.pghaadvisor.yaml.YamlReader;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/**
 * The parsed content of a bundle's answers.yaml. The content is validated in the same way
 * as links and form input.
 *
 * @param answers the chosen option for each question, as written in the file
 * @param typed the form fields, as written in the file
 * @param rulesVersion the rules version that produced the file, or null if not specified
 */
record SavedAnswers(MultiValueMap<String, String> answers, MultiValueMap<String, String> typed,
		@Nullable String rulesVersion) {

	static final String FILE = "answers.yaml";

	/**
	 * Reads the file.
	 * @throws IllegalArgumentException if the file is invalid (the message includes the
	 * error's position)
	 */
	static SavedAnswers read(byte[] file) {
		YamlReader yaml = new YamlReader();
		JsonNode root = yaml.read(FILE, FileText.of(file));
		SavedAnswers saved = new SavedAnswers(new LinkedMultiValueMap<>(), new LinkedMultiValueMap<>(),
				root.path("rulesVersion").asStringOpt().orElse(null));
		Map<String, JsonNode> parts = fields(root, yaml);
		if (!parts.containsKey("answers")) {
			yaml.problem(root, "'answers:' is missing");
		}
		parts.forEach((name, part) -> {
			switch (name) {
				case "answers" -> fields(part, yaml).forEach((id, option) -> saved.answers.add(id, text(option, yaml)));
				case "inventory" -> fields(part, yaml).forEach((field, value) -> saved.keep(field, value, yaml));
				case "rulesVersion" -> {
					// This key has already been read.
				}
				default -> yaml.problem(part,
						"Unknown key '" + Printable.of(name) + "': use answers, inventory and rulesVersion");
			}
		});
		if (!yaml.problems().isEmpty()) {
			throw new IllegalArgumentException(yaml.problems().get(0));
		}
		return saved;
	}

	private void keep(String field, JsonNode value, YamlReader yaml) {
		if (value.isNull()) {
			return;
		}
		if (!value.isArray()) {
			this.typed.add(field, text(value, yaml));
			return;
		}
		if (!field.equals("hosts")) {
			this.typed.add(field,
					TypedInventory.joined(field, value.valueStream().map((item) -> text(item, yaml)).toList()));
			return;
		}
		for (int index = 0; index < value.size(); index++) {
			String prefix = "hosts[" + index + "].";
			fields(value.path(index), yaml).forEach((name, part) -> this.typed.add(prefix + name, text(part, yaml)));
		}
	}

	private static Map<String, JsonNode> fields(JsonNode node, YamlReader yaml) {
		Map<String, JsonNode> fields = new LinkedHashMap<>();
		if (!node.isObject()) {
			yaml.problem(node, "Key-value pairs are required here");
		}
		node.properties().forEach((field) -> fields.put(field.getKey(), field.getValue()));
		return fields;
	}

	private static String text(JsonNode node, YamlReader yaml) {
		if (node.isContainer()) {
			yaml.problem(node, "A single value is required here");
		}
		return node.asString("");
	}

}
