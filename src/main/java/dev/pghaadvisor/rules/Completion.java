package dev.pghaadvisor.rules;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds the files, sources, settings and required questions from later releases to a
 * custom rules folder. Rules are added only as whole files, so a deleted rule stays
 * deleted.
 */
final class Completion {

	private final Map<String, JsonNode> own;

	private final Map<String, JsonNode> shipped;

	private final Set<String> addedFiles;

	/** The options of every question. */
	private final Map<String, Set<String>> options = new HashMap<>();

	/**
	 * Adds the missing parts to the rule files, modifying the parsed files in place.
	 * @param own all files by name, including those copied from the shipped rules
	 * @param shipped the files shipped with the advisor
	 * @param addedFiles names of the files copied from the shipped rules
	 */
	Completion(Map<String, JsonNode> own, Map<String, JsonNode> shipped, Set<String> addedFiles) {
		this.own = own;
		this.shipped = shipped;
		this.addedFiles = addedFiles;
	}

	/**
	 * Inserts a question after its predecessor. Falls back to the end of its section,
	 * then to the end of the questionnaire.
	 */
	static void place(JsonNode question, JsonNode sections) {
		JsonNode chosen = sections.path(sections.size() - 1);
		for (JsonNode section : sections) {
			chosen = section.path("section").equals(question.path("section")) ? section : chosen;
		}
		if (chosen.path("questions") instanceof ArrayNode questions) {
			int index = questions.size();
			for (int before = 0; before < questions.size(); before++) {
				index = questions.path(before).path("id").equals(question.path("after")) ? before + 1 : index;
			}
			questions.insert(index, question);
		}
	}

	/**
	 * Adds missing sources and settings, and the questions that the code or the added
	 * rules need.
	 */
	void complete(Set<String> read) {
		this.own.forEach((name, file) -> {
			if (!this.addedFiles.contains(name)) {
				EarlierKeys.addTo(file, this.shipped.values());
			}
		});
		dropTakenQuestions();
		keepOwnDefaults();
		add(RuleFiles.SOURCES, "id", List.of(file(this.own, RuleFiles.SOURCES)));
		add(RuleFiles.SETTINGS, "setting", this.own.values());
		this.own.values().forEach((file) -> {
			file.forEach((section) -> section.path("questions").forEach(this::learn));
			file.path("questions").forEach(this::learn);
		});
		Set<String> wanted = new HashSet<>(read);
		this.addedFiles.forEach((name) -> file(this.own, name).path("rules")
			.forEach((rule) -> wanted.addAll(rule.path("when").propertyNames())));
		for (JsonNode section : file(this.shipped, RuleFiles.QUESTIONNAIRE)) {
			String before = "";
			for (JsonNode question : section.path("questions")) {
				String id = question.path("id").asString("");
				if (wanted.contains(id) && !this.options.containsKey(id)) {
					((ObjectNode) question).set("section", section.path("section"));
					((ObjectNode) question).put("after", before);
					place(question, file(this.own, RuleFiles.QUESTIONNAIRE));
					learn(question);
				}
				before = id;
			}
		}
		Set<String> taken = this.own.entrySet()
			.stream()
			.filter((file) -> !this.addedFiles.contains(file.getKey()))
			.flatMap(
					(file) -> Stream.concat(file.getValue().valueStream(), file.getValue().path("rules").valueStream()))
			.map((rule) -> rule.path("id").asString(""))
			.collect(Collectors.toSet());
		EarlierKeys.dropFrom(this.own, this.options.keySet());
		this.addedFiles.forEach((name) -> dropUnknownOptions(file(this.own, name)));
		for (String name : this.addedFiles) {
			if (file(this.own, name).path("rules") instanceof ArrayNode rules) {
				rules.removeIf((rule) -> taken.contains(rule.path("id").asString("")) || !canFire(rule.path("when")));
			}
		}
	}

