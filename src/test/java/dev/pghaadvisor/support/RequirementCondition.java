package dev.pghaadvisor.support;

import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import org.junit.jupiter.api.condition.OS;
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

	static synchronized ConditionEvaluationResult evaluate(List<Requirement> requirements) {
		TestMachine host = TestMachine.here();
		if (!OS.LINUX.isCurrentOs() && !requirements.stream().allMatch(Requirement::isPortable)) {
			return skip(host, "needs Linux");
		}
		if (OS.WINDOWS.isCurrentOs() && !requirements.equals(List.of(Requirement.CHROMIUM))) {
			return skip(host, "needs a Unix shell");
		}
		List<Tool> basic = requirements.stream()
			.filter((each) -> !each.isFetched())
			.flatMap((each) -> each.missing().stream())
			.toList();
		if (!basic.isEmpty()) {
			return skip(host, "needs " + names(basic) + " on the PATH");
		}
		List<Tool> missing = requirements.stream().flatMap((each) -> each.missing().stream()).distinct().toList();
		boolean needsRoot = requirements.stream().anyMatch(Requirement::needsRoot);
		ConditionEvaluationResult result = decide(host, needsRoot, missing);
		if (result.isDisabled() || missing.isEmpty()) {
			return result;
		}
		try {
			// apt can't resolve dependencies during another JVM's installation.
			return Cache.ofThisUser().exclusively("apt", () -> {
				if (needsRoot) {
					TestMachine.install(missing);
				}
				else {
					requirements.stream().filter((each) -> !each.missing().isEmpty()).forEach(Requirement::unpacked);
				}
				return result;
			});
		}
		catch (IllegalStateException | UncheckedIOException ex) {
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
		return missing.stream().map(Tool::wanted).distinct().collect(Collectors.joining(", "));
	}

	private static ConditionEvaluationResult skip(TestMachine host, String reason) {
		if (host.complete()) {
			throw new IllegalStateException(
					"With advisor.tests.complete, every test must run, but this test " + reason);
		}
		return ConditionEvaluationResult.disabled(reason);
	}

}
