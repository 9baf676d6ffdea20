package dev.pghaadvisor.review;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.paste.Upload;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The pairs of Patroni and etcd that can't use a password. */
class EtcdLoginTests {

	@ParameterizedTest
	@CsvSource({ "4.1.0, 3.6.9, found", "4.0.7-3~deb13u1, 3.5.28, found", "3.3.8, 3.4.42, found", "3.2.2, 3.7.0, found",
			"4.1.1, 3.6.9, passed", "4.0.8, 3.6.9, passed", "3.3.9, 3.5.28, passed", "4.2.0, 3.7.0, passed",
			"4.1.0, 3.6.8, passed", "4.0.7, 3.5.27, passed", "4.0.7, 3.4.41, passed", "4.0.7, 3.5, unknown",
			"4.0.7, '', unknown", "'', 3.6.9, unknown", "4.1.1, '', passed" })
	void judgesThePair(String patroni, String etcd, String expected) {
		Review review = Reviews.of(
				List.of(new Upload("patroni.yml", Reviews.PATRONI.replace("etcd3:\n", "etcd3:\n  username: ann\n"))),
				Map.of("patroni", patroni, "etcd", etcd));
		Verdict verdict = review.verdicts()
			.stream()
			.filter((one) -> one.check().id().equals("etcd-login-unsupported"))
			.findFirst()
			.orElseThrow();
		assertThat(verdict.isFound() ? "found" : verdict.isPassed() ? "passed" : "unknown").isEqualTo(expected);
		assertThat(review.isStranded()).isEqualTo(verdict.isFound());
	}

}
