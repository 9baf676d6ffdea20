package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.yaml.FileText;

/**
 * Keeps the answers.yaml that a user edits, with its comments. Only the lines that record
 * the layout are updated.
 */
final class OwnAnswers {

	private static final Pattern INVENTORY = Pattern
		.compile("(?m)^inventory: *(?:#.*)?\\n(?=(?: *+(?:#.*+)?\\n)*+( +))");

	private OwnAnswers() {
	}

	static Bundle keptIn(Bundle bundle, Path file, ClusterPlan plan, boolean running) throws IOException {
		byte[] own = Files.readAllBytes(file);
		Map<String, Object> stated = AnswersYaml.read(AnswersYaml.NAME, own).request().inventory();
		Map<String, Object> layout = plan.record();
		layout.keySet()
			.removeIf((field) -> !Built.FIELDS.contains(field) && !field.equals(InventoryFields.FORMER_DESIGN.id()));
		if ((running || Built.isIn(stated)) && !stated.entrySet().containsAll(layout.entrySet())) {
			String text = FileText.of(own).replace("\r\n", "\n");
			Matcher inventory = INVENTORY.matcher(text);
			if (!inventory.find() || text.contains("\"size\"")
					|| !StatedRoles.of(stated).hosts().stream().allMatch(Set::isEmpty)
							&& !StatedRoles.of(stated).hosts().equals(plan.shape().nodes().roles())) {
				return withComments(bundle, text);
			}
			own = recording(text, inventory, layout).getBytes(StandardCharsets.UTF_8);
		}
		return with(bundle, own);
	}

	private static String recording(String text, Matcher inventory, Map<String, Object> layout) {
		String rest = text.substring(inventory.end());
		for (Map.Entry<String, Object> field : layout.entrySet()) {
			String line = inventory.group(1) + field.getKey() + ": " + field.getValue();
			Matcher old = Pattern.compile("(?m)^" + inventory.group(1) + field.getKey() + ": *[^\\s#]*").matcher(rest);
			rest = old.find() ? old.replaceFirst(line) : line + "\n" + rest;
		}
		return text.substring(0, inventory.end()) + rest;
	}

	/**
	 * The hosts' roles changed too, or the file has no line per field. Its comments move
	 * to the end of the generated one.
	 */
	private static Bundle withComments(Bundle bundle, String own) {
		String generated = bundle.file(AnswersYaml.NAME).text();
		String comments = own.lines()
			.map(String::strip)
			.filter((line) -> line.matches("(.* )?#.*") && !generated.contains(line))
			.map((line) -> (line.startsWith("#") ? "" : "# ") + line + "\n")
			.collect(Collectors.joining());
		return with(bundle, (generated + comments).getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * With the file's own checksum, prepare.sh notices an edit that no bundle command has
	 * followed.
	 */
	private static Bundle with(Bundle bundle, byte[] answers) {
		Map<String, BundleFile> files = new TreeMap<>(bundle.files());
		files.put(AnswersYaml.NAME, new BundleFile(AnswersYaml.NAME, bundle.file(AnswersYaml.NAME).mode(), answers));
		BundleFile sums = bundle.file("SHA256SUMS");
		files.put(sums.path(),
				new BundleFile(sums.path(), sums.mode(),
						sums.text()
							.replaceFirst("(?m)^\\w+(?=  answers[.]yaml$)", Sha256.hex(answers))
							.getBytes(StandardCharsets.UTF_8)));
		return new Bundle(bundle.name(), List.copyOf(files.values()));
	}

}
