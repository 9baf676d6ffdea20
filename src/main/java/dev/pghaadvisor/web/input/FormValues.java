package dev.pghaadvisor.web.input;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.util.StringUtils;
import org.springframework.web.util.UriComponentsBuilder;

/** The fields of a post or a link, as the browser sent them. */
public record FormValues(Map<String, List<String>> byName) {

	public static final FormValues EMPTY = new FormValues(Map.of());

	public FormValues {
		Map<String, List<String>> copy = new LinkedHashMap<>();
		byName.forEach((name, values) -> copy.put(name, List.copyOf(values)));
		copy.values().removeIf(List::isEmpty);
		byName = Collections.unmodifiableMap(copy);
	}

	public static FormValues of(Map<String, String> fields) {
		return new FormValues(MultiValueMap.fromSingleValue(fields));
	}

	/** Reads a URL's query string. Returns empty if the URL is malformed. */
	public static Optional<FormValues> ofLink(String address) {
		try {
			MultiValueMap<String, String> query = new LinkedMultiValueMap<>();
			UriComponentsBuilder.fromUriString(address)
				.build()
				.getQueryParams()
				.forEach((name, values) -> values.forEach((value) -> query.add(decoded(name), decoded(value))));
			return Optional.of(new FormValues(query));
		}
		catch (IllegalArgumentException _) {
			return Optional.empty();
		}
	}

	private static String decoded(@Nullable String text) {
		return (text == null) ? "" : StringUtils.uriDecode(text, StandardCharsets.UTF_8);
	}

	public boolean has(String name) {
		return this.byName.containsKey(name);
	}

	public boolean isFilled(String name) {
		return !text(name).isBlank();
	}

	/** Each ticked box sends one value. */
	public List<String> all(String name) {
		return this.byName.getOrDefault(name, List.of());
	}

	public @Nullable String first(String name) {
		return has(name) ? all(name).getFirst() : null;
	}

	/** A button's value comes after that of the hidden field with the earlier choice. */
	public String last(String name) {
		return has(name) ? all(name).getLast() : "";
	}

	public String text(String name) {
		return Objects.toString(first(name), "");
	}

	/** A copy with each field's first value. */
	public Map<String, String> toMap() {
		Map<String, String> fields = new LinkedHashMap<>();
		this.byName.forEach((name, values) -> fields.put(name, values.getFirst()));
		return fields;
	}

	public FormValues with(String name, String value) {
		return with(of(Map.of(name, value)));
	}

	public FormValues with(FormValues others) {
		Map<String, List<String>> changed = new LinkedHashMap<>(this.byName);
		changed.putAll(others.byName);
		return new FormValues(changed);
	}

	public FormValues without(String... names) {
		return without(List.of(names)::contains);
	}

	public FormValues without(Predicate<String> name) {
		Map<String, List<String>> changed = new LinkedHashMap<>(this.byName);
		changed.keySet().removeIf(name);
		return new FormValues(changed);
	}

	public FormValues only(Predicate<String> name) {
		return without(name.negate());
	}

}
