package dev.pghaadvisor.rules;

import java.util.List;

/** Reports invalid rule files, with the file, line and fix for each problem. */
public final class RuleFileException extends Exception {

	private static final long serialVersionUID = 1L;

	private final transient List<String> problems;

	public RuleFileException(List<String> problems) {
		super(String.join("\n\n", problems));
		this.problems = List.copyOf(problems);
	}

	/** Every problem found, sorted by file and line. */
	public List<String> problems() {
		return this.problems;
	}

}
