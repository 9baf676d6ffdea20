package dev.pghaadvisor.rules;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Migrates a custom folder that was copied from an earlier release. Its files get the
 * keys that those releases kept in their code, and lose those that no longer exist.
 */
final class EarlierKeys {

	private static final String ONLY_WITH_PLAYBOOKS = "only-with-playbooks";

	private static final String DERIVE = "derive";

	private static final String ON_REQUEST = "on-request";

	/** Names of the playbooks, their guides and the hosts' programs. */
	private static final Pattern PLAYBOOKS = Pattern.compile("[a-z][.]yml|[A-Z][.]md|pg-ha-");

	private EarlierKeys() {
	}

	/** Changes the parsed file in place. A key that the file has stays as it is. */
	static void addTo(JsonNode file, Collection<JsonNode> shipped) {
		questions(file).forEach((own) -> shipped.stream()
			.flatMap(EarlierKeys::questions)
			.filter((question) -> question.path("id").equals(own.path("id")))
			.forEach((question) -> Stream.of("later", "helps")
				.filter(question::has)
				.forEach((key) -> own.putIfAbsent(key, question.path(key)))));
		objects(file.has("rules") ? file.path("rules") : file)
			.filter((rule) -> !rule.has(ONLY_WITH_PLAYBOOKS) && rule.has("then") && namesPlaybooks(rule))
			.forEach((rule) -> rule.put(ONLY_WITH_PLAYBOOKS, true));
	}

	/** Changes the parsed files in place. */
	static void dropFrom(Map<String, JsonNode> files, Set<String> questions) {
		for (JsonNode file : files.values()) {
			for (JsonNode entry : file) {
				// Presets asked for the suggestions that every request now gets.
				if (!questions.contains(DERIVE) && entry.path("answers") instanceof ObjectNode answers) {
					answers.remove(DERIVE);
				}
				// These suggestions never filled in an omitted answer.
				if (entry instanceof ObjectNode prompt && prompt.path(DERIVE) instanceof ObjectNode way
						&& way.has(ON_REQUEST) && way.remove(ON_REQUEST).asBoolean(false)) {
					prompt.remove(DERIVE);
				}
			}
		}
	}

	private static boolean namesPlaybooks(JsonNode rule) {
		return Stream.concat(rule.path("then").findValues("change").stream(), Stream.of(rule.path("because")))
			.anyMatch((text) -> PLAYBOOKS.matcher(text.asString("")).find());
	}

	static Stream<ObjectNode> questions(JsonNode file) {
		return file.findValues("questions").stream().flatMap(EarlierKeys::objects);
	}

	private static Stream<ObjectNode> objects(JsonNode list) {
		return list.valueStream().filter(ObjectNode.class::isInstance).map(ObjectNode.class::cast);
	}

}
