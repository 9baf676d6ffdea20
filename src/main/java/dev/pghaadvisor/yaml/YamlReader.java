package dev.pghaadvisor.yaml;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLParser;

/**
 * Reads YAML files and collects their problems, each with file, line and column. Rejects
 * aliases, tags and multiple documents, which keeps files explicit and prevents alias
 * bombs. Every scalar stays a string, including "99.9", "on" and "no".
 */
public final class YamlReader {

	private static final int LONGEST = 512 * 1024;

	private static final int DEEPEST = 20;

	/** Matches a tab used for indentation, except before a comment. */
	private static final Pattern TAB = Pattern.compile("(?m)^( *)\t[ \t]*[^\\s#]");

	private static final YAMLMapper YAML = YAMLMapper.builder().build();

	private static final JsonMapper RECORDS = JsonMapper.builder()
		.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
				DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
		.enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
		.propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
		.build();

	private final Map<JsonNode, String> places = new IdentityHashMap<>();

	private final List<Message> problems = new ArrayList<>();

	/**
	 * Reads a file. If the file is invalid, records the problem and returns a missing
	 * node.
	 */
	public JsonNode read(String file, String text) {
		try {
			return parse(file, text);
		}
		catch (InvalidInputException ex) {
			this.problems.add(InvalidInputException.reasonOf(ex));
		}
		catch (JacksonException ex) {
			// The last unindented line describes the error.
			String why = String.valueOf(ex.getOriginalMessage())
				.lines()
				.filter((line) -> !line.startsWith(" "))
				.reduce("unreadable", (before, last) -> last);
			this.problems.add(at(place(file, ex.getLocation()), Message.of("yaml.syntax", why)));
		}
		return MissingNode.getInstance();
	}

	private JsonNode parse(String file, String text) {
		if (text.length() > LONGEST) {
			throw refused(file + ": ", Message.of("yaml.too-long", LONGEST));
		}
		Matcher tab = TAB.matcher(text);
		if (tab.find()) {
			long line = text.substring(0, tab.start()).lines().count() + 1;
			throw refused(file + ":" + line + ":" + (tab.group(1).length() + 1) + ": ", Message.of("yaml.tabs"));
		}
		try (JsonParser parser = YAML.createParser(text)) {
			if (parser.nextToken() == null) {
				throw refused(file + ": ", Message.of("yaml.empty"));
			}
			JsonNode root = node(file, (YAMLParser) parser, 1);
			if (parser.nextToken() != null) {
				throw refused(file, parser, Message.of("yaml.documents"));
			}
			return root;
		}
	}

	private JsonNode node(String file, YAMLParser parser, int depth) {
		if (depth > DEEPEST) {
			throw refused(file, parser, Message.of("yaml.too-deep", DEEPEST));
		}
		if (parser.isCurrentAlias()) {
			throw refused(file, parser, Message.of("yaml.alias"));
		}
		if (parser.getObjectId() != null) {
			throw refused(file, parser, Message.of("yaml.anchor"));
		}
		if (parser.getTypeId() != null) {
			throw refused(file, parser, Message.of("yaml.tag"));
		}
		String place = place(file, parser.currentTokenLocation());
		JsonNode node;
		if (parser.currentToken() == JsonToken.START_OBJECT) {
			ObjectNode object = JsonNodeFactory.instance.objectNode();
			while (parser.nextToken() != JsonToken.END_OBJECT) {
				String key = parser.currentName();
				if (object.has(key)) {
					throw refused(file, parser, Message.of("yaml.key-twice", key));
				}
				parser.nextToken();
				object.set(key, node(file, parser, depth + 1));
			}
			node = object;
		}
		else if (parser.currentToken() == JsonToken.START_ARRAY) {
			ArrayNode array = JsonNodeFactory.instance.arrayNode();
			while (parser.nextToken() != JsonToken.END_ARRAY) {
				array.add(node(file, parser, depth + 1));
			}
			node = array;
		}
		else {
			String text = parser.getString();
			boolean nothing = parser.currentToken() == JsonToken.VALUE_NULL || "~".equals(text);
			// Create a new node each time, because positions are looked up by identity.
			node = nothing ? new NullNode() {
			} : new StringNode(text);
		}
		this.places.put(node, place);
		return node;
	}

	private static InvalidInputException refused(String file, JsonParser parser, Message problem) {
		return refused(place(file, parser.currentTokenLocation()), problem);
	}

	private static InvalidInputException refused(String place, Message problem) {
		return new InvalidInputException(at(place, problem));
	}

