package dev.pghaadvisor.bundle;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.text.Message;
import org.commonmark.ext.heading.anchor.IdGenerator;

/** Generates the bundle for a plan. */
public final class Bundles {

	private static final Pattern HEADING = Pattern.compile("(?m)^##(#?) (.+)$");

	private static final Pattern GAP = Pattern.compile("\\n(?:\\n*+(?=##)|\\n{2,})");

	private static final String CONTENTS = "[contents]";

	private Bundles() {
	}

	/**
	 * Generates all the files in a bundle reproducibly.
	 * @param plan the cluster plan
	 * @param components all known components
	 * @param documents additional top-level files by name, such as report.html
	 * @return the bundle
	 * @throws IllegalArgumentException if a document's name is not a plain file name or
	 * is already in use
	 */
	public static Bundle of(ClusterPlan plan, List<Component> components, Map<String, byte[]> documents) {
		List<BundleFile> more = new ArrayList<>(List.of(BundleFile.plain("answers.yaml", AnswersFile.yaml(plan))));
		more.add(BundleFile.plain(AnswersFile.PRISTINE,
				"# The advisor compares your edits of answers.yaml with this copy. Leave it as it is.\n"
						+ AnswersFile.yaml(plan)));
		documents.forEach((name, bytes) -> more.add(document(name, bytes)));
		OtherSite.of(plan).ifPresent((other) -> more.addAll(below(OtherSite.FOLDER, other.plan(), components)));
		KeptServer.of(plan).ifPresent((kept) -> more.addAll(below(KeptServer.FOLDER, kept.interim(), components)));
		Cluster cluster = Cluster.of(plan, components);
		List<BundleFile> files = folder(cluster, more);
		files.add(GitFiles.attributes(files));
		return new Bundle(
				cluster.name() + "-" + plan.shape().design().id() + (cluster.platform().smallZip() ? "-configs" : ""),
				files);
	}

	/** Wraps a plan's config files and their install script in containers. */
	public static Bundle demo(ClusterPlan plan, List<Component> components, List<Message> differences,
			Map<Scenario, Message> forecasts) {
		Cluster cluster = Cluster.of(plan, components);
		List<BundleFile> files = new ArrayList<>(List.of(runnable(cluster, "prepare.sh", "system/secrets/prepare"),
				runnable(cluster, "install.sh", "installer/script/install"),
				runnable(cluster, "host.sh", "installer/demo/host"),
				plain(cluster, "Dockerfile", "installer/demo/image"),
				BundleFile.plain("watch.py", Programs.standalone("demo_watch"))));
		cluster.hosts().forEach((host) -> files.addAll(placed(host)));
		String id = Sha256.hex(checksums(files).getBytes(StandardCharsets.UTF_8)).substring(0, 6);
		files.add(BundleFile.plain("compose.yaml",
				Templates.render("installer/demo/compose", Map.of("cluster", cluster, "id", id))));
		files.add(BundleFile.plain("README.md", Templates.render("installer/demo/readme",
				Map.of("cluster", cluster, "differences", differences, "forecasts", forecasts))));
		files.add(BundleFile.plain("SHA256SUMS", checksums(files)));
		return new Bundle("demo-" + plan.shape().design().id() + "-" + id, files);
	}

	private static List<BundleFile> below(String name, ClusterPlan plan, List<Component> components) {
		return folder(Cluster.of(plan, components), List.of()).stream()
			.map((file) -> new BundleFile(name + "/" + file.path(), file.mode(), file.bytes()))
			.toList();
	}

	private static List<BundleFile> folder(Cluster cluster, List<BundleFile> more) {
		List<BundleFile> files = new ArrayList<>(more);
		files.add(GitFiles.ignore());
		files.add(runnable(cluster, "prepare.sh", "system/secrets/prepare"));
		List<BundleFile> own = cluster.platform().installed() ? installer(cluster) : configOnly(cluster);
		files.addAll(AnsibleFiles.withImports(cluster.paired() ? PairedFiles.of(cluster, own) : own));
		files.add(BundleFile.plain("SHA256SUMS", checksums(files)));
		return files;
	}

	private static List<BundleFile> configOnly(Cluster cluster) {
		List<BundleFile> files = new ArrayList<>(List.of(page(cluster, "README.md", "installer/script/readme"),
				page(cluster, "CONNECT.md", "guides/clients/guide"),
				page(cluster, "OPERATIONS.md", "installer/script/operations"),
				page(cluster, "SECRETS.md", "system/secrets/guide"),
				runnable(cluster, "install.sh", "installer/script/install")));
		if (cluster.addOns().backedUp()) {
			files.add(page(cluster, "RESTORE.md", "addons/backups/restore_guide"));
			files.add(runnable(cluster, "restore.sh", "addons/backups/restore"));
		}
		cluster.hosts().forEach((host) -> files.addAll(placed(host)));
		return files;
	}

