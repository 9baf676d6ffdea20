package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.bundle.AnswersFile;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.questionnaire.InvalidAnswersException;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.yaml.FileText;

/**
 * Keeps the answers.yaml that a user edits, with its comments. It gets the lines that it
 * needs to mean the same cluster without its folder.
 */
final class OwnAnswers {

	/** The layout, and the fields whose defaults change once a file states its layout. */
	private static final List<String> RECORDED = Stream
		.concat(Built.FIELDS.stream(), Stream
			.of(InventoryFields.FORMER_DESIGN, InventoryFields.INTERFACE, InventoryFields.DATABASE_MEMORY_GB,
					InventoryFields.DATABASE_CORES, InventoryFields.WAL_DISK_GB, InventoryFields.PROBE_INTERVAL_SECONDS)
			.map(InventoryField::id))
		.toList();

	private static final Pattern INVENTORY = Pattern
		.compile("(?m)^inventory: *(?:#.*)?\\n(?=(?: *+(?:#.*+)?\\n)*+( +))");

	private OwnAnswers() {
	}

	static Bundle keptIn(Bundle bundle, Path file, Advisor advisor, ClusterPlan plan, boolean running)
			throws IOException {
		byte[] own = Files.readAllBytes(file);
		boolean statesLayout = AskedCluster.read(AnswersYaml.read(AnswersYaml.NAME, own).request().inventory())
			.isRecorded();
		if (!running && !statesLayout || describes(own, advisor, plan)) {
			return with(bundle, own);
		}
		String text = FileText.of(own).replace("\r\n", "\n");
		byte[] completed = withKind(withFields(text, plan), plan).getBytes(StandardCharsets.UTF_8);
		return describes(completed, advisor, plan) ? with(bundle, completed) : withComments(bundle, text);
	}

	/**
	 * Returns whether a file states the plan's layout, and gives that plan on its own.
	 */
	private static boolean describes(byte[] file, Advisor advisor, ClusterPlan plan) {
		try {
			ClusterRequest request = AnswersYaml.read(AnswersYaml.NAME, file).request();
			if (!request.inventory().fields().entrySet().containsAll(Built.of(plan.shape()).toMap().entrySet())) {
				return false;
			}
			ClusterPlan alone = Advised.of(advisor, request)
				.withFiles(advisor, request.files())
				.recommendation()
				.plan();
			return alone != null && AnswersFile.values(alone).equals(AnswersFile.values(plan));
		}
		catch (IllegalArgumentException | InvalidAnswersException | InvalidInventoryException
				| ScriptZip.RefusedException ex) {
			return false;
		}
	}

	private static String withFields(String text, ClusterPlan plan) {
		Matcher inventory = INVENTORY.matcher(text);
		if (!inventory.find()) {
			return text;
		}
		Map<String, Object> fields = plan.record();
		fields.keySet().retainAll(RECORDED);
		String rest = text.substring(inventory.end());
		for (Map.Entry<String, Object> field : fields.entrySet()) {
			String line = inventory.group(1) + field.getKey() + ": " + field.getValue();
			Matcher old = Pattern.compile("(?m)^" + inventory.group(1) + field.getKey() + ": *[^\\s#]*").matcher(rest);
			rest = old.find() ? old.replaceFirst(line) : line + "\n" + rest;
		}
		return text.substring(0, inventory.end()) + rest;
	}

	private static String withKind(String text, ClusterPlan plan) {
		boolean script = plan.shape().platform().smallZip();
		String line = "files: " + (script ? BundleKind.CONFIGS : BundleKind.FULL).id();
		Matcher old = Pattern.compile("(?m)^files: *[^\\s#]*").matcher(text);
		if (old.find()) {
			return old.replaceFirst(line);
		}
		return script ? text.stripTrailing() + "\n" + line + "\n" : text;
	}

	/**
	 * The file lacks more than those lines, or has no line per field. Its comments move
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
