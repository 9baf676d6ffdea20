package dev.pghaadvisor.support;

import java.util.List;

/**
 * A command's result.
 *
 * @param command the command that was run
 * @param exit the exit status, or 124 on timeout
 * @param text stdout and stderr in the order they were written
 */
public record Output(Command command, int exit, String text) {

	private static final int LAST_LINES = 60;

	public boolean failed() {
		return this.exit != 0;
	}

	/**
	 * Returns the command's output. If the command failed, throws an
	 * {@link IllegalStateException} with the command and its last lines of output.
	 * Earlier lines are omitted because the cause is at the end and logs truncate long
	 * messages.
	 */
	public String orThrow() {
		if (failed()) {
			List<String> lines = this.text.lines().toList();
			throw new IllegalStateException("Exit " + this.exit + " of " + String.join(" ", this.command.words()) + "\n"
					+ String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())));
		}
		return this.text;
	}

}
