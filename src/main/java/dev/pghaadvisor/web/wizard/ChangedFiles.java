package dev.pghaadvisor.web.wizard;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.report.change.FileChange;
import dev.pghaadvisor.web.files.FilesPage;
import dev.pghaadvisor.web.input.GivenAnswers;

/**
 * Lists the files that an answer changed.
 *
 * @param title how many files and lines
 * @param files the files to show, those with the most changed lines first
 * @param more how many are not shown
 */
record ChangedFiles(String title, List<Line> files, int more) {

	private static final int MOST = 6;

	/**
	 * One file.
	 *
	 * @param link its page with the changed lines marked; empty if it is gone
	 */
	record Line(String name, String words, String link) {

	}

	static ChangedFiles of(List<FileChange> changes, Map<String, String> before, Map<String, String> now) {
		Map<String, String> query = new LinkedHashMap<>(now);
		query.put(FilesPage.SINCE, GivenAnswers.query(before));
		String end = GivenAnswers.link("", query);
		int lines = changes.stream().mapToInt(FileChange::lines).sum();
		return new ChangedFiles(count(changes.size(), "file") + ", " + count(lines, "line") + " changed",
				changes.stream()
					.sorted((one, other) -> Integer.compare(other.lines(), one.lines()))
					.limit(MOST)
					.map((change) -> line(change, end))
					.toList(),
				Math.max(0, changes.size() - MOST));
	}

	private static Line line(FileChange change, String end) {
		return switch (change.presence()) {
			case FIRST -> new Line(change.name(), "gone", "");
			case SECOND -> new Line(change.name(), "new", "/advice/files/" + change.path() + end);
			case CHANGED ->
				new Line(change.name(), count(change.lines(), "line"), "/advice/files/" + change.path() + end);
		};
	}

	private static String count(int number, String what) {
		return number + " " + what + ((number == 1) ? "" : "s");
	}

}
