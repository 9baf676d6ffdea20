package dev.pghaadvisor.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.InvalidAnswersException;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.questionnaire.Section;
import dev.pghaadvisor.yaml.Nearest;
import dev.pghaadvisor.yaml.YamlReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Parses the rule files into a rule book or a list of problems. */
final class RuleBookReader {

	/** The top-level lists in an option file. */
	private static final List<String> LISTS = List.of("questions", "settings", "rules");

	private final RuleFiles files;

	/** Every question and setting that the code reads. An empty list skips the check. */
	private final Collection<Choice<?>> choices;

	private final YamlReader yaml = new YamlReader();

	private boolean complete;

	RuleBookReader(RuleFiles files, Collection<Choice<?>> choices) {
		this.files = files;
		this.choices = choices;
	}

	/** Fills in missing entries from the shipped rule files. */
	RuleBookReader completed() {
		this.complete = true;
		return this;
	}

	RuleBook read() throws RuleFileException {
		Map<String, JsonNode> roots = roots(this.files);
		stopOnProblems();
		if (this.complete) {
			Set<String> read = choices(Choice.Asked.class).map(Choice::id).collect(Collectors.toSet());
			new Completion(roots, roots(RuleFiles.bundled()), this.files.added()).complete(read);
		}
		Questionnaire questionnaire = questionnaire(roots);
		List<RuleSource> sources = this.yaml.bind(named(roots, RuleFiles.SOURCES), RuleSource.class);
		stopOnProblems();
		RuleReader reader = new RuleReader(this.yaml, questionnaire, sources);
		Map<String, JsonNode> settings = this.yaml.named(entries(roots).filter((one) -> one.has("setting")), "setting");
		reader.readDeclarations(settings);
		compareSettings(reader.declarations(), settings, roots);
		reader.readRules(this.yaml.named(entries(roots).filter((one) -> !one.has("setting")), "id"));
		Map<String, JsonNode> presets = named(roots, RuleFiles.PRESETS);
		Map<String, JsonNode> situations = named(roots, RuleFiles.SITUATIONS);
		RuleBook book = new RuleBook(questionnaire, reader.rules(), reader.declarations(),
				answered(presets, Preset.class, Preset::answers, questionnaire),
				answered(situations, Situation.class, Situation::answers, questionnaire), sources,
				this.files.version());
		stopOnProblems();
		List<String> contradictions = book.resolver().contradictions();
		if (!contradictions.isEmpty()) {
			throw new RuleFileException(contradictions);
		}
		return book;
	}

	private void stopOnProblems() throws RuleFileException {
		if (!this.yaml.problems().isEmpty()) {
			throw new RuleFileException(this.yaml.problems());
		}
	}

	private Map<String, JsonNode> roots(RuleFiles files) {
		Map<String, JsonNode> roots = new LinkedHashMap<>();
		files.texts().forEach((name, text) -> {
			JsonNode root = this.yaml.read(name, text);
			roots.put(name, root);
			if (!root.isMissingNode() && !root.isContainer()) {
				this.yaml.problem(root, "Expected a list");
			}
		});
		return roots;
	}

	private static JsonNode root(Map<String, JsonNode> roots, String name) {
		return roots.getOrDefault(name, MissingNode.getInstance());
	}

	private Map<String, JsonNode> named(Map<String, JsonNode> roots, String file) {
		return this.yaml.named(root(roots, file).valueStream(), "id");
	}

	/** Settings and rules, in order of evaluation. */
	private Stream<JsonNode> entries(Map<String, JsonNode> roots) {
		return Stream
			.concat(RuleFiles.RULES.stream().map((name) -> root(roots, name)),
					this.files.optionFiles()
						.stream()
						.map((name) -> root(roots, name))
						.flatMap((file) -> Stream.of(file.path("settings"), file.path("rules"))))
			.flatMap(JsonNode::valueStream);
	}

