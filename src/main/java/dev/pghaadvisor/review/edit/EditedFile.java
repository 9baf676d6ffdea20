package dev.pghaadvisor.review.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.pghaadvisor.review.paste.Collected;
import dev.pghaadvisor.review.paste.Upload;

/**
 * A file with its edits. Line ends, a byte-order mark and a missing final newline stay as
 * they are.
 */
public final class EditedFile {

	private static final String BOM = "\ufeff";

	private final String name;

	/** Each line with its line end. */
	private final List<String> lines;

	/** What replaces a line, by its index. */
	private final NavigableMap<Integer, List<String>> replaced = new TreeMap<>();

	private EditedFile(Upload upload) {
		this.name = upload.name();
		this.lines = List.of(upload.text().split("(?<=\n)"));
	}

	/**
	 * Returns empty if an edit doesn't fit its line, or if the diff might show a secret.
	 */
	public static Optional<EditedFile> of(Upload upload, List<Edit> edits) {
		EditedFile file = new EditedFile(upload);
		// patch doesn't take a carriage return alone for a line end.
		boolean possible = !Collected.isOutput(upload.name()) && !upload.text().replace("\r\n", "").contains("\r")
				&& edits.stream()
					.collect(Collectors.groupingBy(Edit::line))
					.entrySet()
					.stream()
					.allMatch((one) -> file.edit(one.getKey() - 1, one.getValue()));
		return possible ? Optional.of(file) : Optional.empty();
	}

	private boolean edit(int index, List<Edit> edits) {
		List<String> texts = new ArrayList<>(List.of(text(index)));
		int own = 0;
		for (Edit edit : edits) {
			Matcher model = Pattern.compile(edit.pattern())
				.matcher((edit.position() == Edit.Position.INSTEAD) ? texts.get(own) : text(edit.model() - 1));
			if (!model.find()) {
				return false;
			}
			String text = model.replaceFirst(edit.replacement());
			switch (edit.position()) {
				case BEFORE -> texts.add(own++, text);
				case INSTEAD -> texts.set(own, text);
				case AFTER -> texts.add(text);
			}
		}
		String old = this.lines.get(index);
		String end = (old.endsWith("\n") ? old : this.lines.get(0)).endsWith("\r\n") ? "\r\n" : "\n";
		List<String> written = List
			.of(((old.startsWith(BOM) ? BOM : "") + String.join(end, texts) + (old.endsWith("\n") ? end : ""))
				.split("(?<=\n)"));
		if (!written.equals(List.of(old))) {
			this.replaced.put(index, written);
		}
		return written.contains(old) || SafeLines.asChanged(text(index));
	}

	private String text(int index) {
		return this.lines.get(index).replace(BOM, "").replace("\r", "").replace("\n", "");
	}

	public Upload upload() {
		return new Upload(this.name, IntStream.range(0, this.lines.size())
			.mapToObj((index) -> String.join("", this.replaced.getOrDefault(index, List.of(this.lines.get(index)))))
			.collect(Collectors.joining()));
	}

	public FileDiff diff() {
		List<String> rows = new ArrayList<>();
		for (int index = 0; index < this.lines.size(); index++) {
			String old = this.lines.get(index);
			List<String> written = this.replaced.getOrDefault(index, List.of(old));
			int kept = written.indexOf(old);
			if (kept < 0) {
				rows.add("-" + old);
			}
			IntStream.range(0, written.size())
				.forEach((place) -> rows.add(((place == kept) ? " " : "+") + written.get(place)));
		}
		return FileDiff.of(this.name, rows);
	}

}
