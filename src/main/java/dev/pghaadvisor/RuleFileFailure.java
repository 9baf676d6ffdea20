package dev.pghaadvisor;

import dev.pghaadvisor.rules.RuleFileException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Reports each rule file error with its file name and line number instead of a stack
 * trace.
 */
class RuleFileFailure extends AbstractFailureAnalyzer<RuleFileException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, RuleFileException cause) {
		return new FailureAnalysis("The rule files cannot be used:\n\n" + String.join("\n\n", cause.problems()),
				"Correct the files in the folder specified by advisor.rules. See docs/contributing.md for the format.",
				cause);
	}

}
