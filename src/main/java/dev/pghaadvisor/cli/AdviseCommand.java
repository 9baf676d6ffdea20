package dev.pghaadvisor.cli;

import java.nio.file.Path;
import java.util.Objects;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.request.AdviceDocument;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.AnswersYaml;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the recommendation. */
@Command(name = "advise", description = "Prints the recommendation for an answers.yaml.")
final class AdviseCommand implements Runnable {

	@Spec
	private @Nullable CommandSpec spec;

	@Parameters(paramLabel = "FILE", description = "An answers.yaml, as in every bundle, or - for standard input.")
	private Path file = Path.of(AnswersYaml.NAME);

	@Mixin
	private RulesOption rules = new RulesOption();

	@Option(names = "--format", paramLabel = "text|json",
			description = "Text by default. JSON is the same as the API's.")
	private Format format = Format.TEXT;

	@Override
	public void run() {
		CommandLine command = Objects.requireNonNull(this.spec).commandLine();
		Advisor advisor = this.rules.advisor();
		Advised advised = new Input(this.file).advise(advisor);
		if (this.format == Format.JSON) {
			command.getOut().println(Commands.json(AdviceDocument.of(advised)));
			return;
		}
		command.getOut().print(new ReportWriter(advisor).text(advised.recommendation()));
		command.getOut().flush();
		advised.notices().forEach(command.getErr()::println);
	}

	enum Format {

		TEXT, JSON

	}

}
