package dev.pghaadvisor.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.function.Predicate;

import dev.pghaadvisor.review.Patch;
import dev.pghaadvisor.review.Review;
import dev.pghaadvisor.review.edit.FileDiff;
import dev.pghaadvisor.review.paste.Collected;
import picocli.CommandLine;

/**
 * Prints a review's fixes for {@code patch}, and says on standard error what else to do.
 *
 * @param host the collected host whose files to print, or empty
 */
record ReviewPatch(Review review, ReviewFiles files, String host) {

	void print(CommandLine command, boolean fromRoot) {
		List<String> hosts = this.review.files()
			.stream()
			.map((file) -> Collected.host(file.file()))
			.filter((name) -> !name.isEmpty())
			.distinct()
			.toList();
		if (this.host.isEmpty() ? hosts.size() > 1 : !hosts.contains(this.host)) {
			throw Refusal.badInput(hosts.isEmpty() ? "--host: The files aren't the output of collect.sh."
					: "--host: Each host needs its own patch. Enter one of " + String.join(", ", hosts) + ".");
		}
		Predicate<String> chosen = (file) -> this.host.isEmpty() || Collected.host(file).equals(this.host);
		Patch.Fix all = this.review.patch().all();
		List<FileDiff> diffs = (all != null) ? all.diffs().stream().filter((diff) -> chosen.test(diff.file())).toList()
				: List.of();
		diffs.stream().filter((diff) -> !this.files.canPatch(diff)).findFirst().ifPresent((diff) -> {
			throw Refusal.badInput(diff.file() + ": A diff can't edit this file's encoding. Save it as UTF-8.");
		});
		PrintWriter notes = command.getErr();
		if (diffs.isEmpty()) {
			notes.println("There is no file to patch.");
		}
		else {
			command.getOut().append(this.review.patch().text(chosen)).flush();
			notes
				.println("Apply the diff with: patch -p1" + ((fromRoot || !hosts.isEmpty()) ? " -d /" : "") + " <FILE");
		}
		if (all != null) {
			all.commands()
				.forEach((one) -> notes.println("A running cluster ignores bootstrap.dcs, so run this once: " + one));
			this.review.effects(all).forEach(notes::println);
		}
		this.review.findings()
			.forEach((finding) -> notes
				.println(((this.review.fix(finding) != null) ? "Fixes " : "Only advice for ") + finding.check().id()));
		notes.println("Read the review first. It says what to check and what to reload.");
		notes.flush();
	}

}
