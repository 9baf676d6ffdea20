package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.bundle.AnswersFile;
import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.report.change.Installed;
import dev.pghaadvisor.request.AnswersYaml;
import org.jspecify.annotations.Nullable;

/**
 * A folder with secrets/, and what its cluster runs. Until a playbook has applied new
 * files, former/ describes the old ones.
 *
 * @param answers the input of the installed files
 */
record RunningFolder(Path folder, Path answers, Installed installed) {

	private static final String FORMER = "former";

	private static final String SUMS = "SHA256SUMS";

	private static final String PATRONI = "patroni.yml";

	/** Returns null if the folder holds no prepared bundle. */
	static @Nullable RunningFolder read(Path folder, Advisor advisor) throws IOException {
		if (!Files.exists(folder.resolve("secrets")) || !Files.exists(folder.resolve(SUMS))) {
			return null;
		}
		boolean pending = Files.exists(folder.resolve(FORMER).resolve(AnswersFile.PRISTINE));
		Path source = pending ? folder.resolve(FORMER) : folder;
		String sums = Files.readString(source.resolve(SUMS));
		Path answers = source.resolve(AnswersFile.PRISTINE);
		if (!Files.exists(answers)) {
			answers = folder.resolve(AnswersYaml.NAME);
			if (!isShipped(answers, sums)) {
				throw Refusal.notWritten("This folder is from an earlier release, and " + answers
						+ " is its only record of the cluster. "
						+ "Save your edited copy elsewhere and restore that file, such as from git. Then run bundle COPY --output "
						+ folder);
			}
		}
		ClusterPlan plan = Input
			.plan(new Input(answers).advise(advisor).withFiles(advisor, BundleOutput.kindIn(folder)));
		Path patroni = source.resolve(pending ? PATRONI : Installed.patroniPath(plan));
		return new RunningFolder(folder, answers, new Installed(plan, sums,
				isShipped(patroni, sums) ? Files.readString(patroni) : Installed.of(plan).patroni()));
	}

	private static boolean isShipped(Path file, String sums) throws IOException {
		return Files.isRegularFile(file) && sums.contains(Sha256.hex(Files.readAllBytes(file)));
	}

	/**
	 * Does what {@code prepare.sh --from} would. Each record's last file says that it is
	 * complete.
	 */
	void remember() throws IOException {
		if (!this.installed.plan().shape().platform().installed()) {
			// No playbook would ever remove the record.
			return;
		}
		for (Path site : sites(this.folder)) {
			if (Files.exists(site.resolve("topology.json")) && !Files.exists(site.resolve(FORMER + "/topology.json"))
					&& (site.equals(this.folder) || OtherSite.of(this.installed.plan()).isPresent())) {
				for (String name : List.of("inventory.yml", "topology.json")) {
					keep(site, name, Files.readAllBytes(site.resolve(name)));
				}
			}
		}
		keep(this.folder, SUMS, this.installed.checksums().getBytes(StandardCharsets.UTF_8));
		keep(this.folder, PATRONI, this.installed.patroni().getBytes(StandardCharsets.UTF_8));
		keep(this.folder, AnswersFile.PRISTINE, Files.readAllBytes(this.answers));
	}

	static void forget(Path folder) throws IOException {
		for (Path site : Files.isDirectory(folder) ? sites(folder) : List.<Path>of()) {
			for (String name : List.of(AnswersFile.PRISTINE, "topology.json", "inventory.yml", SUMS, PATRONI)) {
				Files.deleteIfExists(site.resolve(FORMER).resolve(name));
			}
		}
	}

	private static List<Path> sites(Path folder) {
		return List.of(folder, folder.resolve(OtherSite.FOLDER));
	}

	private static void keep(Path site, String name, byte[] bytes) throws IOException {
		BundleOutput.replace(site.resolve(FORMER).resolve(name), bytes, false);
	}

}
