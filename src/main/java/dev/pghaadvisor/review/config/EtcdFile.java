package dev.pghaadvisor.review.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.paste.YamlKeys;

/**
 * One etcd member's settings, from YAML, variables or flags.
 *
 * @param settings the settings by the name of their flag
 */
public record EtcdFile(Entry settings, boolean fragment, boolean yaml, Optional<Service> container) {

	private static final Pattern VARIABLE = Pattern
		.compile("\\bETCD_([A-Z0-9_]{1,60})\\s{0,9}=\\s{0,9}(?:\"([^\"]*)\"|'([^']*)'|([^\\s\"]*))");

	private static final Pattern FLAG = Pattern
		.compile("(?<!\\S)--?([a-z][a-z0-9-]{2,60})(?:[= ] {0,9}(?:\"([^\"]*)\"|'([^']*)'|([^\\s\\\\-][^\\s\\\\]*)))?");

	EtcdFile(Entry settings, boolean fragment, boolean yaml) {
		this(settings, fragment, yaml, Optional.empty());
	}

	/** Reads a container's variables and command line. */
	static EtcdFile of(Service service) {
		Map<String, Entry> settings = new LinkedHashMap<>();
		service.variables().forEach((name, value) -> {
			if (name.startsWith("ETCD_")) {
				settings.put(flag(name.substring("ETCD_".length())), value);
			}
		});
		service.command().forEach((line) -> read(line, settings));
		return new EtcdFile(Entry.of(service.line(), settings), service.incomplete(), false, Optional.of(service));
	}

	private static String flag(String variable) {
		return variable.toLowerCase(Locale.ROOT).replace('_', '-');
	}

	private static void read(Line line, Map<String, Entry> settings) {
		Stream.concat(VARIABLE.matcher(line.text()).results(), FLAG.matcher(line.text()).results()).forEach((found) -> {
			String value = Stream.of(found.group(2), found.group(3), found.group(4))
				.filter(Objects::nonNull)
				.findFirst()
				.orElse("true");
			settings.put(flag(found.group(1)), Entry.of(line.with(found.group()), value));
		});
		// The hidden end of a command can hold more flags.
		if (line.isCut() && line.text().contains("--")
				&& !line.text().strip().matches("--initial-cluster-token\\W+hidden\\W+")) {
			settings.put("hidden", Entry.of(line.with("--"), ""));
		}
	}

	static EtcdFile parse(Passage passage) {
		Map<String, Entry> settings = new LinkedHashMap<>();
		passage.code()
			.stream()
			.filter((line) -> !line.text().matches("Exec(StartP|Stop|Reload).*"))
			.map((line) -> line.with(line.text().split("\\s#", 2)[0]))
			.forEach((line) -> read(line, settings));
		// A unit can keep further settings in another file.
		boolean elsewhere = passage.code().stream().anyMatch((line) -> line.text().startsWith("EnvironmentFile="));
		return new EtcdFile(new Entry(passage.first(), "", false, settings, List.of()), passage.fragment() || elsewhere,
				false);
	}

	public Entry at(String flag) {
		return this.settings.at(flag);
	}

	/** Returns whether an absent setting really is absent. */
	public boolean isWhole() {
		return !this.fragment && !at("hidden").isPresent() && at("listen-client-urls").isSet();
	}

	/** The entries of {@code initial-cluster}, each as name=URL. */
	public List<String> peers() {
		return Stream.of(at("initial-cluster").text().split(","))
			.map(String::strip)
			.filter((peer) -> !peer.isEmpty())
			.toList();
	}

	boolean isEtcd() {
		return this.settings.map().keySet().stream().anyMatch(YamlKeys.ETCD.keys()::contains);
	}

}
