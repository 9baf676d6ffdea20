package dev.pghaadvisor.request;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

/** Tests loading an answers.yaml that an editor, a shell or a user has modified. */
class AnswersYamlTests {

	private static final String FILE = """
			# For the B\u00fcro.
			answers:
			  criticality: internal
			  rto: 30s
			inventory:
			  cluster: shop
			  databaseMemoryGb: 32
			  hosts:
			  - name: db1
			    address: 10.8.0.11
			""";

	static Stream<Arguments> variants() {
		return Stream.of(argumentSet("UTF-8", FILE.getBytes(StandardCharsets.UTF_8)),
				argumentSet("UTF-8 with a byte-order mark", ("\ufeff" + FILE).getBytes(StandardCharsets.UTF_8)),
				argumentSet("UTF-16LE with a byte-order mark", ("\ufeff" + FILE).getBytes(StandardCharsets.UTF_16LE)),
				argumentSet("UTF-16BE with a byte-order mark", ("\ufeff" + FILE).getBytes(StandardCharsets.UTF_16BE)),
				argumentSet("Windows-1252", FILE.getBytes(Charset.forName("windows-1252"))),
				argumentSet("Windows line ends", FILE.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8)),
				argumentSet("tabs after values", FILE.replace("\n", "\t\n").getBytes(StandardCharsets.UTF_8)),
				argumentSet("blanks of a web page", FILE.replace(' ', '\u00a0').getBytes(StandardCharsets.UTF_8)),
				argumentSet("the fence of a chat", ("```yaml\n" + FILE + "```\n").getBytes(StandardCharsets.UTF_8)));
	}

	@ParameterizedTest
	@MethodSource("variants")
	void readsTheSameAnswersRegardlessOfHowTheFileWasSaved(byte[] file) {
		ClusterRequest saved = AnswersYaml.read(AnswersYaml.NAME, file).request();
		assertThat(saved.answers()).containsEntry("criticality", "internal").containsEntry("rto", "30s");
		assertThat(saved.inventory().fields()).containsEntry("cluster", "shop")
			.containsEntry("databaseMemoryGb", "32")
			.containsEntry("hosts", List.of(Map.of("name", "db1", "address", "10.8.0.11")));
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-16LE", "UTF-16BE" })
	void refusesUtf16WithoutAByteOrderMark(Charset charset) {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> AnswersYaml.read(AnswersYaml.NAME, FILE.getBytes(charset)));
	}

	@Test
	void reportsTabIndentation() {
		assertThatIllegalArgumentException()
			.isThrownBy(
					() -> AnswersYaml.read(AnswersYaml.NAME, "answers:\n\trto: 30s\n".getBytes(StandardCharsets.UTF_8)))
			.withMessageStartingWith("answers.yaml:2:1: Tabs aren't allowed: indent with spaces");
	}

}
