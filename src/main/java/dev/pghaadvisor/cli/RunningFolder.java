package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.bundle.AnswersFile;
import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.report.change.Changes;
import dev.pghaadvisor.report.change.Installed;
import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.request.AnswersYaml;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

/**
 * A prepared folder, and what its cluster runs. While a change is pending, former/
 * describes the installed files. The change's commands confirm it by deleting former/.
 *
 * @param site where the cluster's files are: the folder itself, or interim/ until a kept
 * server has joined
 * @param answers the input of the installed files
 * @param plan the cluster that this input describes, after any kept server has joined
 */
record RunningFolder(Path folder, Path site, Path answers, ClusterPlan plan, Installed installed) {

	private static final String FORMER = "former";

	private static final String TOPOLOGY = "topology.json";

	private static final String PATRONI = "patroni.yml";

	/** prepare.sh lists its secrets here. A Git clone has this file, but no secrets/. */
	private static final String SECRETS_LIST = "secrets.list";

	private static final Pattern SCOPE = Pattern.compile("(?m)^scope: \"?([^\"\\s]+)");

	/** Has a folder for each pending change of a script zip that another one replaced. */
	private static final String ATTEMPTS = "attempts";

	/** Returns null if the folder holds no prepared bundle. */
	static @Nullable RunningFolder read(Path folder, Advisor advisor) throws IOException {
		Optional<BundleKind> kind = kindOf(folder);
		boolean beforeJoin = awaitsKeptServer(folder);
		Path site = beforeJoin ? folder.resolve(KeptServer.FOLDER) : folder;
		if (kind.isEmpty() || !isPrepared(site)) {
			return null;
		}
		Path answers = hasRecord(site) ? site.resolve(FORMER).resolve(AnswersFile.PRISTINE) : inputOf(folder);
		ClusterPlan plan = Input.plan(new Input(answers).advise(advisor).withFiles(advisor, kind.get()));
		ClusterPlan running = beforeJoin ? KeptServer.of(plan).map(KeptServer::interim).orElse(plan) : plan;
		return new RunningFolder(folder, site, answers, plan,
				filesIn(hasRecord(site) ? site.resolve(FORMER) : site, running));
	}

	private static boolean isPrepared(Path site) {
		return Files.exists(site.resolve("secrets")) || Files.exists(site.resolve(SECRETS_LIST));
	}

	/** Returns empty if the folder holds no bundle. */
	static Optional<BundleKind> kindOf(Path folder) throws IOException {
		String sums = Checksums.in(folder).text();
		if (sums.isEmpty()) {
			return Optional.empty();
		}
		if (sums.contains("  compose.yaml\n")) {
			return Optional.of(BundleKind.DEMO);
		}
		// Only the script zip has firewall rules, but no script in each host's folder.
		boolean script = sums.contains("/firewall.nft\n") && !sums.contains("/install.sh\n");
		return Optional.of(script ? BundleKind.CONFIGS : BundleKind.FULL);
	}

	/**
	 * The join copies the secrets and the layout from interim/, and deletes that layout
	 * once it has finished.
	 */
	private static boolean awaitsKeptServer(Path folder) throws IOException {
		Path interim = folder.resolve(KeptServer.FOLDER);
		if (!isPrepared(interim) || !Files.exists(interim.resolve(Checksums.NAME))) {
			return false;
		}
		Path layout = folder.resolve(FORMER).resolve(TOPOLOGY);
		boolean joining = Files.exists(layout) && Files.readString(layout).contains("\"kept_host\" :");
		return joining
				|| !Files.exists(folder.resolve("secrets/replication")) && !Files.exists(folder.resolve(SECRETS_LIST));
	}

	/** The input is written last, so it marks a complete record. */
	private static boolean hasRecord(Path site) {
		return Files.exists(site.resolve(FORMER).resolve(AnswersFile.PRISTINE));
	}

	private static boolean hasFormerLayout(Path site) {
		return Files.exists(site.resolve(FORMER).resolve(TOPOLOGY));
	}

	private static Path inputOf(Path folder) throws IOException {
		if (Files.exists(folder.resolve(AnswersFile.PRISTINE))) {
			return folder.resolve(AnswersFile.PRISTINE);
		}
		Path answers = folder.resolve(AnswersYaml.NAME);
		if (!Checksums.in(folder).matches(AnswersYaml.NAME, answers)) {
			throw Refusal.notWritten("This folder is from an earlier release, and " + answers
					+ " is its only record of the cluster. "
					+ "Save your edited copy elsewhere and restore that file, such as from git. Then run bundle COPY --output "
					+ folder);
		}
		return answers;
	}

	/** Only reads files that match their checksum, so never a secret. */
	private static Installed filesIn(Path source, ClusterPlan plan) throws IOException {
		Checksums sums = Checksums.in(source);
		Map<String, String> files = new HashMap<>();
		for (String path : sums.byPath().keySet()) {
			if (path.startsWith("hosts/") && sums.matches(path, source.resolve(path))) {
				files.put(path, Files.readString(source.resolve(path)));
			}
		}
		if (sums.matches(Installed.patroniPath(plan), source.resolve(PATRONI))) {
			files.put(Installed.patroniPath(plan), Files.readString(source.resolve(PATRONI)));
		}
		return Installed.recorded(plan, sums.text(), files);
	}

	ClusterChange changeTo(ClusterPlan wanted, Advisor advisor) throws IOException {
		return this.site.equals(this.folder) ? Changes.inFolder(advisor, this.installed, attempts(advisor), wanted)
				: Changes.beforeJoin(advisor, this.plan, this.installed, wanted);
	}

