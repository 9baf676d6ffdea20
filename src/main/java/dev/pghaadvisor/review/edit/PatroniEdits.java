package dev.pghaadvisor.review.edit;

import java.util.List;
import java.util.stream.IntStream;

import dev.pghaadvisor.review.config.DcsSetting;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;

/** Changes a setting where Patroni reads it. */
public final class PatroniEdits {

	private PatroniEdits() {
	}

	/**
	 * Sets a value in the DCS, and in bootstrap.dcs so that a rebuilt cluster has it too.
	 */
	public static Change shared(Setup setup, String path, Object value) {
		return new Change(
				setup.patroni()
					.stream()
					.flatMap((file) -> set(file.at("bootstrap/dcs"), List.of(path.split("/")), value.toString())
						.stream())
					.toList(),
				List.of(new DcsSetting(setup.shared().root().line(), setup.neighbours().isEmpty() ? "" : setup.scope(),
						path, value.toString(), !setup.shared().live())));
	}

	/** Changes the line that is in effect for a setting under {@code postgresql}. */
	public static Change postgresql(Setup setup, PatroniFile file, String path, String value) {
		Entry now = setup.postgresql(file, path);
		return (now == setup.shared().at("postgresql/" + path)) ? shared(setup, "postgresql/" + path, value)
				: Change.of(Edit.value(now.line(), path.substring(path.indexOf('/') + 1), value));
	}

	private static List<Edit> set(Entry section, List<String> path, String value) {
		Entry next = section.at(path.get(0));
		if (next.isPresent()) {
			return (path.size() > 1) ? set(next, path.subList(1, path.size()), value)
					: List.of(Edit.value(next.line(), path.get(0), value));
		}
		// A section in braces has no line to copy the indentation from.
		return section.map()
			.values()
			.stream()
			.map(Entry::line)
			.filter((line) -> line.number() > section.line().number() && !section.line().text().contains("{"))
			.limit(1)
			.flatMap((sibling) -> IntStream.range(0, path.size())
				.mapToObj((depth) -> Edit.insert(Edit.Position.AFTER, section.line(), sibling,
						"  ".repeat(depth) + path.get(depth) + ((depth + 1 < path.size()) ? ":" : ": " + value))))
			.toList();
	}

}
