package dev.pghaadvisor.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.InvalidAnswersException;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.rules.RuleFileException;

/** The arguments that every command has: the answers, and the rules to apply. */
final class Input {

	@Parameters(paramLabel = "FILE", description = "An answers.yaml, as in every bundle, or - for standard input.")
	private Path file = Path.of(AnswersYaml.NAME);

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

	Advised advise(Advisor advisor) {
		AnswersYaml answers = read();
		try {
			return Advised.of(advisor, answers.request());
		}
		catch (InvalidAnswersException ex) {
			throw invalid(answers, "answers.", ex.errors());
		}
		catch (InvalidInventoryException ex) {
			throw invalid(answers, "inventory.", ex.errors());
		}
	}

	private AnswersYaml read() {
		boolean piped = this.file.toString().equals("-");
		String name = piped ? "standard input" : this.file.toString();
		try (InputStream in = piped ? System.in : Files.newInputStream(this.file)) {
			byte[] bytes = in.readNBytes(ClusterRequest.MAX_BYTES + 1);
			if (bytes.length > ClusterRequest.MAX_BYTES) {
				throw Refusal.badInput("%s: The file is larger than %d KB. An answers.yaml has about 2 KB."
					.formatted(name, ClusterRequest.MAX_BYTES / 1024));
			}
			return AnswersYaml.read(name, bytes);
		}
		catch (IOException ex) {
			throw Refusal.badInput(name + ": " + Refusal.cause(ex));
		}
		catch (IllegalArgumentException ex) {
			throw Refusal.badInput(String.valueOf(ex.getMessage()));
		}
	}

	private static Refusal invalid(AnswersYaml answers, String part, List<InputError> errors) {
		return Refusal.badInput(errors.stream()
			.map((error) -> answers.place(part + error.field()) + part + Printable.of(error.field()) + ": "
					+ error.message()
					+ (error.valid().isEmpty() ? "" : ". Enter " + String.join(" or ", error.valid()) + "."))
			.collect(Collectors.joining("\n")));
	}

}
