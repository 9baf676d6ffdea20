package dev.pghaadvisor.cli;

import java.nio.file.Path;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.rules.RuleFileException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The rules that a command applies. */
final class RulesOption {

	@Option(names = "--rules", paramLabel = "FOLDER", description = "Your own rules instead of the built-in ones.")
	private @Nullable Path rules;

	Advisor advisor() {
		try {
			return Advisor.withRules(this.rules, Measurements.bundled());
		}
		catch (RuleFileException ex) {
			throw Refusal.badInput(String.join("\n", ex.problems()));
		}
	}

}
