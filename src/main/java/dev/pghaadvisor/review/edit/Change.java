package dev.pghaadvisor.review.edit;

import java.util.List;

import dev.pghaadvisor.review.config.DcsSetting;

/** The edits and the shared settings that remove a finding. */
public record Change(List<Edit> edits, List<DcsSetting> settings) {

	public static final Change NONE = of();

	public static Change of(Edit... edits) {
		return of(List.of(edits));
	}

	public static Change of(List<Edit> edits) {
		return new Change(edits, List.of());
	}

	/** Members can share a line, which must only be edited once. */
	public static Change all(List<Change> changes) {
		return new Change(changes.stream().flatMap((one) -> one.edits.stream()).distinct().toList(),
				changes.stream().flatMap((one) -> one.settings.stream()).distinct().toList());
	}

	public Change and(Change other) {
		return all(List.of(this, other));
	}

	/** The same change for the running cluster, without editing any file. */
	public Change inDcsOnly() {
		return new Change(List.of(),
				this.settings.stream()
					.map((one) -> new DcsSetting(one.cluster(), one.scope(), one.path(), one.value(), false))
					.toList());
	}

}
