package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * WebKit reloads a posted page by repeating the post at the address that draft.js gave
 * it.
 */
@ServerTest
class ReloadTests {

	@LocalServerPort
	private int port;

	@ParameterizedTest
	@ValueSource(strings = { "/advisor", "/advice", "/advice/hosts", "/advice/details", "/advice/demo" })
	void aRepeatedPostKeepsItsBodyAndIgnoresItsQuery(String route) throws IOException {
		String page = unchunked(Wire.get(this.port, "/advice", "Accept: text/html", "127.0.0.71"));
		String body = "cluster=typed&_csrf=" + all("name=\"_csrf\" value=\"([^\"]+)", page).findFirst().orElseThrow();
		String headers = "Cookie: " + all("Set-Cookie: ([^;]+)", page).collect(Collectors.joining("; "))
				+ "\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: " + body.length();
		assertThat(unchunked(
				Wire.send(this.port, "POST", route + "?cluster=fromurl&database=fromurl", headers, body, "127.0.0.71")))
			.startsWith("HTTP/1.1 200")
			.contains("cluster=typed")
			.doesNotContain("fromurl");
	}

	private static Stream<String> all(String pattern, String text) {
		return Pattern.compile(pattern).matcher(text).results().map((found) -> found.group(1));
	}

	private static String unchunked(String response) {
		return response.replaceAll("\r\n\\p{XDigit}+\r\n", "");
	}

}
