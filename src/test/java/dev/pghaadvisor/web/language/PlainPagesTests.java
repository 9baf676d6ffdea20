package dev.pghaadvisor.web.language;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.util.HtmlUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that the pages also use the terms from the manuals. The sentence length limit
 * applies only to rules, because tables have multi-part phrases.
 */
@PagesTest
@Exhaustive
class PlainPagesTests {

	private static final Pattern NO_PROSE = Pattern.compile("(?s)<(script|style|pre|code|textarea)\\b.*?</\\1>");

	private static final List<String> PAGES = List.of("/", "/advisor", "/advisor?step=sla",
			"/advisor?step=read-scaling", "/advisor?step=failure-tolerance", "/advisor?step=environment", "/advice",
			"/advice?criticality=revenue", "/advice?hosts=two", "/advice/details", "/advice/hosts", "/advice/demo",
			"/rules", "/evidence", "/api", "/deleted");

	@Autowired
	private MockMvcTester mvc;

	@Test
	void pagesUseTermsFromTheManuals() throws IOException {
		Set<String> faults = new TreeSet<>();
		for (String page : PAGES) {
			String html = this.mvc.get().uri(page).exchange().getResponse().getContentAsString();
			for (String text : NO_PROSE.matcher(html).replaceAll(" ").split("<[^>]*>")) {
				faults.addAll(PlainEnglish.faults(HtmlUtils.htmlUnescape(text)));
			}
		}
		Files.write(Path.of("target", "not-plain-english.txt"), faults);
		assertThat(faults).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "/advisor", "/advice", "/advice?sites=two", "/advice?platform=rhel-9",
			"/advice?network=aws", "/advice/hosts", "/evidence" })
	void pagesNameNoFieldOrSizeByItsId(String page) throws IOException {
		String text = NO_PROSE.matcher(this.mvc.get().uri(page).exchange().getResponse().getContentAsString())
			.replaceAll(" ")
			.replaceAll("<[^>]*>", " ");
		String fields = InventoryFields.ofCluster()
			.stream()
			.map(InventoryField::id)
			.filter((id) -> id.matches(".*[A-Z].*"))
			.collect(Collectors.joining("|"));
		assertThat(text).isNotBlank();
		assertThat(Pattern.compile("\\b(" + fields + "|(?<!-)(simple|full)-[0-9]w?|EL)\\b.{0,40}")
			.matcher(text)
			.results()
			.map((found) -> found.group())).isEmpty();
	}

}
