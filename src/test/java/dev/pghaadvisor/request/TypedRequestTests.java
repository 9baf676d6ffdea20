package dev.pghaadvisor.request;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests requests as people type them. */
class TypedRequestTests {

	@Test
	void onlyAGeneratedFileNeedsItsAnswers() {
		assertThat(read("inventory: {cluster: shop}").inventory().fields()).containsEntry("cluster", "shop");
		assertThatIllegalArgumentException().isThrownBy(() -> read("inventory: {cluster: shop}\nrulesVersion: abc"))
			.withMessageContaining("'answers:' is missing");
	}

	@Test
	void aQuoteKeepsLettersAndHidesControlCharacters() {
		assertThat(Printable.of("Tureloé\tdb\u202e\n")).isEqualTo("Tureloé db??");
	}

	private static ClusterRequest read(String text) {
		return AnswersYaml.read(AnswersYaml.NAME, text.getBytes(StandardCharsets.UTF_8)).request();
	}

}