	/**
	 * Playbooks need no list of attempts, because they compare everything on the hosts.
	 */
	private boolean hasAttempts() {
		return hasRecord(this.site) && !this.plan.shape().platform().installed();
	}

	/**
	 * The files of each change since the last confirmed one. A host can have any of them.
	 */
	private List<Installed> attempts(Advisor advisor) throws IOException {
		if (!hasAttempts()) {
			return List.of();
		}
		List<Path> sources = new ArrayList<>(List.of(this.folder));
		Path earlier = this.folder.resolve(FORMER).resolve(ATTEMPTS);
		if (Files.isDirectory(earlier)) {
			try (Stream<Path> folders = Files.list(earlier)) {
				folders.sorted().forEach(sources::add);
			}
		}
		List<Installed> attempts = new ArrayList<>();
		for (Path source : sources) {
			Path input = source.resolve(AnswersFile.PRISTINE);
			if (Files.exists(input)) {
				attempts.add(filesIn(source,
						Input.plan(new Input(input).advise(advisor).withFiles(advisor, BundleKind.CONFIGS))));
			}
		}
		return attempts;
	}

	/** The paths of the records that no command has confirmed, or an empty string. */
	String pending() {
		return sites().stream()
			.filter((one) -> hasRecord(one) || hasFormerLayout(one))
			.map((one) -> one.equals(this.folder) ? FORMER : one.getFileName() + "/" + FORMER)
			.collect(Collectors.joining(" "));
	}

	private List<Path> sites() {
		return OtherSite.of(this.plan).isPresent() ? List.of(this.site, this.folder.resolve(OtherSite.FOLDER))
				: List.of(this.site);
	}

	/** A rollback needs the old version's playbooks, so an upgrade can't replace them. */
	void refuseAnotherVersion(ClusterPlan wanted) {
		int running = this.plan.shape().platform().postgresql();
		int version = wanted.shape().platform().postgresql();
		if (version != running && this.plan.shape().platform().installed()) {
			throw Refusal.notWritten(
					"%1$s belongs to the cluster %2$s with PostgreSQL %3$s, but these files are for %2$s with PostgreSQL %4$s. Choose another folder. For an upgrade, see UPGRADE.md."
						.formatted(this.folder.toAbsolutePath().normalize(), this.plan.inventory().cluster(), running,
								version));
		}
	}

	/**
	 * Records the installed files before new ones replace them, as prepare.sh --from
	 * does.
	 */
	void remember() throws IOException {
		for (Path one : sites()) {
			if (Files.exists(one.resolve(TOPOLOGY)) && !hasFormerLayout(one)) {
				for (String name : List.of("inventory.yml", TOPOLOGY)) {
					BundleOutput.replace(one.resolve(FORMER).resolve(name), Files.readAllBytes(one.resolve(name)),
							false);
				}
			}
		}
		if (hasAttempts()) {
			rememberAttempt();
		}
		if (hasRecord(this.site)) {
			return;
		}
		if (this.plan.shape().platform().installed()) {
			// With playbooks, the preview shows settings instead of changed lines.
			keep(PATRONI, this.installed.patroni());
		}
		else {
			for (Map.Entry<String, String> file : this.installed.hostFiles().entrySet()) {
				if (this.installed.has(file.getKey())) {
					keep(file.getKey(), file.getValue());
				}
			}
		}
		keep(Checksums.NAME, this.installed.checksums());
		keep(AnswersFile.PRISTINE, Files.readString(this.answers));
	}

	private void rememberAttempt() throws IOException {
		Path input = this.folder.resolve(AnswersFile.PRISTINE);
		Checksums sums = Checksums.in(this.folder);
		// An interrupted run can have replaced the input, but only after it recorded it.
		if (sums.matches(AnswersFile.PRISTINE, input)) {
			String attempt = ATTEMPTS + "/" + Sha256.hex(sums.text().getBytes(StandardCharsets.UTF_8)).substring(0, 12)
					+ "/";
			keep(attempt + Checksums.NAME, sums.text());
			keep(attempt + AnswersFile.PRISTINE, Files.readString(input));
		}
	}

	private void keep(String name, String text) throws IOException {
		BundleOutput.replace(this.site.resolve(FORMER).resolve(name), text.getBytes(StandardCharsets.UTF_8), false);
	}

	/**
	 * Earlier releases didn't record whose secrets a folder has. Before another cluster's
	 * files replace the last trace, this records it for prepare.sh.
	 */
	static void labelSecrets(Path folder, ClusterPlan wanted) throws IOException {
		Path label = folder.resolve("secrets/cluster");
		if (Files.exists(label) || !Files.exists(folder.resolve("secrets/replication"))) {
			return;
		}
		for (String path : Checksums.in(folder).byPath().keySet()) {
			if (path.matches("hosts/[^/]+/etc/patroni/[^/]+[.]yml") && Files.exists(folder.resolve(path))) {
				Matcher scope = SCOPE.matcher(Files.readString(folder.resolve(path)));
				if (scope.find() && !scope.group(1).equals(wanted.inventory().cluster().value())) {
					Files.writeString(label, scope.group(1) + "\n");
					return;
				}
			}
		}
	}

	/** Deletes the records of a cluster that was never installed. */
	static void forget(Path folder) throws IOException {
		for (Path one : List.of(folder, folder.resolve(OtherSite.FOLDER), folder.resolve(KeptServer.FOLDER))) {
			if (hasRecord(one) || hasFormerLayout(one)) {
				FileSystemUtils.deleteRecursively(one.resolve(FORMER));
			}
		}
	}

}
