package dev.pghaadvisor.web.wizard;

import java.nio.charset.StandardCharsets;

import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Follows the database's size from the wizard to the report. */
@PagesTest
class DatabaseSizeTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void aTypedSizeReachesTheOrderTheLinksAndTheReport() {
		assertThat(this.mvc.get().uri("/advice").param("derive", "all").param("databaseSizeGb", " 1,5 TB"))
			.hasRedirectedUrl("/advice?derive=all&databaseSizeGb=1536");
		assertThat(this.mvc.get().uri("/advice?derive=all&databaseSizeGb=1536")).bodyText()
			.contains("3072 GB for data", "name=\"databaseSizeGb\" value=\"1536\"")
			.containsPattern("watchdog=softdog&amp;databaseSizeGb=1536");
		String report = Forms.create(this.mvc, "derive", "all", "databaseSizeGb", "1536")
			.getResponse()
			.getHeader("Location");
		assertThat(this.mvc.get().uri(report)).bodyText()
			.contains("for your 1536 GB of data")
			.containsPattern("href=\"/advisor[?][^\"]*databaseSizeGb=1536");
		assertThat(this.mvc.get().uri(report + "/details")).bodyText().contains("You entered 1536 GB.");
	}

	@Test
	void aLoadedFileKeepsItsSize() {
		String file = "answers: {}\ninventory: { databaseSizeGb: 1433 }\n";
		assertThat(this.mvc.post()
			.uri("/advice")
			.multipart()
			.file("file", file.getBytes(StandardCharsets.UTF_8))
			.with(SecurityMockMvcRequestPostProcessors.csrf())).bodyText()
			.containsPattern("(?s)id=\"hosts\".*name=\"databaseSizeGb\" value=\"1433\"")
			.containsPattern("bundle[.]zip[?][^\"]*databaseSizeGb=1433");
	}

	@Test
	void anEmptyFieldIsNoSize() {
		assertThat(this.mvc.get().uri("/advice?derive=all&databaseSizeGb=")).hasRedirectedUrl("/advice?derive=all");
	}

	@Test
	void aWrongSizeStaysInItsFieldAndTheNoticeSaysWhatToEnter() {
		assertThat(this.mvc.get().uri("/advisor?derive=all&databaseSizeGb=huge")).bodyText()
			.contains("value=\"huge\"", "is not a number", "such as 200 or 5 TB");
	}

}
