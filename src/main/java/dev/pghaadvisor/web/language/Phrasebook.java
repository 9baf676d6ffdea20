package dev.pghaadvisor.web.language;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Translates text that has no key, sentence by sentence: that of code that doesn't use
 * {@link Message} yet. Unknown sentences, such as those in custom rules, stay in English.
 */
final class Phrasebook {

	private static final Pattern LETTER = Pattern.compile("\\p{L}");

	/** Name of a file, setting or host, which needs no translation. */
	private static final Pattern CODE = Pattern.compile("\\S*[\\d._/-]\\S*");

	/** Matches a decimal point, but not the multiple dots in addresses and versions. */
	private static final Pattern DECIMAL = Pattern.compile("(?<![\\d.])(\\d+)[.](\\d+)(?![\\d.])");

	/** A percent sign after a digit, where German needs a space. */
	private static final Pattern PERCENT = Pattern.compile("(?<=\\d)%");

	private static final Pattern SENTENCE_BOUNDARY = Pattern.compile("(?<=[.?!][”)]?)[ \\n](?=[\\p{L}\\d“\"(])");

	/**
	 * Maximum text length to match. Matching is slow, and no known phrase exceeds this
	 * limit.
	 */
	private static final int LONGEST = 1500;

	private static final long REMEMBERED = 20_000;

	private final Map<String, String> sentences = new HashMap<>();

	private final List<Phrase> phrases = new ArrayList<>();

	private final Cache<String, Optional<String>> translated = Caffeine.newBuilder().maximumSize(REMEMBERED).build();

	private final Consumer<String> unknown;

	/**
	 * Creates a phrasebook.
	 * @param pairs English texts mapped to their translations
	 * @param unknown receives untranslated sentences
	 * @throws IllegalArgumentException if a translation doesn't match its English text
	 */
	Phrasebook(Map<String, String> pairs, Consumer<String> unknown) {
		this.unknown = unknown;
		pairs.forEach((english, other) -> {
			if (Phrase.hasPlaceholders(english)) {
				this.phrases.add(new Phrase(english, other));
			}
			else {
				this.sentences.put(english, other);
			}
		});
		this.phrases.sort(Comparator.comparing(Phrase::letters).reversed());
	}

	/** Reads a language's translations. */
	static Map<String, String> read(Language language) {
		String name = "/languages/" + language.id() + ".json";
		try (InputStream file = Phrasebook.class.getResourceAsStream(name)) {
			if (file == null) {
				throw new IllegalStateException("No resource " + name);
			}
			return JsonMapper.shared().readValue(file, new TypeReference<LinkedHashMap<String, String>>() {
			});
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read " + name, ex);
		}
	}

	/** Adds a text and its sentences. Call this before the first translation. */
	void learn(String english, String other) {
		this.sentences.put(english, other);
		String[] ours = SENTENCE_BOUNDARY.split(english);
		String[] theirs = SENTENCE_BOUNDARY.split(other);
		for (int place = 0; ours.length == theirs.length && place < ours.length; place++) {
			this.sentences.putIfAbsent(ours[place], theirs[place]);
		}
	}

	/**
	 * Adds a pattern of {@link java.text.MessageFormat}, and each of its sentences.
	 */
	void learnFormat(String english, String other) {
		if (!english.contains("{")) {
			learn(english, other);
			// The hosts form ends each error with a full stop.
			this.sentences.putIfAbsent(english + ".", other + ".");
			return;
		}
		String[] ours = SENTENCE_BOUNDARY.split(english);
		String[] theirs = SENTENCE_BOUNDARY.split(other);
		for (int place = 0; ours.length > 1 && ours.length == theirs.length && place < ours.length; place++) {
			learnFormat(ours[place].replace("''", "'"), theirs[place].replace("''", "'"));
		}
		// An argument is translated if possible, and is otherwise a name.
		for (String gap : List.of("{a$1}", "{A$1}")) {
			this.phrases.add(new Phrase(phrase(english, gap), phrase(other, gap)));
			if (!english.endsWith(".")) {
				this.phrases.add(new Phrase(phrase(english, gap) + ".", phrase(other, gap) + "."));
			}
		}
		this.phrases.sort(Comparator.comparing(Phrase::letters).reversed());
	}

	private static String phrase(String format, String gap) {
		return format.replace("''", "'").replaceAll("[{]([0-9]),number,#}", "{n$1}").replaceAll("[{]([0-9])}", gap);
	}

	/** Translates the text, preserving leading and trailing whitespace. */
	String translate(String text) {
		String words = text.strip();
		if (words.isEmpty()) {
			return text;
		}
		int start = text.indexOf(words);
		return text.substring(0, start) + sentenceBySentence(words) + text.substring(start + words.length());
	}

	private String sentenceBySentence(String text) {
		Optional<String> whole = known(text);
		if (whole.isPresent()) {
			return whole.get();
		}
		List<String> result = new ArrayList<>();
		for (String sentence : SENTENCE_BOUNDARY.split(text)) {
			result.add(known(sentence).orElseGet(() -> {
				this.unknown.accept(sentence);
				return sentence;
			}));
		}
		return String.join(" ", result);
	}

	Optional<String> known(String text) {
		if (text.length() > LONGEST) {
			return Optional.ofNullable(this.sentences.get(text)).or(() -> inParts(text));
		}
		Optional<String> before = this.translated.getIfPresent(text);
		if (before == null) {
			before = find(text);
			this.translated.put(text, before);
		}
		return before;
	}

	private Optional<String> find(String text) {
		if (!LETTER.matcher(text).find()) {
			return Optional.of(PERCENT.matcher(DECIMAL.matcher(text).replaceAll("$1,$2")).replaceAll(" %"));
		}
		String sentence = this.sentences.get(text);
		if (sentence != null) {
			return Optional.of(sentence);
		}
		if (CODE.matcher(text).matches()) {
			return Optional.of(text);
		}
		for (Phrase phrase : this.phrases) {
			Optional<String> found = phrase.translate(text, this::known);
			if (found.isPresent()) {
				return found;
			}
		}
		return inParts(text);
	}

	/**
	 * Translates sentences or list items separately. Returns empty if any part has no
	 * translation.
	 */
	private Optional<String> inParts(String text) {
		return joined(" ", SENTENCE_BOUNDARY.split(text)).or(() -> joined("; ", text.split("; ")))
			.or(() -> joined(", ", text.split(", ")));
	}

	private Optional<String> joined(String between, String[] parts) {
		if (parts.length == 1) {
			return Optional.empty();
		}
		List<String> result = new ArrayList<>();
		for (String part : parts) {
			Optional<String> found = known(part);
			if (found.isEmpty()) {
				return Optional.empty();
			}
			result.add(found.get());
		}
		return Optional.of(String.join(between, result));
	}

}
