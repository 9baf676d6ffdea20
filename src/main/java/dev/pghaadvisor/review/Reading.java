package dev.pghaadvisor.review;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.review.check.ConfigChecks;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.config.DcsSetting;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.SetupReader;
import dev.pghaadvisor.review.config.Versions;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.text.Message;

/** One pass over the files. */
record Reading(SetupReader reader, List<ReviewedCluster> clusters, List<Verdict> verdicts) {

	static Reading of(List<Upload> files, Versions versions, List<DcsSetting> changed) {
		SetupReader reader = new SetupReader(files);
		Message unread = reader.unread().stream().reduce(Need.UNREAD.what(), Message::then);
		List<ReviewedCluster> clusters = reader.setups(versions, changed)
			.stream()
			.map((setup) -> ReviewedCluster.of(setup, unread))
			.toList();
		List<String> causes = clusters.stream()
			.flatMap((one) -> new FailoverAnswer(one).obstacle().stream())
			.sorted(Comparator.comparing((one) -> !one.answer().isBad()))
			.map(FailoverAnswer.Obstacle::check)
			.limit(1)
			.toList();
		return new Reading(reader, clusters,
				ConfigChecks.ALL.stream()
					.map((check) -> Verdict.merged(clusters.stream().map((one) -> one.verdict(check.id())).toList()))
					.sorted(Comparator.comparing((Verdict one) -> !causes.contains(one.check().id()))
						.thenComparing(Verdict.ORDER))
					.toList());
	}

	/** The cluster that the forecast is for. */
	ReviewedCluster first() {
		return this.clusters.get(0);
	}

	/**
	 * Returns whether these findings are gone, and nothing has become worse or
	 * unreadable.
	 */
	boolean improves(Reading before, Set<String> fixed) {
		Map<String, Verdict> earlier = before.verdicts.stream()
			.collect(Collectors.toMap((one) -> one.check().id(), (one) -> one));
		return this.reader.recognised().size() == before.reader.recognised().size()
				&& this.reader.notes().size() == before.reader.notes().size()
				&& this.verdicts.stream().allMatch((now) -> {
					Verdict was = Objects.requireNonNull(earlier.get(now.check().id()));
					return fixed.contains(now.check().id()) ? !now.isFound()
							: now.places().size() <= was.places().size()
									&& (now.missing().isEmpty() || !was.isPassed());
				});
	}

}
