package dev.pghaadvisor.support;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Implements {@link Requires}: fetches the programs, then runs, skips or fails the test.
 */
class RequirementCondition implements ExecutionCondition {

	@Override
	public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
		return context.getElement()
			.flatMap((element) -> AnnotationSupport.findAnnotation(element, Requires.class))
			.map((requires) -> evaluate(Arrays.asList(requires.value())))
			.orElseGet(() -> ConditionEvaluationResult.enabled("needs nothing"));
	}

	private static synchronized ConditionEvaluationResult evaluate(List<Requirement> requirements) {
		TestMachine host = TestMachine.here();
		List<Tool> missing = requirements.stream().flatMap((each) -> each.missing().stream()).distinct().toList();
		boolean needsRoot = requirements.stream().anyMatch(Requirement::needsRoot);
		ConditionEvaluationResult result = decide(host, needsRoot, missing);
		if (result.isDisabled() || missing.isEmpty()) {
			return result;
		}
		try {
			if (needsRoot) {
				TestMachine.install(missing);
			}
			else {
				requirements.stream().filter((each) -> !each.missing().isEmpty()).forEach(Requirement::unpacked);
			}
			return result;
		}
		catch (IllegalStateException ex) {
			return skip(host, "cannot get " + names(missing) + ": " + ex.getMessage());
		}
	}

	/**
	 * Decides whether the test can run once its programs are available. Throws
	 * {@link IllegalStateException} instead of skipping if every test must run.
	 */
	static ConditionEvaluationResult decide(TestMachine host, boolean needsRoot, List<Tool> missing) {
		if (needsRoot && !host.root()) {
			return skip(host, "needs root: it makes network namespaces and boots machines");
		}
		if (!missing.isEmpty() && !host.debian()) {
			return skip(host, "needs " + names(missing) + ", which the tests can get only on Debian");
		}
		return ConditionEvaluationResult.enabled("everything is there or can be had");
	}

	private static String names(List<Tool> missing) {
		return missing.stream().map(Tool::debianPackage).distinct().collect(Collectors.joining(" "));
	}

	private static ConditionEvaluationResult skip(TestMachine host, String reason) {
		if (host.complete()) {
			throw new IllegalStateException(
					"With advisor.tests.complete, every test must run, but this test " + reason);
		}
		return ConditionEvaluationResult.disabled(reason);
	}

}