	private static List<BundleFile> installer(Cluster cluster) {
		List<BundleFile> files = new ArrayList<>();
		files.add(plain(cluster, "ansible.cfg", "installer/ansible/config"));
		files.add(plain(cluster, "inventory.yml", "installer/ansible/inventory"));
		files.add(plain(cluster, "site.yml", "installer/ansible/site"));
		files.add(plain(cluster, "verify.yml", "installer/ansible/verify"));
		if (cluster.tls()) {
			files.add(AnsibleFiles.copy("renew.yml"));
		}
		files.add(AnsibleFiles.copy("rotate.yml"));
		files.add(AnsibleFiles.copy("fetch-secrets.yml"));
		files.add(AnsibleFiles.copy("callback_plugins/brief.py"));
		for (Component component : cluster.components()) {
			component.playbooks().forEach((path) -> files.add(AnsibleFiles.copy(path)));
			component.adminFiles()
				.forEach((path, template) -> files.add(BundleFile.plain(path,
						Templates.render(component.templates() + "/" + template, Map.of("cluster", cluster)))));
		}
		for (Component component : cluster.components()) {
			component.adminPrograms()
				.forEach((name) -> files.add(BundleFile.plain("plays/" + name + ".py", Programs.standalone(name))));
		}
		files.add(BundleFile.runnable("writer.py", Programs.standalone("writer")));
		if (KeptServer.awaitedBy(cluster.plan()).isPresent()) {
			// The guides describe a finished cluster, so they are only in the folder
			// above.
			files.removeIf((file) -> file.path().endsWith(".md"));
			files.add(page(cluster, "README.md", "operations/importing/interim"));
		}
		else {
			files.add(page(cluster, "README.md", "guides/readme"));
			files.add(page(cluster, "INSTALL.md", "guides/install"));
			files.add(page(cluster, "CONNECT.md", "guides/clients/guide"));
			files.add(page(cluster, "SECRETS.md", "system/secrets/guide"));
			files.add(page(cluster, "OPERATIONS.md", "guides/operations"));
			files.add(page(cluster, "TROUBLESHOOTING.md", "guides/trouble"));
		}
		files.add(BundleFile.plain("topology.json", new TopologyFile(cluster).json()));
		cluster.hosts().forEach((host) -> files.addAll(files(host)));
		return files;
	}

	/**
	 * Returns the files for the cluster hosts, excluding those for the admin's machine.
	 */
	public static List<BundleFile> forHosts(ClusterPlan plan, List<Component> components) {
		return Cluster.of(plan, components).hosts().stream().flatMap((host) -> files(host).stream()).toList();
	}

	/** Like {@link #forHosts}, as text by path. Comparing two plans needs no bytes. */
	public static Map<String, String> hostTexts(ClusterPlan plan, List<Component> components) {
		Map<String, String> texts = new HashMap<>();
		for (HostFiles host : Cluster.of(plan, components).hosts()) {
			texts.putAll(scripts(host));
			for (PlacedFile file : host.files()) {
				if (file.content() != null) {
					texts.put("hosts/" + host.name() + file.path(), file.content());
				}
			}
		}
		return texts;
	}

	/** A host's files, including the secrets that prepare.sh creates for it. */
	public static HostFiles filesOf(ClusterPlan plan, Host host, List<Component> components) {
		return Cluster.files(new HostView(plan, host), components);
	}

	private static BundleFile document(String name, byte[] bytes) {
		if (name.contains("/")) {
			throw new IllegalArgumentException("Invalid document name: " + name);
		}
		return new BundleFile(name, BundleFile.PLAIN, bytes);
	}

	private static List<BundleFile> files(HostFiles host) {
		List<BundleFile> files = new ArrayList<>();
		scripts(host).forEach((path, text) -> files.add(BundleFile.runnable(path, text)));
		files.addAll(placed(host));
		return files;
	}

	/** The scripts that install a host, by path. */
	private static Map<String, String> scripts(HostFiles host) {
		Map<String, String> scripts = new TreeMap<>();
		if (host.view().platform().installed()) {
			for (String name : List.of("install", "preflight")) {
				scripts.put("hosts/" + host.name() + "/" + name + ".sh",
						Templates.render("installer/ansible/" + name, Map.of("host", host)));
			}
		}
		return scripts;
	}

	/** Returns the files to install on a host. */
	private static List<BundleFile> placed(HostFiles host) {
		String folder = "hosts/" + host.name();
		List<BundleFile> files = new ArrayList<>();
		for (PlacedFile file : host.files()) {
			String content = file.content();
			if (content != null) {
				int mode = file.mode().equals("0755") ? BundleFile.RUNNABLE : BundleFile.PLAIN;
				files.add(new BundleFile(folder + file.path(), mode, content.getBytes(StandardCharsets.UTF_8)));
			}
		}
		return files;
	}

	private static BundleFile plain(Cluster cluster, String path, String template) {
		return BundleFile.plain(path, Templates.render(template, Map.of("cluster", cluster)));
	}

	private static BundleFile runnable(Cluster cluster, String path, String template) {
		return BundleFile.runnable(path, Templates.render(template, Map.of("cluster", cluster)));
	}

	private static String checksums(List<BundleFile> files) {
		// Hosts and sites share most of their files.
		Map<byte[], String> sums = new TreeMap<>(Arrays::compare);
		return files.stream()
			.filter((file) -> !GitFiles.isAt(file.path()))
			.sorted(Comparator.comparing(BundleFile::path))
			.map((file) -> sums.computeIfAbsent(file.bytes(), Sha256::hex) + "  " + file.path() + "\n")
			.collect(Collectors.joining());
	}

	private static BundleFile page(Cluster cluster, String path, String template) {
		// Templates drop or add blank lines around control structures.
		String text = GAP.matcher(Templates.render(template, Map.of("cluster", cluster))).replaceAll("\n\n");
		String listed = text.contains(CONTENTS) ? text.replace(CONTENTS, contents(text)) : text;
		return BundleFile.plain(path, listed.strip() + "\n");
	}

	private static String contents(String text) {
		IdGenerator anchors = IdGenerator.builder().build();
		return HEADING.matcher(text)
			.results()
			.map((heading) -> "%s- [%s](#%s)".formatted(heading.group(1).isEmpty() ? "" : "  ", heading.group(2),
					anchors.generateId(heading.group(2))))
			.collect(Collectors.joining("\n"));
	}

}
