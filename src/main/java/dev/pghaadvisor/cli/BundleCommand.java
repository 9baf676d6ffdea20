package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.change.Changes;
import dev.pghaadvisor.report.document.Documents;
import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.request.Printable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the bundle. */
@Command(name = "bundle", description = "Writes the files for an answers.yaml, as a zip or into a folder.")
final class BundleCommand implements Runnable {

	private static final String PENDING = "This preview starts from the last confirmed files, because a change is still pending. "
			+ "If you apply changes in your own way, confirm each one before your next edit: rm -rf %s%n";

	private static final String START_ANEW = "For another cluster, which needs its own secrets, run bundle answers.yaml --output NEW_FOLDER. "
			+ "To correct a cluster that was never installed, add --not-installed.";

	@Spec
	private @Nullable CommandSpec spec;

	@Parameters(paramLabel = "FILE", arity = "0..1", description = { "An answers.yaml, or - for standard input.",
			"Without it, updates the current folder from its own answers.yaml." })
	private @Nullable Path file;

	@Mixin
	private RulesOption rules = new RulesOption();

	@Option(names = "--dry-run", description = "Prints what would change, and writes nothing.")
	private boolean dryRun;

	@Option(names = "--not-installed",
			description = "The folder has secrets/ or secrets.list, but its cluster was never installed, so anything can change.")
	private boolean notInstalled;

	@Option(names = { "-o", "--output" }, paramLabel = "ZIP|FOLDER",
			description = { "A name that ends in .zip, or a folder. The default is CLUSTER-DESIGN.zip.",
					"In a folder, secrets/, secrets.list and files that you edited are never overwritten." })
	private @Nullable Path output;

	@Option(names = "--files", paramLabel = "full|configs|demo",
			description = { "configs leaves out the playbooks and programs. demo runs the design in containers.",
					"The default is what the output folder or the answers.yaml has." })
	private @Nullable BundleKind files;

	@Override
	public void run() {
		Path place = (this.output == null && this.file == null) ? Path.of(".") : this.output;
		try {
			write(new Input((this.file != null) ? this.file : Objects.requireNonNull(place).resolve(AnswersYaml.NAME)),
					// A demo must not replace the current folder's bundle.
					(this.files == BundleKind.DEMO) ? this.output : place);
		}
		catch (IOException ex) {
			throw Refusal.notWritten("Can't write " + Objects.toString(place, "the zip") + ": " + Refusal.cause(ex));
		}
	}

	private void write(Input input, @Nullable Path place) throws IOException {
		CommandLine command = Objects.requireNonNull(this.spec).commandLine();
		Advisor advisor = this.rules.advisor();
		RunningFolder folder = (place != null && !this.notInstalled) ? RunningFolder.read(place, advisor) : null;
		Advised asked = input.advise(advisor, (folder != null) ? folder.plan() : null);
		Advised advised = asked.withFiles(advisor, kind(place, folder, asked.files()));
		ClusterPlan plan = Input.plan(advised);
		ClusterChange change = (folder != null) ? folder.changeTo(plan, advisor) : null;
		boolean changesHosts = change != null && change.needsWork();
		if (folder != null && change != null) {
			change = mentionPending(folder, change, command);
		}
		if (change != null && !change.refusals().isEmpty()) {
			throw Refusal.notWritten(
					Documents.text(change).strip() + "\n\nNothing was written, because %s belongs to the cluster %s. %s"
						.formatted(Objects.requireNonNull(place).toAbsolutePath().normalize(),
								Objects.requireNonNull(folder).plan().inventory().cluster(), START_ANEW));
		}
		Bundle bundle = new ReportWriter(advisor).download(advised.recommendation(), advised.files());
		Path target = (place != null) ? place : Path.of(bundle.name() + ".zip");
		Path own = target.resolve(AnswersYaml.NAME);
		boolean inPlace = advised.files() != BundleKind.DEMO && Files.isRegularFile(own) && Files.exists(input.file())
				&& Files.isSameFile(own, input.file());
		BundleOutput written = new BundleOutput(
				inPlace ? OwnAnswers.keptIn(bundle, own, advisor, plan, folder != null) : bundle, target, inPlace);
		if (this.dryRun) {
			// An upgrade needs its preview, although the check refuses this folder.
			preview(advised, change, command);
		}
		if (folder != null) {
			folder.refuseAnotherVersion(plan);
		}
		written.refuseEdits();
		if (!this.dryRun) {
			if (folder != null && changesHosts) {
				folder.remember();
			}
			else if (this.notInstalled) {
				RunningFolder.forget(target);
				RunningFolder.labelSecrets(target, plan);
			}
			written.write();
			preview(advised, change, command);
		}
		command.getOut()
			.printf(this.dryRun ? "Would write %d files to %s. Nothing was written.%n"
					: (change != null) ? "Wrote %d files to %s. The cluster hasn't changed yet.%n"
							: "Wrote %d files to %s. Start with README.md.%n",
					bundle.files().size(), target.toString().equals(".") ? "this folder" : target);
	}

	/**
	 * A folder keeps its kind. Neither kind can take over the other's running cluster.
	 */
	private BundleKind kind(@Nullable Path place, @Nullable RunningFolder folder, BundleKind recorded)
			throws IOException {
		Optional<BundleKind> found = (place != null) ? RunningFolder.kindOf(place) : Optional.empty();
		BundleKind there = found.orElse(recorded);
		if (this.files == BundleKind.DEMO && found.isPresent() && there != BundleKind.DEMO) {
			throw Refusal.notWritten("Nothing was written, because the demo would replace the files in " + place
					+ ". Choose another folder.");
		}
		if (this.files != null && this.files != there && folder != null
				&& !folder.plan().shape().platform().enterpriseLinux()) {
			throw Refusal.notWritten("Nothing was written, because %s belongs to a cluster with --files %s. %s"
				.formatted(folder.folder().toAbsolutePath().normalize(), there.id(), START_ANEW));
		}
		return Objects.requireNonNullElse(this.files, there);
	}

	private static ClusterChange mentionPending(RunningFolder folder, ClusterChange change, CommandLine command) {
		String records = folder.pending();
		if (records.isEmpty()) {
			return change;
		}
		if (!change.needsWork() && change.refusals().isEmpty()) {
			return Changes.unconfirmed(change, folder.plan(), records);
		}
		command.getErr().printf(PENDING, records);
		return change;
	}

	private static void preview(Advised advised, @Nullable ClusterChange change, CommandLine command) {
		warn(advised, change != null, command);
		if (change != null) {
			command.getOut().println(Printable.seen(Documents.text(change).strip()) + "\n");
		}
	}

	private static void warn(Advised advised, boolean previewed, CommandLine command) {
		(previewed ? advised.noticesBesidePreview() : advised.notices()).forEach(command.getErr()::println);
		advised.recommendation()
			.requirements()
			.stream()
			.filter((one) -> !one.met())
			.forEach((one) -> command.getErr()
				.printf("%s%s: %s%s%n", one.question(),
						one.missed() ? " is missed" : one.scored() ? " is not covered" : "", one.reason(),
						advised.recommendation()
							.explanation()
							.remedy(one)
							.map((remedy) -> " " + remedy.inYaml())
							.orElse("")));

	}

}
