package dev.pghaadvisor.web.language;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import jakarta.servlet.http.Cookie;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests language selection. */
@PagesTest
class LanguagePagesTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void usesTheBrowserLanguageUntilTheUserChoosesAnother() {
		assertThat(this.mvc.get().uri("/advice").header(HttpHeaders.ACCEPT_LANGUAGE, "de")).bodyText()
			.contains("Wir empfehlen das vollständige Design", "lang=\"en\"", ">English</a>");
		assertThat(this.mvc.get()
			.uri("/advice")
			.header(HttpHeaders.ACCEPT_LANGUAGE, "de")
			.cookie(new Cookie("language", "en"))).bodyText().contains("We recommend the full design");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "fr", "*", "de;q=x", "tlh, xx", "e" })
	void fallsBackToEnglish(String header) {
		assertThat(this.mvc.get().uri("/").header(HttpHeaders.ACCEPT_LANGUAGE, header)).hasStatusOk()
			.hasHeader(HttpHeaders.CONTENT_LANGUAGE, "en")
			.bodyText()
			.contains("Start with the questions");
	}

	@Test
	void theLanguageLinkRedirectsBackToTheSameAnswers() {
		assertThat(this.mvc.get().uri("/advice?rto=30s")).bodyText()
			.contains("href=\"/language/de?back=%2Fadvice%3Frto%3D30s\"");
		MvcTestResult chosen = this.mvc.get().uri("/language/de?back={back}", "/advice?rto=30s").exchange();
		assertThat(chosen).hasStatus(303).hasHeader(HttpHeaders.LOCATION, "/advice?rto=30s");
		assertThat(chosen.getResponse().getHeader(HttpHeaders.SET_COOKIE)).startsWith("language=de; ");
	}

	@ParameterizedTest
	@ValueSource(strings = { "https://evil.example", "//evil.example", "/\\evil.example", "javascript:alert(1)",
			"/a\r\nSet-Cookie: x=y", "/<b>", "/{b}", "" })
	void redirectsOnlyToValidLocalPaths(String back) {
		assertThat(this.mvc.get().uri("/language/de?back={back}", back)).hasStatus(303)
			.hasHeader(HttpHeaders.LOCATION, "/");
	}

	@Test
	void unknownLanguageIsNotFound() {
		assertThat(this.mvc.get().uri("/language/fr")).hasStatus(404);
	}

	@ParameterizedTest
	@ValueSource(strings = { "en", "de" })
	void pagesWithAFormDifferOnlyInTheirToken(String language) throws Exception {
		String first = firstPage("/change", language);
		String second = firstPage("/change", language);
		String usual = firstPage("/change?from=elsewhere", language);
		assertThat(token(first)).isNotEqualTo(token(second)).hasSameSizeAs(token(second));
		assertThat(second.replace(token(second), "token")).isEqualTo(first.replace(token(first), "token"))
			.isEqualTo(usual.replace(token(usual), "token").replace("%3Ffrom%3Delsewhere", ""))
			.contains("<html lang=\"" + language + "\"");
	}

	private String firstPage(String address, String language) throws Exception {
		MvcTestResult page = this.mvc.get().uri(address).header(HttpHeaders.ACCEPT_LANGUAGE, language).exchange();
		assertThat(page).hasStatusOk().hasHeader(HttpHeaders.CONTENT_LANGUAGE, language);
		String text = page.getResponse().getContentAsString();
		assertThat(page.getRequest().getAttribute(CsrfToken.class.getName())).isInstanceOfSatisfying(CsrfToken.class,
				(own) -> assertThat(token(text)).isEqualTo(own.getToken()));
		return text;
	}

	private static String token(String page) {
		Matcher token = Pattern.compile("name=\"_csrf\" value=\"([^\"]+)\"").matcher(page);
		assertThat(token.find()).isTrue();
		return token.group(1);
	}

	@Test
	void switchingLanguageKeepsTheInputInAFormWithErrors() {
		assertThat(Forms.create(this.mvc, "cluster", "Orders!", "addresses", "example")).hasStatus(400)
			.bodyText()
			.containsPattern("<button [^>]*form=\"hosts\" formaction=\"/advice/hosts\"[^>]*>Deutsch");
		MvcTestResult german = this.mvc.post()
			.uri("/advice")
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.param("cluster", "Orders!")
			.param("purpose", "x".repeat(101))
			.param("addresses", "example")
			.param("language", "de")
			.exchange();
		assertThat(german).hasStatusOk()
			.bodyText()
			.contains("<html lang=\"de\">", "value=\"Orders!\"", "2 Felder sind ungültig", ">English</button>")
			.containsPattern("id=\"addresses-examples\"[^>]* checked");
		assertThat(german.getResponse().getHeader(HttpHeaders.SET_COOKIE)).startsWith("language=de; ");
	}

	@Test
	void keepsTheLanguageSwitchAfterAnInvalidUpload() {
		assertThat(this.mvc.post()
			.uri("/advice")
			.multipart()
			.file(new MockMultipartFile("file", "answers.yaml", "application/yaml", "- a".getBytes()))
			.with(SecurityMockMvcRequestPostProcessors.csrf())).hasStatus(400)
			.bodyText()
			.contains("href=\"/language/de?back=%2F\"");
	}

}
