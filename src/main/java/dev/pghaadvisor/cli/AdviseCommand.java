package dev.pghaadvisor.cli;

import java.util.Objects;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.request.AdviceDocument;
import dev.pghaadvisor.request.Advised;

/** Prints the recommendation. */
@Command(name = "advise", description = "Prints the recommendation for an answers.yaml.")
final class AdviseCommand implements Runnable {

	@Spec
	private @Nullable CommandSpec spec;

	@Mixin
	private Input input = new Input();

	@Option(names = "--format", paramLabel = "text|json",
			description = "Text by default. JSON is the same as the API's.")
	private Format format = Format.TEXT;

	@Override
	public void run() {
		CommandLine command = Objects.requireNonNull(this.spec).commandLine();
		Advisor advisor = this.input.advisor();
		Advised advised = this.input.advise(advisor);
		if (this.format == Format.JSON) {
			command.getOut()
				.println(JsonMapper.shared()
					.writerWithDefaultPrettyPrinter()
					.writeValueAsString(AdviceDocument.of(advised)));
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
