package dev.pghaadvisor.cli;

import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.report.change.Changes;
import dev.pghaadvisor.report.change.Installed;
import dev.pghaadvisor.report.document.DiffDocument;
import dev.pghaadvisor.report.document.Documents;
import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.request.Printable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints what a change does to a running cluster. */
@Command(name = "diff", description = "Prints what new answers do to the cluster that was built from the old ones.")
final class DiffCommand implements Callable<Integer> {

	@Spec
	private @Nullable CommandSpec spec;

	@Parameters(index = "0", paramLabel = "OLD.yaml", description = "The answers of the running cluster.")
	private Path old = Path.of(AnswersYaml.NAME);

	@Parameters(index = "1", paramLabel = "NEW.yaml", description = "The changed answers.")
	private Path wanted = Path.of(AnswersYaml.NAME);

	@Mixin
	private RulesOption rules = new RulesOption();

	@Option(names = "--format", paramLabel = "text|json",
			description = "Text by default. JSON is the same as the API's.")
	private AdviseCommand.Format format = AdviseCommand.Format.TEXT;

	@Override
	public Integer call() {
		Advisor advisor = this.rules.advisor();
		Advised before = new Input(this.old).advise(advisor);
		ClusterPlan running = Input.plan(before.withFiles(advisor, before.files()));
		ClusterChange change = Changes.between(advisor, Installed.of(running),
				Input.plan(new Input(this.wanted).advise(advisor, running).withFiles(advisor, before.files())));
		Objects.requireNonNull(this.spec)
			.commandLine()
			.getOut()
			.println((this.format == AdviseCommand.Format.JSON) ? Commands.json(DiffDocument.of(change))
					: Printable.seen(Documents.text(change).strip()));
		return change.refusals().isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
	}

}
