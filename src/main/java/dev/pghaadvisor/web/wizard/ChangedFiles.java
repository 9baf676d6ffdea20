package dev.pghaadvisor.web.wizard;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.report.change.FileChange;
import dev.pghaadvisor.web.files.FilesPage;
import dev.pghaadvisor.web.input.GivenAnswers;

/**
 * Lists the files that an answer changed.
 *
 * @param title a heading with the number of changed files and lines
 * @param files the files to show, config files first
 * @param more the number of files not shown
 */
record ChangedFiles(String title, List<Line> files, int more) {

	private static final int MOST = 6;

	private static final Comparator<Line> CONFIG_FIRST = Comparator.comparing((Line line) -> line.link().isEmpty())
		.thenComparing((line) -> line.excerpt().onlyComments())
		.thenComparing((line) -> !line.name().startsWith("/etc/"))
		.thenComparing((line) -> line.name().endsWith(".sh"));

	/**
	 * An entry in the file list.
	 *
	 * @param link a link to the file with its changes highlighted, or empty if the file
	 * was removed
	 * @param raw the whole file, for copying
	 */
	record Line(String name, String words, String link, String raw, Excerpt excerpt) {

	}

	static ChangedFiles of(List<FileChange> changes, Map<String, String> before, Map<String, String> now) {
		Map<String, String> query = new LinkedHashMap<>(now);
		query.put(FilesPage.SINCE, GivenAnswers.query(before));
		String end = GivenAnswers.link("", query);
		int lines = changes.stream().mapToInt(FileChange::lines).sum();
		return new ChangedFiles(count(changes.size(), "file") + ", " + count(lines, "line") + " changed",
				changes.stream()
					.sorted(Comparator.comparingInt(FileChange::lines).reversed())
					.map((change) -> line(change, end, now))
					.sorted(CONFIG_FIRST)
					.limit(MOST)
					.toList(),
				Math.max(0, changes.size() - MOST));
	}

	/** Patroni's config, which the panel shows until an answer changes a file. */
	static List<Line> unchanged(Recommendation recommendation, Map<String, String> answers) {
		String end = GivenAnswers.link("", answers);
		return FileChange.patroni(recommendation.plan())
			.stream()
			.map((file) -> new Line(file.name(), "", "/advice/files/" + file.path() + end,
					"/advice/raw/" + file.path() + end, Excerpt.whole(file.after())))
			.toList();
	}

	private static Line line(FileChange change, String end, Map<String, String> answers) {
		String page = "/advice/files/" + change.path() + end;
		String raw = GivenAnswers.link("/advice/raw/" + change.path(), answers);
		Excerpt excerpt = Excerpt.between(change.before(), change.after());
		return switch (change.presence()) {
			case FIRST -> new Line(change.name(), "gone", "", "", excerpt);
			case SECOND -> new Line(change.name(), "new", page, raw, excerpt);
			case CHANGED -> new Line(change.name(), count(change.lines(), "line"), page, raw, excerpt);
		};
	}

	private static String count(int number, String what) {
		return number + " " + what + ((number == 1) ? "" : "s");
	}

}
