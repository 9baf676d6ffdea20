package dev.pghaadvisor.web.hosts;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLAnchorReplayingFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Reads YAML and JSON: Ansible inventories, Terraform's output and lists of objects. */
record TreeReader(Listing listing) {

	/** Aliases can make a short text describe a huge tree. */
	private static final YAMLMapper YAML = new YAMLMapper(YAMLAnchorReplayingFactory.builder()
		.streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(50_000).maxNestingDepth(20).build())
		.build());

	private static final Pattern SIGN = Pattern.compile(
			"(?m)\\A\\s*(\\{|\\[\\s*[{\"])|^\\h*(hosts|children):\\h*($|[{\\[#])|^\\h*- +[\\w\"]+: .*\\R\\h+[\\w\"]+: |^\\h*[\\w.-]+:\\h*\\R\\h+(ip|address|ansible_host|private_ip): ");

	private static final Pattern TERRAFORM = Pattern.compile("(?m)^[\\w-]+ += +(to\\w+\\()?[\\[{]");

	/** Returns false if the text isn't YAML or JSON, and refuses it if it is broken. */
	boolean read(String pasted) {
		String text = TERRAFORM.matcher(pasted).find() ? fromTerraform(pasted.lines().toList()) : pasted;
		if (!SIGN.matcher(text).find()) {
			return false;
		}
		try (JsonParser parser = YAML.createParser(text.replace("\t", "  "))) {
			YAML.readValues(parser, JsonNode.class).readAll().forEach((root) -> group("", root));
			return true;
		}
		catch (JacksonException ex) {
			// The parser's message would quote the line, which could contain a password.
			int line = (ex.getLocation() != null) ? ex.getLocation().getLineNr() : 0;
			throw new InvalidInputException(
					(line > 0) ? Message.of("hosts.bad-yaml-line", line) : Message.of("hosts.bad-yaml"));
		}
	}

	/** Rewrites Terraform's values as YAML, line for line. */
	private String fromTerraform(List<String> lines) {
		StringBuilder yaml = new StringBuilder("{");
		for (int index = 0; index < lines.size(); index++) {
			String line = lines.get(index).replaceAll("to[a-z]+\\(|(?<=[\\]}])\\)|(^|\\s)(#|//).*", "").strip();
			if (!line.isEmpty() && !lines.get(index).matches(".*[=\"\\[\\]{}].*")) {
				this.listing.skip(index, line);
				line = "";
			}
			yaml.append(line.replaceAll("(?<! ) *= *", ": ")).append(line.matches("|.*[\\[{,]") ? "\n" : ",\n");
		}
		return yaml.append('}').toString();
	}

	private void group(String group, JsonNode node) {
		if (node.isArray()) {
			hosts(group, node);
		}
		node.forEachEntry((name, value) -> {
			if (name.matches("hosts|hostvars|value")) {
				hosts(group, value);
			}
			else if (name.equals("vars")) {
				value.forEachEntry((variable, text) -> this.listing.groupVariable(group, variable, text.asString("")));
			}
			else if (name.equals("children")) {
				value.forEach((child) -> this.listing.child(group, child.asString("")));
				value.propertyNames().forEach((child) -> this.listing.child(group, child));
				value.forEachEntry(this::group);
			}
			else if (value.isArray() && name.contains("public") && node.has(name.replace("public", "private"))) {
				// It has other addresses of the same hosts, so it is listed as unused.
				this.listing.groupVariable("", name, "");
			}
			else if (isHost(value)) {
				this.listing.named(name, group).forEach((host) -> fill(host, "", value));
			}
			else if (!name.matches("type|sensitive")) {
				group(name.equals("_meta") ? "" : name, value);
			}
		});
	}

	private void hosts(String group, JsonNode node) {
		node.forEachEntry((name, value) -> this.listing.named(name, group).forEach((host) -> fill(host, "", value)));
		for (JsonNode item : node.isArray() ? node : List.of(node)) {
			if (!item.asString("").isEmpty()) {
				this.listing.named(item.asString(""), group);
			}
			else if (node.isArray() && (item.size() == 1 || !isHost(item))) {
				group(group, item);
			}
			else if (node.isArray()) {
				fill(this.listing.row("", group), "", item);
			}
		}
	}

	/** A host is an address, or has one among its own values. */
	private static boolean isHost(JsonNode node) {
		Predicate<String> isAddress = (name) -> Addresses.isColumn(Listing.key(name))
				&& Addresses.resemblesAddress(node.path(name).asString(""));
		return Addresses.resemblesAddress(node.asString(""))
				|| !node.has("hosts") && !node.has("value") && node.propertyNames().stream().anyMatch(isAddress);
	}

	private static void fill(ListedHost host, String name, JsonNode node) {
		host.put(name, node.asString(""));
		node.valueStream().filter((item) -> node.isArray()).forEach((item) -> fill(host, name, item));
		node.forEachEntry((inner, value) -> fill(host,
				name.matches("(?i)|tags|labels|vars") ? inner : name + "_" + inner, value));
	}

}