	private Questionnaire questionnaire(Map<String, JsonNode> roots) {
		JsonNode root = root(roots, RuleFiles.QUESTIONNAIRE);
		for (String name : this.files.optionFiles()) {
			JsonNode file = root(roots, name);
			file.propertyNames()
				.stream()
				.filter((key) -> !LISTS.contains(key))
				.forEach((key) -> this.yaml.problem(file, "Unknown key '" + key + "': " + Nearest.hint(key, LISTS)));
			file.path("questions").forEach((question) -> Completion.place(question, root));
		}
		Map<String, JsonNode> questions = this.yaml
			.named(root.valueStream().flatMap((section) -> section.path("questions").valueStream()), "id");
		Questionnaire questionnaire = new Questionnaire(
				this.yaml.bind(this.yaml.named(root.valueStream(), "section"), Section.class));
		Map<String, List<String>> options = new LinkedHashMap<>();
		for (Question question : questionnaire.questions()) {
			options.put(question.id(), question.options().stream().map(Option::id).toList());
		}
		if (this.yaml.problems().isEmpty()) {
			compare(Choice.Asked.class, options, questions, root);
		}
		return this.yaml.problems().isEmpty()
				? new Questionnaire(questionnaire.sections(), prompts(roots, questionnaire)) : questionnaire;
	}

	/** Skips prompts for questions or options that a custom folder has removed. */
	private List<Prompt> prompts(Map<String, JsonNode> roots, Questionnaire questionnaire) {
		return this.yaml.bind(this.yaml.named(root(roots, RuleFiles.WIZARD).valueStream(), "question"), Prompt.class)
			.stream()
			.filter((prompt) -> prompt.unknownIn(questionnaire).isEmpty())
			.toList();
	}

	private void compareSettings(List<Declaration> declarations, Map<String, JsonNode> settings,
			Map<String, JsonNode> roots) {
		Map<String, List<String>> values = new LinkedHashMap<>();
		declarations.forEach((declaration) -> values.put(declaration.key(), declaration.values()));
		compare(Choice.Ruled.class, values, settings, root(roots, RuleFiles.SETTINGS));
		List<String> read = choices(Choice.Ruled.class).map(Choice::id).toList();
		settings.forEach((key, node) -> {
			if (!read.isEmpty() && !read.contains(key)) {
				this.yaml.problem(node, "The advisor has no setting named '" + key + "': " + Nearest.hint(key, read));
			}
		});
	}

	private Stream<Choice<?>> choices(Class<?> kind) {
		return this.choices.stream().filter(kind::isInstance);
	}

	/** Rejects files that lack a required choice or offer unsupported values. */
	private void compare(Class<?> kind, Map<String, List<String>> declared, Map<String, JsonNode> nodes,
			JsonNode file) {
		choices(kind).forEach((choice) -> {
			if (!nodes.containsKey(choice.id())) {
				this.yaml.problem(file, "Missing '" + choice.id() + "', which the advisor requires");
			}
			declared.getOrDefault(choice.id(), List.of())
				.stream()
				.filter((word) -> choice.values().read(word).isEmpty())
				.forEach((word) -> this.yaml.problem(nodes.getOrDefault(choice.id(), file),
						"The advisor does not support '" + word + "': " + choice.values().hint(word)));
		});
	}

	/** Binds presets or situations, and validates their answers. */
	private <T> List<T> answered(Map<String, JsonNode> entries, Class<T> type, Function<T, Map<String, String>> answers,
			Questionnaire questionnaire) {
		List<T> all = new ArrayList<>();
		for (JsonNode entry : entries.values()) {
			T one = this.yaml.bind(entry, type);
			if (one != null) {
				all.add(one);
				try {
					Answers.of(questionnaire, answers.apply(one));
				}
				catch (InvalidAnswersException ex) {
					ex.errors().forEach((error) -> this.yaml.problem(entry, error.field() + ": " + error.message()));
				}
			}
		}
		return all;
	}

}
