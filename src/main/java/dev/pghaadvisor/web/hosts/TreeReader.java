package dev.pghaadvisor.web.hosts;

import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads YAML and JSON: Ansible inventories, the output of ansible-inventory and
 * Terraform, and lists of objects.
 */
final class TreeReader {

	/** Aliases can make a short text describe a huge tree. */
	private static final int MOST_STEPS = 50_000;

	private static final int DEEPEST = 20;

	private static final Pattern SIGN = Pattern.compile(
			"(?m)\\A\\s*(\\{|\\[\\s*[{\"])|^\\h*(hosts|children):\\h*($|[{\\[#])|^\\h*- +[\\w\"]+: .*\\R\\h+[\\w\"]+: |^\\h*[\\w.-]+:\\h*\\R\\h+(ip|address|ansible_host|private_ip): ");

	private static final Pattern TERRAFORM = Pattern.compile("(?m)^[\\w-]+ += +(to\\w+\\()?[\\[{]");

	private final Listing listing;

	private int steps;

	private TreeReader(Listing listing) {
		this.listing = listing;
	}

	/**
	 * Returns false if the text isn't YAML or JSON.
	 * @throws IllegalArgumentException if it is broken
	 */
	static boolean read(String pasted, Listing listing) {
		String text = TERRAFORM.matcher(pasted).find() ? fromTerraform(pasted, listing) : pasted;
		if (!SIGN.matcher(text).find()) {
			return false;
		}
		try {
			// Composing builds no objects, so tags such as !vault are harmless.
			TreeReader reader = new TreeReader(listing);
			new Yaml(new LoaderOptions()).composeAll(new StringReader(text.replace("\t", "  ")))
				.forEach((root) -> reader.group("", root, 0));
			return true;
		}
		catch (YAMLException ex) {
			// The parser's message would quote the line, which could contain a password.
			throw new IllegalArgumentException(
					(ex instanceof MarkedYAMLException marked && marked.getProblemMark() != null)
							? "Line " + (marked.getProblemMark().getLine() + 1) + " isn't valid YAML or JSON"
							: "The text isn't valid YAML or JSON");
		}
	}

	/** Rewrites Terraform's values as YAML, line for line. */
	private static String fromTerraform(String text, Listing listing) {
		StringBuilder yaml = new StringBuilder("{");
		List<String> lines = text.lines().toList();
		for (int index = 0; index < lines.size(); index++) {
			String line = lines.get(index)
				.replaceAll("to[a-z]+\\(|(?<=[\\]}])\\)|(^|\\s)(#|//).*", "")
				.replaceAll("(?<! ) *= *", ": ")
				.strip();
			if (!line.isEmpty() && !lines.get(index).matches(".*[=\"\\[\\]{}].*")) {
				listing.skip(index, line);
				line = "";
			}
			yaml.append(line).append((line.isEmpty() || line.matches(".*[\\[{,]")) ? "\n" : ",\n");
		}
		return yaml.append('}').toString();
	}

	private void group(String group, Node node, int depth) {
		step(depth);
		if (node instanceof SequenceNode) {
			hosts(group, node, depth);
		}
		fields(node, depth).forEach((name, value) -> {
			switch (name) {
				case "hosts", "hostvars", "value" -> hosts(group, value, depth + 1);
				case "vars" -> fields(value, depth)
					.forEach((variable, text) -> this.listing.groupVariable(group, variable, text(text)));
				case "children" -> {
					items(value).forEach((child) -> this.listing.child(group, text(child)));
					fields(value, depth).forEach((child, inner) -> {
						this.listing.child(group, child);
						group(child, inner, depth + 1);
					});
				}
				case "type", "sensitive" -> step(depth);
				default -> {
					// A second list has other addresses of the same hosts.
					if (!items(value).isEmpty() && name.contains("public")
							&& fields(node, depth).containsKey(name.replace("public", "private"))) {
						this.listing.skip(value.getStartMark().getLine(), name);
					}
					else if (isHost(value, depth)) {
						host(group, name, value, depth);
					}
					else {
						group(name.equals("_meta") ? "" : name, value, depth + 1);
					}
				}
			}
		});
	}

	private void hosts(String group, Node node, int depth) {
		if (node instanceof ScalarNode && !text(node).isEmpty()) {
			this.listing.named(text(node), group);
		}
		fields(node, depth).forEach((name, value) -> host(group, name, value, depth));
		for (Node item : items(node)) {
			if (item instanceof ScalarNode) {
				this.listing.named(text(item), group);
			}
			else if (fields(item, depth).size() == 1 || !isHost(item, depth)) {
				group(group, item, depth + 1);
			}
			else {
				Listing.Entry host = this.listing.row("");
				host.groups().addAll(group.isEmpty() ? List.of() : List.of(group));
				fill(host, "", item, depth + 1);
			}
		}
	}

	/** A host is an address, or has one among its own values. */
	private boolean isHost(Node node, int depth) {
		Map<String, Node> fields = fields(node, depth);
		return Addresses.resemblesAddress(text(node)) || !fields.containsKey("hosts") && !fields.containsKey("value")
				&& fields.entrySet()
					.stream()
					.anyMatch((field) -> Addresses.isColumn(Listing.key(field.getKey()))
							&& Addresses.resemblesAddress(text(field.getValue())));
	}

	private void host(String group, String name, Node node, int depth) {
		this.listing.named(name, group).forEach((host) -> fill(host, "", node, depth + 1));
	}

	private void fill(Listing.Entry host, String name, Node node, int depth) {
		step(depth);
		host.put(name, text(node));
		items(node).forEach((item) -> fill(host, name, item, depth + 1));
		fields(node, depth).forEach((inner, value) -> fill(host,
				(name.isEmpty() || name.matches("(?i)tags|labels|vars")) ? inner : name + "_" + inner, value,
				depth + 1));
	}

	private Map<String, Node> fields(Node node, int depth) {
		step(depth);
		Map<String, Node> fields = new LinkedHashMap<>();
		for (NodeTuple field : (node instanceof MappingNode map) ? map.getValue() : List.<NodeTuple>of()) {
			step(depth);
			if (text(field.getKeyNode()).equals("<<")) {
				fields(field.getValueNode(), depth + 1).forEach(fields::putIfAbsent);
			}
			else {
				fields.put(text(field.getKeyNode()), field.getValueNode());
			}
		}
		return fields;
	}

	private static List<Node> items(Node node) {
		return (node instanceof SequenceNode list) ? list.getValue() : List.of();
	}

	private static String text(Node node) {
		return (node instanceof ScalarNode scalar && !Tag.NULL.equals(scalar.getTag())) ? scalar.getValue() : "";
	}

	private void step(int depth) {
		this.steps++;
		if (this.steps > MOST_STEPS || depth > DEEPEST) {
			throw new IllegalArgumentException("The text is nested too deeply");
		}
	}

}
