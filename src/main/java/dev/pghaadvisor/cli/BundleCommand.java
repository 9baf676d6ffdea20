package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.request.Advised;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes the bundle. */
@Command(name = "bundle", description = "Writes the files for an answers.yaml, as a zip or into a folder.")
final class BundleCommand implements Runnable {

	@Spec
	private @Nullable CommandSpec spec;

	@Mixin
	private Input input = new Input();

	@Option(names = { "-o", "--output" }, paramLabel = "ZIP|FOLDER",
			description = { "A name that ends in .zip, or a folder. The default is CLUSTER-DESIGN.zip.",
					"In a folder, secrets/ and files that you edited are never overwritten." })
	private @Nullable Path output;

	@Override
	public void run() {
		CommandLine command = Objects.requireNonNull(this.spec).commandLine();
		Advisor advisor = this.input.advisor();
		Advised advised = this.input.advise(advisor);
		Recommendation recommendation = advised.recommendation();
		if (!recommendation.hasBundle()) {
			throw Refusal.notWritten("No design fits these answers. " + recommendation.blockedBecause());
		}
		Bundle bundle = new ReportWriter(advisor).bundle(recommendation);
		Path target = (this.output != null) ? this.output : Path.of(bundle.name() + ".zip");
		try {
			BundleOutput.write(bundle, target);
		}
		catch (IOException ex) {
			throw Refusal.notWritten("Can't write " + target + ": " + Refusal.cause(ex));
		}
		advised.notices().forEach(command.getErr()::println);
		recommendation.requirements()
			.stream()
			.filter((one) -> !one.met())
			.forEach((one) -> command.getErr()
				.printf("%s is %s: %s%n", one.question(), one.missed() ? "missed" : "not covered", one.reason()));
		command.getOut().printf("Wrote %d files to %s. Start with README.md.%n", bundle.files().size(), target);
	}

}
