package dev.pghaadvisor.review.config;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;

/**
 * Reads the services of a Compose file
 * (https://docs.docker.com/reference/compose-file/services/).
 */
final class ComposeFile {

	private static final Pattern BEFORE_FLAG = Pattern.compile("\\s(?=--?[a-z])");

	/** With aliases, a short file could otherwise repeat a long value many times. */
	private static final int LONGEST_VALUE = 4000;

	private static final int MOST_FLAGS = 60;

	private final NavigableMap<Integer, Line> lines = new TreeMap<>();

	private final Entry services;

	private final List<ParsedPassage> environments;

	private final Set<Line> used = new HashSet<>();

	private final Map<String, Entry> defaults;

	/**
	 * @param environments the files of variables that were sent
	 */
	ComposeFile(Passage passage, Entry root, List<ParsedPassage> environments) {
		passage.code().forEach((line) -> this.lines.put(line.number(), line));
		this.services = root.at("services").or(root);
		this.environments = environments;
		this.defaults = environment(".env").orElse(Map.of());
	}

	List<ProcessEnvironment> services() {
		if (this.services.map().size() > Upload.MAX_FILES) {
			throw UnreadableInputException.tooManyFiles();
		}
		return this.services.map().entrySet().stream().map((one) -> service(one.getKey(), one.getValue())).toList();
	}

	/** Returns whether a file of variables only counts through these services. */
	boolean includes(ParsedPassage part) {
		return this.used.contains(part.passage().first());
	}

	private ProcessEnvironment service(String name, Entry own) {
		Entry extended = own.at("extends/file").isSet() ? Entry.ABSENT : this.services.map()
			.getOrDefault(own.at("extends/service").or(own.at("extends")).text(), Entry.ABSENT);
		boolean incomplete = own.at("extends").isSet() && (!extended.isSet() || extended.at("extends").isSet());
		Map<String, Entry> variables = new LinkedHashMap<>();
		for (Entry file : own.at("env_file")
			.or(extended.at("env_file"))
			.items()
			.stream()
			.limit(Upload.MAX_FILES)
			.toList()) {
			Optional<Map<String, Entry>> sent = environment(file.at("path").or(file).text());
			sent.ifPresent(variables::putAll);
			incomplete |= sent.isEmpty();
		}
		for (Entry environment : List.of(extended.at("environment"), own.at("environment"))) {
			environment.map()
				.entrySet()
				.stream()
				.limit(ProcessEnvironment.MOST_SETTINGS)
				.forEach((one) -> put(variables, one.getValue().line(), one.getKey(), one.getValue().text()));
			environment.list().stream().limit(ProcessEnvironment.MOST_SETTINGS).forEach((item) -> {
				String[] pair = item.text().substring(0, Math.min(item.text().length(), LONGEST_VALUE)).split("=", 2);
				put(variables, item.line(), pair[0], (pair.length == 2) ? pair[1] : "");
			});
		}
		List<Line> command = Stream.of("entrypoint", "command")
			.flatMap((key) -> flags(own.at(key).or(extended.at(key))))
			.toList();
		return new ProcessEnvironment(own.line().with(name + ":"), name, variables, command, own, incomplete);
	}

	/** A variable without a value comes from the shell that runs Compose. */
	private void put(Map<String, Entry> variables, Line line, String name, String value) {
		// A line in brackets holds other variables too.
		Line own = (value.length() < LONGEST_VALUE && (line.text().contains("[") || line.text().contains(" {")))
				? line.with(name + "=" + value) : line;
		variables.put(name,
				Entry.of(own, ProcessEnvironment.expand(value.isEmpty() ? "${" + name + "}" : value, this.defaults)));
	}

	private Stream<Line> flags(Entry command) {
		String text = command.items()
			.stream()
			.limit(2 * MOST_FLAGS)
			.map(Entry::text)
			.filter((word) -> word.length() < LONGEST_VALUE)
			.collect(Collectors.joining(" "));
		List<Line> below = this.lines.tailMap(command.line().number()).values().stream().limit(MOST_FLAGS).toList();
		return BEFORE_FLAG.splitAsStream(text.replace('\n', ' '))
			.filter((flag) -> !flag.isBlank())
			.limit(MOST_FLAGS)
			.map((flag) -> {
				Pattern name = Pattern.compile(Pattern.quote(flag.split("[= ]", 2)[0]) + "(?![\\w-])");
				return below.stream()
					.filter((line) -> name.matcher(line.text()).find())
					.findFirst()
					.orElse(command.line())
					.with(ProcessEnvironment.expand(flag, this.defaults));
			});
	}

	private Optional<Map<String, Entry>> environment(String path) {
		Optional<ParsedPassage> file = ParsedPassage.named(this.environments, path);
		file.ifPresent((part) -> this.used.add(part.passage().first()));
		return file.map((part) -> ((ProcessEnvironment) part.value()).variables());
	}

}