	private static Message at(String place, Object problem) {
		return Message.joined("", List.of(place, problem));
	}

	private static String place(String file, @Nullable TokenStreamLocation location) {
		return (location == null || location.getLineNr() < 1) ? file + ": "
				: file + ":" + location.getLineNr() + ":" + location.getColumnNr() + ": ";
	}

	/** Records a problem with an entry, including the entry's id if present. */
	public void problem(JsonNode entry, String message) {
		problem(entry, entry, message);
	}

	public void problem(JsonNode entry, Message message) {
		problem(entry, entry, message);
	}

	private void problem(JsonNode entry, JsonNode wrong, Object message) {
		String id = entry.path("id").asString(entry.path("setting").asString(""));
		this.problems.add(at(this.places.getOrDefault(wrong, "") + (id.isEmpty() ? "" : "'" + id + "': "), message));
	}

	/**
	 * Binds an entry to a record. If binding fails, records the problem and returns null.
	 */
	public <T> @Nullable T bind(JsonNode entry, Class<T> type) {
		int before = this.problems.size();
		rejectEmpty(entry, entry);
		try {
			return (this.problems.size() == before) ? RECORDS.treeToValue(entry, type) : null;
		}
		catch (DatabindException ex) {
			JsonNode named = entry;
			JsonNode wrong = entry;
			String name = "";
			for (JacksonException.Reference step : ex.getPath()) {
				JsonNode next = (step.getPropertyName() != null) ? wrong.path(step.getPropertyName())
						: wrong.path(step.getIndex());
				name = (step.getPropertyName() != null) ? step.getPropertyName() : name;
				if (next.isMissingNode() || next.isNull()) {
					problem(named, wrong, "Missing '" + name + "' beside " + String.join(", ", wrong.propertyNames()));
					return null;
				}
				wrong = next;
				named = wrong.has("id") ? wrong : named;
			}
			problem(named, wrong, explained(name, ex));
			return null;
		}
	}

	private void rejectEmpty(JsonNode entry, JsonNode node) {
		if ((node.isArray() && node.isEmpty()) || (node.isString() && node.asString().isBlank())) {
			problem(entry, node, "A value is empty");
		}
		node.forEach((inner) -> rejectEmpty(entry, inner));
	}

	private static String explained(String name, DatabindException ex) {
		if (ex instanceof UnrecognizedPropertyException unknown) {
			List<String> valid = Objects.requireNonNull(unknown.getKnownPropertyIds())
				.stream()
				.map(String::valueOf)
				.toList();
			return "Unknown key '" + name + "': " + Nearest.hint(name, valid);
		}
		if (ex instanceof ValueInstantiationException && ex.getCause() != null) {
			return String.valueOf(ex.getCause().getMessage());
		}
		Class<?> wanted = (ex instanceof MismatchedInputException mismatch) ? mismatch.getTargetType() : Object.class;
		return (name.isEmpty() ? "An entry" : "'" + name + "'") + " needs "
				+ ((wanted == String.class) ? "text" : (wanted == int.class) ? "a whole number"
						: wanted.isEnum()
								? "one of " + Arrays.toString(wanted.getEnumConstants()).toLowerCase(Locale.ROOT)
								: Collection.class.isAssignableFrom(wanted) ? "a list" : "key-value pairs");
	}

	/** The entries by name, in file order. Duplicate names are reported as problems. */
	public Map<String, JsonNode> named(Stream<JsonNode> entries, String key) {
		Map<String, JsonNode> named = new LinkedHashMap<>();
		entries.forEach((entry) -> {
			JsonNode other = named.putIfAbsent(entry.path(key).asString(""), entry);
			if (other != null) {
				problem(entry, "This name is already used in " + file(other));
			}
		});
		return named;
	}

	/** Binds every valid entry to a record. */
	public <T> List<T> bind(Map<String, JsonNode> entries, Class<T> type) {
		return entries.values().stream().flatMap((entry) -> Stream.ofNullable(bind(entry, type))).toList();
	}

	/** Returns a value's position as {@code FILE:LINE:COLUMN: }. */
	public String place(JsonNode node) {
		return this.places.getOrDefault(node, "");
	}

	/** Name of the file that contains a value. */
	public String file(JsonNode node) {
		return this.places.getOrDefault(node, "").replaceFirst(":.*", "");
	}

	/** All problems found in the files so far. */
	public List<String> problems() {
		return this.problems.stream().map(Message::english).toList();
	}

	/** The first problem, for a page to show. */
	public Optional<Message> firstProblem() {
		return this.problems.stream().findFirst();
	}

}
