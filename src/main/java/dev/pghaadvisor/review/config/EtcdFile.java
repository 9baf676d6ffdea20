package dev.pghaadvisor.review.config;

import java.util.List;
import java.util.Map;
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
public record EtcdFile(Entry settings, boolean fragment, boolean yaml, Optional<ProcessEnvironment> container) {

	private static final Pattern FLAG = Pattern
		.compile("(?<!\\S)--?([a-z][a-z0-9-]{2,60})(?:[= ] {0,9}(?:\"([^\"]*)\"|'([^']*)'|([^\\s\\\\-][^\\s\\\\]*)))?");

	/** Reads a container's variables and command line. */
	static EtcdFile of(ProcessEnvironment service) {
		return new EtcdFile(settings(service, service.command()), service.incomplete(), false, Optional.of(service));
	}

	private static Entry settings(ProcessEnvironment service, List<Line> command) {
		Map<String, Entry> settings = service.options("ETCD_");
		command.forEach((line) -> read(line, settings));
		return Entry.of(service.line(), settings);
	}

	private static void read(Line line, Map<String, Entry> settings) {
		FLAG.matcher(line.text())
			.results()
			.forEach((found) -> settings.put(found.group(1), ProcessEnvironment.value(line, found, "true")));
		// The hidden end of a command can hold more flags.
		if (line.isCut() && line.text().contains("--")
				&& !line.text().strip().matches("--initial-cluster-token\\W+hidden\\W+")) {
			settings.put("hidden", Entry.of(line.with("--"), ""));
		}
	}

	static EtcdFile parse(Passage passage, ProcessEnvironment service) {
		List<Line> command = passage.code()
			.stream()
			.filter((line) -> !line.text().matches("Exec(StartP|Stop|Reload).*"))
			.map((line) -> line.with(line.text().split("\\s#", 2)[0]))
			.toList();
		// A unit can keep further settings in another file.
		boolean elsewhere = passage.code().stream().anyMatch((line) -> line.text().startsWith("EnvironmentFile="));
		return new EtcdFile(settings(service, command), passage.fragment() || elsewhere, false, Optional.empty());
	}

	public Entry at(String flag) {
		return this.settings.at(flag);
	}

	/** Returns whether an absent setting really is absent. */
	public boolean isWhole() {
		return !this.fragment && !at("hidden").isPresent() && at("listen-client-urls").isSet();
	}

	public Entry clientCertificates() {
		return at("client-cert-auth").or(at("client-transport-security/client-cert-auth"));
	}

	public String name() {
		return (isWhole() && !at("name").isSet()) ? "default" : at("name").text();
	}

	public String peerUrl() {
		return at("initial-advertise-peer-urls").text().split(",", 2)[0].strip();
	}

	/** The entries of {@code initial-cluster}, each as name=URL. */
	public List<String> peers() {
		return Stream.of(at("initial-cluster").text().split(","))
			.map(String::strip)
			.filter((peer) -> !peer.isEmpty())
			.toList();
	}

	/** An image can have listen URLs of its own, but it can't know the other members. */
	boolean isWholeContainer() {
		return !this.fragment && !at("hidden").or(at("config-file")).isPresent() && this.container
			.filter((service) -> service.definition().at("image").word().matches("(.*/)?etcd([:@].*)?")
					&& service.command().stream().allMatch((part) -> part.text().matches("\\s*(-.*|\\S*etcd\\s*)")))
			.isPresent();
	}

	boolean isEtcd() {
		return isWholeContainer() || this.settings.map().keySet().stream().anyMatch(YamlKeys.ETCD.keys()::contains);
	}

}
