package dev.pghaadvisor.review;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.config.DcsSetting;
import dev.pghaadvisor.review.config.Versions;
import dev.pghaadvisor.review.edit.Change;
import dev.pghaadvisor.review.edit.Edit;
import dev.pghaadvisor.review.edit.EditedFile;
import dev.pghaadvisor.review.edit.FileDiff;
import dev.pghaadvisor.review.paste.Upload;

/**
 * Applies each proposed change to a copy of the files, and reviews that copy.
 *
 * <p>
 * Each change is reviewed alone and with the others. Its finding must disappear, and no
 * new one may appear.
 */
record Patcher(List<Upload> files, Versions versions, Reading before) {

	/** The characters that all passes together can read, so that a review stays quick. */
	private static final int BUDGET = Upload.MAX_BYTES / 4;

	Patch patch(List<Verdict> findings) {
		// Comments cost little.
		long size = this.files.stream()
			.flatMap((file) -> file.text().lines())
			.mapToLong((line) -> 1 + line.length() / (line.stripLeading().startsWith("#") ? 10 : 1))
			.sum();
		long passes = BUDGET / Math.max(1, size) - 1;
		Map<String, Change> changes = new LinkedHashMap<>();
		Map<String, Patch.Fix> fixes = new LinkedHashMap<>();
		boolean complete = true;
		for (Verdict finding : findings) {
			String id = finding.check().id();
			complete &= passes > 0;
			Change proposed = complete ? finding.change() : Change.NONE;
			for (Change change : List.of(proposed, proposed.inDcsOnly())) {
				if (!change.equals(Change.NONE) && !fixes.containsKey(id)) {
					passes--;
					verified(change, Set.of(id)).ifPresent((fix) -> {
						changes.put(id, change);
						fixes.put(id, fix);
					});
				}
			}
		}
		// If fixes conflict, the less urgent ones stay advice.
		for (List<String> ids = new ArrayList<>(fixes.keySet()); ids.size() > 1; fixes.remove(ids.removeLast())) {
			Optional<Patch.Fix> all = verified(Change.all(ids.stream().map(changes::get).toList()), fixes.keySet());
			if (all.isPresent()) {
				return new Patch(fixes, all.get(), complete);
			}
		}
		return new Patch(fixes, fixes.values().stream().findFirst().orElse(null), complete);
	}

	private Optional<Patch.Fix> verified(Change change, Set<String> fixed) {
		Map<String, List<Edit>> edits = change.edits().stream().collect(Collectors.groupingBy(Edit::file));
		List<Upload> patched = new ArrayList<>();
		List<FileDiff> diffs = new ArrayList<>();
		for (Upload file : this.files) {
			List<Edit> own = edits.get(file.name());
			Optional<EditedFile> edited = (own != null) ? EditedFile.of(file, own) : Optional.empty();
			if (own != null && edited.isEmpty()) {
				return Optional.empty();
			}
			patched.add(edited.map(EditedFile::upload).orElse(file));
			edited.map(EditedFile::diff).filter((diff) -> !diff.hunks().isEmpty()).ifPresent(diffs::add);
		}
		Reading after = Reading.of(patched, this.versions, change.settings());
		return after.improves(this.before, fixed)
				? Optional.of(new Patch.Fix(diffs, DcsSetting.commands(change.settings()), Outlook.of(after.first())))
				: Optional.empty();
	}

}
