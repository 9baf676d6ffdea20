package dev.pghaadvisor.lab;

import java.util.List;

/**
 * A command's result.
 *
 * @param command what ran
 * @param exit its exit status, 124 if it took too long
 * @param text stdout and stderr in the order they were written
 */
record Output(Command command, int exit, String text) {

	private static final int LAST_LINES = 60;

	boolean failed() {
		return this.exit != 0;
	}

	/**
	 * The text. Throws {@link IllegalStateException} with the command and its last lines
	 * if it failed. The reason is at the end, and logs truncate long messages.
	 */
	String orThrow() {
		if (failed()) {
			List<String> lines = this.text.lines().toList();
			throw new IllegalStateException("Exit " + this.exit + " of " + String.join(" ", this.command.words()) + "\n"
					+ String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())));
		}
		return this.text;
	}

}
