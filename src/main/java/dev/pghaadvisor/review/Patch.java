package dev.pghaadvisor.review;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.edit.FileDiff;
import org.jspecify.annotations.Nullable;

/**
 * The fixes that passed a second review, each by itself and all together.
 *
 * @param fixes each fix by the id of its check
 * @param all the fixes together, or null if there is none
 * @param complete whether every fix was tried, which large files prevent
 */
public record Patch(Map<String, Fix> fixes, @Nullable Fix all, boolean complete) {

	/**
	 * @param commands what changes the shared settings of a running cluster
	 * @param outlook the forecast afterwards
	 */
	public record Fix(List<FileDiff> diffs, List<String> commands, Outlook outlook) {

		public String diff() {
			return this.diffs.stream().map(FileDiff::text).collect(Collectors.joining());
		}

	}

	/**
	 * The diff of the chosen files. The commands come first as comments, which patch
	 * ignores.
	 */
	public String text(Predicate<String> chosen) {
		return (this.all == null || this.all.diffs.isEmpty()) ? ""
				: Stream
					.concat(this.all.commands.stream().map((command) -> "# " + command + "\n"),
							this.all.diffs.stream().filter((diff) -> chosen.test(diff.file())).map(FileDiff::text))
					.collect(Collectors.joining());
	}

}
