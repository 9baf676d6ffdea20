package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.util.regex.Pattern;

import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how pages with forms are cached. */
@PagesTest
class CacheControlTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void formsAreCachedOnlyForTheBackButton() {
		assertThat(this.mvc.get().uri("/advice")).doesNotContainHeader(HttpHeaders.ETAG)
			.hasHeader(HttpHeaders.CACHE_CONTROL, "no-cache, private");
		assertThat(this.mvc.get().uri("/advisor")).doesNotContainHeader(HttpHeaders.ETAG)
			.hasHeader(HttpHeaders.CACHE_CONTROL, "no-cache, private");
	}

	@Test
	void everyStylesheetAndScriptThatIsCachedForAYearHasItsVersionInItsAddress() throws IOException {
		String page = this.mvc.get().uri("/advisor").exchange().getResponse().getContentAsString();
		assertThat(Pattern.compile("\"(/(css|js)/[^\"]*)").matcher(page).results().map((link) -> link.group(1)))
			.isNotEmpty()
			.allSatisfy((address) -> {
				assertThat(address).containsPattern("-\\p{XDigit}{32}[.]");
				assertThat(this.mvc.get().uri(address)).hasStatusOk()
					.hasHeader(HttpHeaders.CACHE_CONTROL, "max-age=31536000");
			});
	}

	@Test
	void partialUpdatesAreNotCached() {
		assertThat(this.mvc.get().uri("/advisor").header("HX-Request", "true")).hasHeader(HttpHeaders.CACHE_CONTROL,
				"no-cache, no-store, max-age=0, must-revalidate");
	}

}