	/**
	 * Keeps the custom question if an added file defines a question with the same id. The
	 * added question and its rules are dropped.
	 */
	private void dropTakenQuestions() {
		Set<String> taken = this.own.entrySet()
			.stream()
			.filter((file) -> !this.addedFiles.contains(file.getKey()))
			.flatMap((file) -> file.getValue().findValues("questions").stream())
			.flatMap(JsonNode::valueStream)
			.map((question) -> question.path("id").asString(""))
			.collect(Collectors.toSet());
		for (String name : this.addedFiles) {
			if (file(this.own, name).path("questions") instanceof ArrayNode questions
					&& file(this.own, name).path("rules") instanceof ArrayNode rules) {
				List<String> dropped = questions.valueStream()
					.map((question) -> question.path("id").asString(""))
					.filter(taken::contains)
					.toList();
				questions.removeIf((question) -> dropped.contains(question.path("id").asString("")));
				rules.removeIf((rule) -> dropped.stream().anyMatch(rule.path("when")::has));
			}
		}
	}

	/**
	 * The shipped wizard.yaml must not overrule a default that the folder has changed.
	 */
	private void keepOwnDefaults() {
		if (!this.addedFiles.contains(RuleFiles.WIZARD)) {
			return;
		}
		Map<JsonNode, JsonNode> defaults = defaults(this.own);
		defaults.entrySet().removeAll(defaults(this.shipped).entrySet());
		for (JsonNode prompt : file(this.own, RuleFiles.WIZARD)) {
			if (defaults.containsKey(prompt.path("question"))) {
				((ObjectNode) prompt).remove("derive");
			}
		}
	}

	/** Each question's default, by its id. */
	private static Map<JsonNode, JsonNode> defaults(Map<String, JsonNode> files) {
		Map<JsonNode, JsonNode> defaults = new HashMap<>();
		files.values()
			.stream()
			.flatMap(EarlierKeys::questions)
			.forEach((question) -> defaults.put(question.path("id"), question.path("default")));
		return defaults;
	}

	private static JsonNode file(Map<String, JsonNode> files, String name) {
		return files.getOrDefault(name, MissingNode.getInstance());
	}

	private void add(String name, String key, Collection<JsonNode> files) {
		Set<String> there = files.stream()
			.flatMap((file) -> Stream.concat(file.valueStream(), file.path("settings").valueStream()))
			.map((entry) -> entry.path(key).asString(""))
			.collect(Collectors.toSet());
		if (file(this.own, name) instanceof ArrayNode entries) {
			file(this.shipped, name).valueStream()
				.filter((entry) -> entry.has(key) && !there.contains(entry.path(key).asString("")))
				.forEach(entries::add);
		}
	}

	private void learn(JsonNode question) {
		this.options.put(question.path("id").asString(""),
				question.path("options")
					.valueStream()
					.map((option) -> option.path("id").asString(""))
					.collect(Collectors.toSet()));
	}

	/**
	 * Removes options that a custom questionnaire lacks from a shipped file's conditions,
	 * fixes and presets.
	 */
	private void dropUnknownOptions(JsonNode file) {
		JsonNode entries = file.has("rules") ? file.path("rules") : file;
		for (JsonNode entry : entries) {
			entry.path("when").properties().forEach((condition) -> {
				Set<String> known = this.options.get(condition.getKey());
				if (known != null && condition.getValue() instanceof ArrayNode listed
						&& listed.valueStream().anyMatch((option) -> known.contains(option.asString("")))) {
					listed.removeIf((option) -> !known.contains(option.asString("")));
				}
			});
			Stream.concat(entry.findValues("fix").stream(), Stream.of(entry.path("answers")))
				.forEach(this::dropUnknownAnswers);
		}
		if (file instanceof ArrayNode list) {
			list.removeIf((entry) -> !canFire(entry.path("when")));
		}
	}

	private void dropUnknownAnswers(JsonNode answers) {
		if (answers instanceof ObjectNode map) {
			map.remove(map.propertyNames()
				.stream()
				.filter((id) -> !this.options.getOrDefault(id, Set.of()).contains(map.path(id).asString("")))
				.toList());
		}
	}

	/** Returns whether every option in a condition can be selected. */
	private boolean canFire(JsonNode when) {
		return when.properties()
			.stream()
			.allMatch((condition) -> condition.getKey().equals("design")
					|| condition.getKey().equals(Failover.CONDITION) && !this.options.containsKey(Failover.CONDITION)
					|| condition.getValue()
						.valueStream()
						.allMatch((option) -> this.options.getOrDefault(condition.getKey(), Set.of())
							.contains(option.asString(""))));
	}

}
