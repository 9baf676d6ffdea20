package dev.pghaadvisor.report.change;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.report.Drawing;
import dev.pghaadvisor.report.FailureChart;
import dev.pghaadvisor.report.ReportView;
import dev.pghaadvisor.report.ReportWriter;

/**
 * Compares the results of two sets of answers.
 *
 * @param first a short label for the first set, or empty if the answers are identical
 * @param second a short label for the second set
 * @param results all key results, whether they differ or not
 * @param answers questions that were answered differently
 * @param settings the settings that differ
 * @param files host files that differ
 * @param sides the recommended design for each set, or empty if either set has no design
 * @param drawings the cluster diagram for each set
 */
public record Comparison(String first, String second, List<Difference> results, List<Difference> answers,
		List<Difference> settings, List<FileChange> files, List<ReportView.Side> sides, List<Drawing> drawings) {

	private static final int MAX_ANSWERS_IN_NAME = 2;

	public static Comparison of(ReportWriter writer, Recommendation first, Recommendation second) {
		ReportView one = writer.view(first);
		ReportView other = writer.view(second);
		return new Comparison(unlike(one, other), unlike(other, one), beside(results(one), results(other)),
				Differences.between("", answers(one), answers(other)),
				Differences.ofSettings(first.advice(), Differences.settings(one), second.advice(),
						Differences.settings(other)),
				FileChange.between(first.plan(), second.plan()), sides(one, other),
				List.of(one.brief().drawing(), other.brief().drawing()));
	}

	private static String unlike(ReportView view, ReportView other) {
		List<String> unlike = view.answers()
			.stream()
			.filter((answer) -> other.answers()
				.stream()
				.noneMatch((one) -> one.id().equals(answer.id()) && one.answer().equals(answer.answer())))
			.map(ReportView.GivenAnswer::briefly)
			.toList();
		return String.join(", ", unlike.subList(0, Math.min(MAX_ANSWERS_IN_NAME, unlike.size())))
				+ ((unlike.size() > MAX_ANSWERS_IN_NAME) ? ", and " + (unlike.size() - MAX_ANSWERS_IN_NAME) + " more"
						: "");
	}

	private static Map<String, String> results(ReportView view) {
		Map<String, String> results = new LinkedHashMap<>();
		results.put("Recommendation", view.headline());
		view.tiles()
			.stream()
			.sorted((one, other) -> one.about().compareTo(other.about()))
			.forEach((tile) -> results.put(tile.about(),
					tile.value() + (tile.missed() ? ", missed: " + tile.note() : "")));
		view.tiles()
			.stream()
			.filter((tile) -> tile.bound() != null && !tile.missed())
			.forEach((tile) -> results.put(tile.about(), tile.value() + "; " + tile.bound()));
		return results;
	}

	private static Map<String, String> answers(ReportView view) {
		return view.answers()
			.stream()
			.collect(Collectors.toMap(ReportView.GivenAnswer::question, ReportView.GivenAnswer::answer,
					(one, other) -> one, LinkedHashMap::new));
	}

	private static List<Difference> beside(Map<String, String> one, Map<String, String> other) {
		Map<String, String> all = new LinkedHashMap<>(one);
		other.forEach(all::putIfAbsent);
		return all.keySet()
			.stream()
			.map((name) -> new Difference(name, one.getOrDefault(name, Difference.ABSENT),
					other.getOrDefault(name, Difference.ABSENT)))
			.toList();
	}

	/**
	 * Returns both recommended designs, or an empty list if either set of answers has no
	 * design.
	 */
	private static List<ReportView.Side> sides(ReportView one, ReportView other) {
		return (one.sides().isEmpty() || other.sides().isEmpty()) ? List.of()
				: List.of(one.sides().get(0), other.sides().get(0));
	}

	/** Returns the failure chart for both clusters, labelled with the given names. */
	public FailureChart failures(String first, String second) {
		return FailureChart.of(this.sides, List.of(first, second));
	}

	/** Counts the files that differ or that exist on only one side. */
	public long count(FileChange.Presence presence) {
		return this.files.stream().filter((file) -> file.presence() == presence).count();
	}

}
