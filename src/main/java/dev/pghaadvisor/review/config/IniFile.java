package dev.pghaadvisor.review.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;

/** A postgresql.conf, a pgbackrest.conf or the state that {@code collect.sh} prints. */
public record IniFile(Passage.Kind kind, String hint, Entry root, boolean fragment) {

	private static final Pattern SETTING = Pattern
		.compile("\\s*+([\\w.*-]{1,100}+)\\s*+=?\\s*+(?:'(.*?)'\\s*+(?:#|$)|([^#]*+))");

	/** Settings before the first section are at the top. The last value wins. */
	static IniFile parse(Passage passage) {
		Map<String, Entry> top = new LinkedHashMap<>();
		Map<String, Entry> section = top;
		for (Line line : passage.statements()) {
			String text = line.text().strip();
			Matcher setting = SETTING.matcher(text);
			if (text.startsWith("[") && text.contains("]")) {
				section = new LinkedHashMap<>();
				top.put(text.substring(1, text.indexOf(']')), Entry.of(line, section));
			}
			else if (setting.lookingAt()) {
				// systemd adds up the lines of these settings.
				String repeat = setting.group(1).matches("Requires|Requisite|BindsTo|PartOf") ? " " + line.number()
						: "";
				section.put(setting.group(1).toLowerCase(Locale.ROOT) + repeat,
						Entry.of(line, Objects.toString(setting.group(2), setting.group(3)).strip()));
			}
			else if (passage.kind() == Passage.Kind.POSTGRESQL) {
				// PostgreSQL refuses a line without a name.
				top.putIfAbsent("", Entry.of(line, ""));
			}
		}
		return new IniFile(passage.kind(), passage.hint(), Entry.of(passage.first(), top), passage.fragment());
	}

	/** The settings of all sections whose name matches. */
	public List<Entry> all(String name) {
		Pattern pattern = Pattern.compile(name);
		return Stream.concat(Stream.of(this.root), this.root.map().values().stream())
			.flatMap((section) -> section.map().entrySet().stream())
			.filter((one) -> pattern.matcher(one.getKey()).matches())
			.map(Map.Entry::getValue)
			.toList();
	}

	@Override
	public String toString() {
		return this.root.toString();
	}

}
