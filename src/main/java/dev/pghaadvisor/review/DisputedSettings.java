package dev.pghaadvisor.review;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.review.QuestionVerdict.Question;
import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.review.check.Quote;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;

/**
 * Finds where the members' {@code bootstrap.dcs} disagree. Any member can have run the
 * bootstrap, so only {@code show-config} tells whose value counts.
 */
record DisputedSettings(Setup setup) {

	/** Withdraws a reassuring answer that rests on one member's value. */
	QuestionVerdict applyTo(QuestionVerdict answer) {
		List<Quote> lines = lines(answer.question());
		return (answer.isGood() && !lines.isEmpty())
				? answer.question().answer(Reply.UNKNOWN, "because.disputed", Need.SHOW_CONFIG.what()).quoting(lines)
				: answer;
	}

	/** The lines of the first disputed setting that decides this question, or none. */
	List<Quote> lines(Question question) {
		return deciding(question).filter((path) -> !this.setup.shared().live())
			.map(this::values)
			.filter((values) -> values.size() > 1)
			.limit(1)
			.flatMap(List::stream)
			.filter(Entry::isPresent)
			.limit(2)
			.map((entry) -> Quote.of(entry.line()))
			.toList();
	}

	private static Stream<String> deciding(Question question) {
		return switch (question) {
			case FAILOVER, STRANGER -> Stream.of("postgresql/pg_hba");
			case COMMIT_LOSS ->
				Stream.of("synchronous_mode", "synchronous_mode_strict", "postgresql/parameters/synchronous_commit",
						"postgresql/parameters/fsync", "postgresql/parameters/full_page_writes");
			case RESTORE -> Stream.of("postgresql/parameters/archive_mode", "postgresql/parameters/archive_command");
		};
	}

	/** One entry for each different value. Only a whole file can omit a setting. */
	private List<Entry> values(String path) {
		Map<List<String>, Entry> values = new LinkedHashMap<>();
		for (PatroniFile file : this.setup.patroni()) {
			Entry entry = file.at("bootstrap/dcs/" + path);
			if (entry.isSet() || (file.isWhole() && file.at("bootstrap/dcs").isSet())) {
				values.putIfAbsent(meaning(entry), entry);
			}
		}
		return List.copyOf(values.values());
	}

	private static List<String> meaning(Entry entry) {
		return Stream.concat(Stream.of(entry), entry.list().stream())
			.map((one) -> one.isOn() ? "on" : one.isOff() ? "off" : one.word().replaceAll("\\s+", " "))
			.toList();
	}

}
