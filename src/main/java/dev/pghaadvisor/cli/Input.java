package dev.pghaadvisor.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.InvalidAnswersException;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.request.RunningClusterChange;
import dev.pghaadvisor.rules.Remedy;
import org.jspecify.annotations.Nullable;

/** An answers.yaml that a command reads. The name - stands for standard input. */
record Input(Path file) {

	Advised advise(Advisor advisor) {
		return advise(advisor, null);
	}

	static ClusterPlan plan(Advised advised) {
		Recommendation result = advised.recommendation();
		if (result.plan() == null) {
			throw Refusal
				.notWritten("No design fits these answers. " + result.blockedBecause() + (result.unblocking().isEmpty()
						? "" : "\nThe smallest change that gets a design: " + Remedy.pairs(result.unblocking())));
		}
		return result.plan();
	}

	/** Reads the file as a change if a cluster is running. */
	Advised advise(Advisor advisor, @Nullable ClusterPlan running) {
		AnswersYaml answers = read();
		try {
			return Advised.of(advisor, (running != null) ? RunningClusterChange.of(answers.request(), advisor, running)
					: answers.request());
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
		return Refusal
			.badInput(errors.stream().map((error) -> answers.describe(part, error)).collect(Collectors.joining("\n")));
	}

}
