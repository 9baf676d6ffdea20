package dev.pghaadvisor.forecast;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import dev.pghaadvisor.forecast.evidence.EvidenceMatrix;
import dev.pghaadvisor.forecast.evidence.EvidenceTable;
import dev.pghaadvisor.forecast.evidence.Measurements;

/** Writes the evidence page as Markdown to {@code docs/evidence.md}. */
final class EvidenceDocument {

	private static final String INTRODUCTION = """
			# What the lab measured

			The lab deploys a bundle to Debian containers (systemd-nspawn) and writes data continuously. The lab then injects a failure and measures write downtime and data loss. Only the lab writes the JSON files in this folder. [The lab](../lab.md) explains how to repeat the runs. `EvidenceDocumentTests` regenerates this page from those files when you run it with `-Dgoldens=update`.

			Each recording names the checksum of the files that it used. The advisor's Evidence page marks the recordings whose files have changed since. Failed runs are shown, too. A run was repeated only if the lab's physical host stalled. If a scenario is recorded again, the new runs replace all of its old ones.

			""";

	private final StringBuilder text = new StringBuilder(INTRODUCTION);

	String text(Measurements measurements) {
		if (measurements.files().isEmpty()) {
			line("Nothing has been recorded yet. Every forecast is computed, not proven.");
			line("");
		}
		EvidenceMatrix matrix = EvidenceMatrix.of(measurements);
		line("## What is proven, and what is not");
		line("");
		line("Clients connect to a virtual IP unless the column shows another entry point. Unlisted entry "
				+ "points aren't proven. HAProxy stood in for cloud load balancers.");
		line("");
		if (!matrix.unrecorded().isEmpty()) {
			line("Nothing has been recorded for " + String.join("; ", matrix.unrecorded()) + ".");
			line("");
		}
		table("If", matrix.shapes(), matrix.rows().stream().map(EvidenceDocument::cells).toList());
		line("");
		line("## Terms");
		line("");
		EvidenceTable.LEGEND.forEach((fact) -> line("- *" + fact.name() + "*: " + fact.value()));
		measurements.files().forEach((name, evidence) -> recording(EvidenceTable.of(name, evidence)));
		return this.text.toString();
	}

	private static List<String> cells(EvidenceMatrix.Row row) {
		List<String> cells = new ArrayList<>(List.of(row.scenario()));
		row.cells()
			.forEach((cell) -> cells.add(cell.state().equals("broken") ? "**" + cell.words() + "**" : cell.words()));
		return cells;
	}

	private void recording(EvidenceTable table) {
		line("");
		line("## " + table.title());
		line("");
		table.facts().forEach((fact) -> line("- " + fact.name() + ": " + fact.value()));
		line("");
		table("If", EvidenceTable.COLUMNS, table.rows().stream().map(EvidenceDocument::cells).toList());
	}

	private static List<String> cells(EvidenceTable.Row row) {
		List<String> cells = new ArrayList<>();
		cells.add(row.scenario() + (row.broken().isEmpty() ? ""
				: "<br>**" + row.failedRuns() + ":** " + String.join(" ", row.broken())));
		row.cells().forEach((lines) -> cells.add(String.join("<br>", lines)));
		return cells;
	}

	private void table(String first, List<String> columns, List<List<String>> rows) {
		List<String> head = new ArrayList<>(List.of(first));
		head.addAll(columns);
		row(head);
		line("|" + String.join("|", Collections.nCopies(head.size(), "---")) + "|");
		rows.forEach(this::row);
	}

	private void row(List<String> cells) {
		line("| " + String.join(" | ", cells.stream().map((cell) -> cell.replace("|", "\\|")).toList()) + " |");
	}

	private void line(String words) {
		this.text.append(words).append('\n');
	}

}
