package dev.pghaadvisor.review.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;

/**
 * A YAML value with the line of its key.
 *
 * @param text a scalar's text, or empty
 */
public record Entry(Line line, String text, boolean quoted, Map<String, Entry> map, List<Entry> list) {

	public static final Entry ABSENT = of(Line.NONE, "");

	private static final Set<String> TRUE = Set.of("on", "true", "yes", "1");

	private static final Set<String> FALSE = Set.of("off", "false", "no", "0");

	private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");

	private static final Pattern PLACEHOLDER = Pattern
		.compile("(?s)(?!<hidden(-sample)?-\\d+>)<.*>|[*]+|[$][A-Z_\\d]+|[$][{(].*|[{].*[}]|%.*%");

	public static Entry of(Line line, String text) {
		return new Entry(line, text, false, Map.of(), List.of());
	}

	/** Follows a path such as {@code bootstrap/dcs/ttl}. */
	public Entry at(String path) {
		Entry entry = this;
		for (String key : path.split("/")) {
			entry = entry.map.getOrDefault(key, ABSENT);
		}
		return entry;
	}

	static Entry of(Line line, Map<String, Entry> map) {
		return new Entry(line, "", false, map, List.of());
	}

	/** A copy with another value at a path. */
	Entry with(String path, Entry value) {
		String[] keys = path.split("/", 2);
		Map<String, Entry> copy = new LinkedHashMap<>(this.map);
		copy.put(keys[0], (keys.length == 1) ? value : at(keys[0]).with(keys[1], value));
		return of(or(value).line, copy);
	}

	/** A list's items, or else the scalar itself. */
	List<Entry> items() {
		return this.text.isEmpty() ? this.list : List.of(this);
	}

	public Entry or(Entry other) {
		return isPresent() ? this : other;
	}

	public boolean isPresent() {
		return this.line.number() > 0;
	}

	public boolean isSet() {
		return !this.text.isEmpty() || !this.map.isEmpty() || !this.list.isEmpty();
	}

	public String word() {
		return this.text.strip().toLowerCase(Locale.ROOT);
	}

	public boolean isOn() {
		return TRUE.contains(word());
	}

	public boolean isOff() {
		return FALSE.contains(word());
	}

	public long number(long otherwise) {
		return NUMBER.matcher(word()).matches() ? Long.parseLong(word()) : otherwise;
	}

	/** Returns whether both have a value, neither is hidden, and they differ. */
	public boolean contradicts(Entry other) {
		return !this.text.equals(other.text)
				&& Stream.of(this.text, other.text).noneMatch((one) -> one.isEmpty() || isPlaceholder(one));
	}

	/** Returns whether placeholders leave it open that both values are the same. */
	public boolean mightDifferFrom(Entry other) {
		return !this.line.equals(other.line) && isSet() && other.isSet()
				&& (!this.text.equals(other.text) || this.text.matches("<hidden(-sample)?>|[*]+"));
	}

	/** The browser numbers the weak passwords that it hides, so those can be compared. */
	public static boolean isPlaceholder(String text) {
		return PLACEHOLDER.matcher(text).matches();
	}

	/** A copy with the other's values on top, at every level. */
	Entry overlaid(Entry other) {
		if (this.map.isEmpty() || other.map.isEmpty()) {
			return other;
		}
		Map<String, Entry> copy = new LinkedHashMap<>(this.map);
		other.map.forEach((key, value) -> copy.merge(key, value, Entry::overlaid));
		return of(this.line, copy);
	}

	public Stream<Address> remoteAddresses() {
		return addresses().stream().filter(Address::isRemote);
	}

	/** Reads a list or a comma-separated string. */
	public List<Address> addresses() {
		return Stream.concat(Stream.of(this), this.list.stream())
			.flatMap((one) -> Address.all(one.text).stream())
			.toList();
	}

	@Override
	public String toString() {
		return this.line.toString();
	}

}
