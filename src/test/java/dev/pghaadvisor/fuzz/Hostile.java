package dev.pghaadvisor.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Generates text that is dangerous unless it is quoted. */
public final class Hostile {

	/** Marks all generated text. No valid name contains a tilde. */
	public static final String MARK = "zq~x";

	/** The output that appears if a template evaluates the text as an expression. */
	static final String CALCULATED = Integer.toString(7919 * 7919);

	/**
	 * Suffixes for valid values. Each suffix tries to break out of the context it is
	 * written to.
	 */
	private static final List<String> TAILS = List.of("<zq~x>", "\" zq~x=\"", "' zq~x='", "&zq~x;", "</textarea><zq~x>",
			"--><zq~x>", "${7919*7919}zq~x", "[[${7919*7919}]]zq~x", "__${7919*7919}__::zq~x", "#{7919*7919}zq~x",
			"@if(true)zq~x", "{{ 7919*7919 }}zq~x", "{% zq~x %}", "{zq~x}", "%szq~x", "\nzq~x", "\r\nzq~x: 1",
			"\r\n\r\n<zq~x>", "\n  - zq~x", "\n  bind *:1 zq~x", ": zq~x", " #zq~x", "\tzq~x", "&zq~x *zq~x", "!!zq~x",
			", zq~x", "; zq~x", "$(zq~x)", "`zq~x`", "| zq~x", "> /zq~x", "\\zq~x", "'; zq~x --",
			"\"; DROP ROLE zq~x; --", "$$zq~x", "/zq~x", "/../../zq~x", "..\\zq~x", "\u0000zq~x", "\u0008zq~x",
			"\u001b[31mzq~x", "\u007fzq~x", "\u0085zq~x", "\u00a0zq~x", "\u2028zq~x", "\u202ezq~x", "\u2066zq~x",
			"\ufeffzq~x", "\uffffzq~x", "\ud800zq~x", "\udc00zq~x", "\ud83d\ude00zq~x", "\u0661zq~x", "%0d%0azq~x",
			"%zq~x", "zq~x");

	private static final List<String> SOUND = List.of("", "/", "a", "7", "pg1", "app", "192.0.2.7", "192.0.2.0/24",
			"billing billing=owner", "db.example.org", "30s", "../");

	private static final List<Object> OTHERWISE = Arrays.asList(null, true, false, 0, -1, 1.5, 1e300, Long.MAX_VALUE,
			List.of(), List.of(List.of(List.of())), Map.of(MARK, MARK));

	private final RandomGenerator random;

	public Hostile(RandomGenerator random) {
		this.random = random;
	}

	public <T> T one(List<T> all) {
		return all.get(this.random.nextInt(all.size()));
	}

	/** Returns a valid value with a hostile suffix. Some results are very long. */
	public String text() {
		StringBuilder text = new StringBuilder(one(SOUND));
		for (int tails = this.random.nextInt(3); tails >= 0; tails--) {
			text.append(one(TAILS));
		}
		if (this.random.nextInt(50) == 0) {
			text.append(one(List.of("x", "<", "\u202e", "1", "a.", " ", "${")).repeat(this.random.nextInt(9_000)));
		}
		return text.toString();
	}

	/** Returns hostile text or any other JSON value. */
	Object value() {
		return switch (this.random.nextInt(8)) {
			case 0 -> one(OTHERWISE);
			case 1 -> List.of(text());
			default -> text();
		};
	}

	/** Drops, duplicates, changes or adds some characters. */
	String damaged(String sound) {
		StringBuilder text = new StringBuilder(sound);
		for (int damages = this.random.nextInt(4); damages >= 0; damages--) {
			int from = this.random.nextInt(text.length() + 1);
			int to = Math.min(text.length(), from + 1 + this.random.nextInt(12));
			switch (this.random.nextInt(4)) {
				case 0 -> text.delete(from, to);
				case 1 -> text.insert(from, text.substring(from, to));
				case 2 -> text.insert(from, (char) this.random.nextInt(256));
				default -> text.insert(from, one(TAILS));
			}
		}
		return text.toString();
	}

	/**
	 * Makes one random change to the nested maps and lists.
	 * @return the API path of the hostile value, or an empty string if an entry was only
	 * removed or renamed
	 */
	String spoil(Map<String, Object> body) {
		List<Place> places = new ArrayList<>();
		body.forEach((key, value) -> Place.collect(places, body, key, key, value));
		Place place = one(places);
		switch (this.random.nextInt(10)) {
			case 0 -> place.remove();
			case 1 -> {
				place.remove();
				place.put(text(), place.value());
			}
			default -> {
				place.replace(value());
				return place.path();
			}
		}
		return "";
	}

	/**
	 * The position of a value.
	 *
	 * @param holder a map or a list
	 * @param key the map key or list index
	 */
	private record Place(Object holder, Object key, String path, Object value) {

		static void collect(List<Place> all, Object holder, Object key, String path, Object value) {
			all.add(new Place(holder, key, path, value));
			if (value instanceof Map<?, ?> map) {
				map.forEach((name, inner) -> collect(all, map, name, path + "." + name, inner));
			}
			else if (value instanceof List<?> list) {
				for (int index = 0; index < list.size(); index++) {
					collect(all, list, index, path + "[" + index + "]", list.get(index));
				}
			}
		}

		void remove() {
			if (this.holder instanceof List<?> list) {
				list.remove((int) this.key);
			}
			else {
				((Map<?, ?>) this.holder).remove(this.key);
			}
		}

		@SuppressWarnings("unchecked")
		void put(String name, Object value) {
			if (this.holder instanceof List<?> list) {
				((List<Object>) list).add(value);
			}
			else {
				((Map<String, Object>) this.holder).put(name, value);
			}
		}

		@SuppressWarnings("unchecked")
		void replace(Object value) {
			if (this.holder instanceof List<?> list) {
				((List<Object>) list).set((int) this.key, value);
			}
			else {
				((Map<Object, Object>) this.holder).put(this.key, value);
			}
		}

	}

}
