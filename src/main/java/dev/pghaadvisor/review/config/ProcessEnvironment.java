package dev.pghaadvisor.review.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;

/**
 * The environment of one process: a Compose service, a systemd unit or a file of
 * variables.
 *
 * @param name the service's name, or empty outside Compose
 * @param command the command line, in parts that each start with a flag
 * @param definition the service's YAML
 * @param incomplete whether further variables are in a file that wasn't sent
 */
public record ProcessEnvironment(Line line, String name, Map<String, Entry> variables, List<Line> command,
		Entry definition, boolean incomplete) {

	static final int MOST_SETTINGS = 500;

	private static final Pattern VARIABLE = Pattern.compile(
			"\\b([A-Z][A-Z0-9_]{1,80}) {0,9}= {0,9}(?:\"([^\"]*+)\"(?!,)|'([^']*+)'(?!,)|([^\\s\"]\\S*?(?=\"?(?:\\s|$))|\\S*))");

	private static final Pattern REFERENCE = Pattern
		.compile("[$][{](\\w{1,80})(?::?-([^${}]{0,200}))?[}]|[$](\\w{1,80})");

	static ProcessEnvironment parse(Passage passage) {
		Map<String, Entry> variables = new LinkedHashMap<>();
		passage.code()
			.stream()
			.limit(MOST_SETTINGS)
			.forEach((line) -> VARIABLE.matcher(line.text().split("\\s#", 2)[0])
				.results()
				.limit(20)
				.forEach((found) -> variables.put(found.group(1), value(line, found, ""))));
		return new ProcessEnvironment(passage.first(), "", variables, List.of(), Entry.ABSENT, false);
	}

	/**
	 * Replaces references to variables. Unknown ones without a default stay as
	 * placeholders.
	 */
	static String expand(String text, Map<String, Entry> variables) {
		return (text.length() > 2000) ? text : REFERENCE.matcher(text).replaceAll((found) -> {
			Entry value = variables.getOrDefault(Objects.toString(found.group(1), found.group(3)), Entry.ABSENT);
			boolean secret = found.group().matches("(?i).*(pass|secret|token|key).*") && !found.group().equals(text);
			return Matcher.quoteReplacement((value.isSet() && !secret && value.text().length() < 400) ? value.text()
					: Objects.toString(found.group(2), found.group()));
		});
	}

	/** The value of a match that has one group for each way of quoting it. */
	static Entry value(Line line, MatchResult found, String absent) {
		return Entry.of(line.with(found.group()),
				Stream.of(found.group(2), found.group(3), found.group(4))
					.filter(Objects::nonNull)
					.findFirst()
					.orElse(absent));
	}

	/** A program's variables, by the name of their flag. */
	Map<String, Entry> options(String prefix) {
		Map<String, Entry> options = new LinkedHashMap<>();
		this.variables.forEach((name, value) -> {
			if (name.startsWith(prefix)) {
				options.put(name.substring(prefix.length()).toLowerCase(Locale.ROOT).replace('_', '-'), value);
			}
		});
		return options;
	}

	Entry variable(String key) {
		return this.variables.getOrDefault(key, Entry.ABSENT);
	}

	/** Returns whether the image, the build or the name mentions a program. */
	boolean runs(String program) {
		String image = this.definition.at("image").word();
		return Stream
			.of(this.name, image.substring(image.lastIndexOf('/') + 1), this.definition.at("build").word(),
					this.definition.at("build/context").word())
			.anyMatch((word) -> word.contains(program));
	}

	boolean isCalled(String member) {
		return !member.isEmpty() && (names().contains(member) || variable("PATRONI_NAME").text().equals(member));
	}

	/** The names by which other containers reach this one. */
	public List<String> names() {
		return List.of(this.name, this.definition.at("hostname").text(), this.definition.at("container_name").text());
	}

	/** The host's ports that lead to one of the container's. */
	public Set<String> publishedAs(String port) {
		return ports().map((one) -> one.split(":"))
			.filter((parts) -> parts.length > 1 && parts[parts.length - 1].equals(port))
			.map((parts) -> parts[parts.length - 2])
			.collect(Collectors.toSet());
	}

	/** Each mapping in the short form, as address:published:target. */
	private Stream<String> ports() {
		return this.definition.at("ports")
			.list()
			.stream()
			.limit(MOST_SETTINGS)
			.map((one) -> one.at("target").isSet()
					? one.at("host_ip").text() + ":" + one.at("published").text() + ":" + one.at("target").text()
					: one.text().replace("/tcp", ""));
	}

	/** Returns whether other hosts can reach one of the container's ports. */
	public boolean publishes(String port) {
		return this.definition.at("network_mode").word().equals("host") || ports()
			.anyMatch((one) -> (":" + one).endsWith(":" + port) && !one.matches("(127[.]|\\[?::1\\]?:).*"));
	}

	/** The source of each volume, by its path in the container. */
	public Map<String, String> mounts() {
		Map<String, String> mounts = new LinkedHashMap<>();
		for (Entry volume : this.definition.at("volumes").list().stream().limit(MOST_SETTINGS).toList()) {
			String text = volume.text();
			int colon = text.lastIndexOf(":/");
			if (colon > 0) {
				mounts.put(text.substring(colon + 1).split(":")[0], text.substring(0, colon));
			}
			else if (volume.at("source").isSet() || text.contains(":$")) {
				mounts.put(volume.at("target").text(), volume.at("source").text());
			}
		}
		return mounts;
	}

}
