package dev.pghaadvisor.web.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link Phrasebook}. */
class PhrasebookTests {

	private final List<String> unknown = new ArrayList<>();

	private final Phrasebook book = new Phrasebook(Map.of("Hello.", "Hallo.", "{n} hosts", "{n} Hosts", "1 host",
			"1 Host", "Build it with {a}: {B}.", "Bauen Sie es mit {a}: {B}.", "Writes work again after {n} s.",
			"Nach {n} s geht Schreiben wieder."), this.unknown::add);

	@Test
	void localisesNumbersAndTranslatesPluralsSeparately() {
		assertThat(this.book.translate("Writes work again after 28.5 s."))
			.isEqualTo("Nach 28,5 s geht Schreiben wieder.");
		assertThat(this.book.translate("1 host")).isEqualTo("1 Host");
		assertThat(this.book.translate("99.95%")).isEqualTo("99,95 %");
		assertThat(this.book.translate("99.95 %")).isEqualTo("99,95 %");
		assertThat(this.book.translate("192.0.2.11")).isEqualTo("192.0.2.11");
		assertThat(this.unknown).isEmpty();
	}

	@Test
	void anErrorIsTranslatedWithTheFullStopThatAFormAdds() {
		this.book.learnFormat("Choose a host", "Wählen Sie einen Host");
		assertThat(this.book.translate("Choose a host.")).isEqualTo("Wählen Sie einen Host.");
	}

	@Test
	void translatesPlaceholdersExceptNames() {
		assertThat(this.book.translate("Build it with 3 hosts: host, pg1."))
			.isEqualTo("Bauen Sie es mit 3 Hosts: host, pg1.");
	}

	/** The value can be empty or contain spaces. */
	@Test
	void quotedInputStaysUnchanged() {
		Phrasebook quoting = new Phrasebook(Map.of("\"{A}\" is no name.", "„{A}“ ist kein Name."), this.unknown::add);
		assertThat(quoting.translate("\"pg 1\" is no name.")).isEqualTo("„pg 1“ ist kein Name.");
		assertThat(quoting.translate("\"\" is no name.")).isEqualTo("„“ ist kein Name.");
	}

	@Test
	void namePlaceholdersDoNotMatchSentences() {
		assertThat(this.book.translate("Build it with 1 host: who are you.")).startsWith("Build");
		assertThat(this.unknown).containsExactly("Build it with 1 host: who are you.");
	}

	@Test
	void aListIsTranslatedItemByItem() {
		assertThat(this.book.translate("1 host; 2 hosts, 3 hosts")).isEqualTo("1 Host; 2 Hosts, 3 Hosts");
	}

	@Test
	void valuesAreNotTreatedAsPlaceholders() {
		assertThat(this.book.translate("Build it with 1 host: {a}.")).isEqualTo("Bauen Sie es mit 1 Host: {a}.");
	}

	@Test
	void translatesEachSentenceAndPreservesWhitespace() {
		assertThat(this.book.translate(" Hello. Hello.\n")).isEqualTo(" Hallo. Hallo.\n");
	}

	@Test
	void keepsAndReportsUnknownSentences() {
		assertThat(this.book.translate("Hello. Who are you?")).isEqualTo("Hallo. Who are you?");
		assertThat(this.unknown).containsExactly("Who are you?");
	}

	@Test
	void rejectsATranslationWithMismatchedPlaceholders() {
		assertThatIllegalArgumentException().isThrownBy(() -> new Phrasebook(Map.of("{n} hosts", "Hosts"), (text) -> {
		})).withMessageContaining("does not match");
	}

}
