package dev.pghaadvisor.review;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.review.config.Versions;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.rules.RuleBook;
import tools.jackson.databind.json.JsonMapper;

/** Runs reviews for the tests. */
public final class Reviews {

	public static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.of(Map.of()));

	private Reviews() {
	}

	public static Review of(String paste) {
		return of(List.of(new Upload("paste", paste)), Map.of());
	}

	public static Review of(List<Upload> uploads, Map<String, String> versions) {
		return Review.of(ADVISOR, uploads, new Versions(versions), Set.of());
	}

	public static List<String> found(Review review) {
		return review.findings().stream().map((one) -> one.check().id()).toList();
	}

	public static String example() {
		try {
			return Files.readString(Path.of("src/main/resources/review/example.txt"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Everything that a review shows. */
	public static String output(Review review) {
		return JsonMapper.shared().writeValueAsString(ReviewDocument.of(review)) + review.markdown() + review.drawing();
	}

}
