package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;

import dev.pghaadvisor.fuzz.Fuzz;
import dev.pghaadvisor.fuzz.Hostile;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests error responses on a real server. */
@ServerTest
@Exhaustive
@TimeLimited
class ErrorPagesTests {

	/** Mostly valid URL characters, since the servlet container rejects invalid ones. */
	private static final String ADDRESS = "aZ09[]!$&'()*+,-./:;=?@_~%25%2f%00%ff%%\"<{|\\\u00e9";

	@LocalServerPort
	private int port;

	@ParameterizedTest
	@ValueSource(strings = { "/%zz", "/a\\b", "/%00", "/{x}", "/r/a;%", "/a[b]" })
	void aMalformedUrlReturnsAPageWithCspAndNoInlineStyles(String address) throws IOException {
		String answer = raw(address, "text/html");
		assertThat(answer).startsWith("HTTP/1.1 400")
			.contains("Content-Security-Policy: " + ContentPolicy.USUAL, "nosniff", "This request cannot be read")
			.doesNotContain("<style", "Tomcat", "Exception");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/r/%2e%2e/x", "/r/abc;x=1", "//advice", "/advice?criticality=%", "/advice?x=%zz" })
	void aUrlRejectedByTheFirewallReturnsTheStandardErrorPage(String address) throws IOException {
		String answer = raw(address, "text/html");
		assertThat(answer).startsWith("HTTP/1.1 400")
			.containsOnlyOnce("Content-Security-Policy: ")
			.contains("This request can’t be processed", "Answer the questions")
			.doesNotContain("Exception");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/", "/css/icon.svg", "/actuator/health" })
	void handlesALongAcceptLanguageHeader(String path) throws IOException {
		assertThat(raw(path, "*/*\r\nAccept-Language: en,de,fr,es,it,pt,nl,sv,da,fi,no,pl,cs"))
			.startsWith("HTTP/1.1 200");
	}

	@ParameterizedTest
	@ValueSource(strings = { "form-data", "form-data; boundary=", "form-data; boundary=x", "mixed" })
	void anUnreadableFormIsAClientErrorNotAServerError(String kind, CapturedOutput output) throws IOException {
		int before = output.length();
		for (String path : List.of("/reports", "/advice", "/api/v1/advice", "/css/icon.svg")) {
			assertThat(post(path, "multipart/" + kind, "--x\r\ncut off", "127.0.0.4")).as(path)
				.startsWith("HTTP/1.1 4")
				.contains("Content-Security-Policy: ", ">Home</a>")
				.doesNotContain("This request cannot be read");
		}
		assertThat(output.subSequence(before, output.length())).contains("POST /reports 4")
			.doesNotContain("ERROR", "\tat org.apache");
	}

	@ParameterizedTest
	@CsvSource({ "rop=zero, rop, This question doesn't exist", "rpo=zeroo, rpo, The closest match is 'zero'",
			"size=simple-4, size, This size doesn't exist" })
	void reportsAMistypedAnswerInAFileLink(String answer, String field, String message) throws IOException {
		for (String file : List.of("/advice/raw/report.md?", "/advice/bundle.zip?")) {
			assertThat(raw(file + answer, "*/*", "127.0.1." + answer.length())).startsWith("HTTP/1.1 400")
				.contains("\"field\":\"" + field + "\"", message, "\"valid\":[");
			assertThat(raw(file + answer, "text/html", "127.0.1." + answer.length())).startsWith("HTTP/1.1 400")
				.contains(">" + field + "</dt>", message.replace("'", "&#39;"), "Choose from: ");
		}
	}

	@Test
	void aRefusalNamesTheLimitThatWasPassed() throws IOException {
		String body = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"b.zip\"\r\n\r\n"
				+ "a".repeat(2_300_000) + "\r\n--x--\r\n";
		assertThat(post("/advice", "multipart/form-data; boundary=x", body, "127.0.0.5")).startsWith("HTTP/1.1 413")
			.contains("Request too large", "answers.yaml", "href=\"/change\">Choose another file")
			.doesNotContain("A review takes", "20,000");
		assertThat(
				post("/advice/hosts", "application/x-www-form-urlencoded", "pgHba=" + "a".repeat(70_000), "127.0.0.5"))
			.startsWith("HTTP/1.1 413")
			.contains("20,000 characters", "64")
			.doesNotContain("A review takes", "answers.yaml");
	}

	@Test
	void serverErrorsRevealNoDetails() {
		HttpResponse<String> page = get("/broken", "text/html");
		assertThat(page.statusCode()).isEqualTo(500);
		assertThat(page.body()).contains("Something went wrong").doesNotContain("Secret detail", "Exception");
		HttpResponse<String> problem = get("/broken", "application/json");
		assertThat(problem.statusCode()).isEqualTo(500);
		assertThat(problem.headers().firstValue("Content-Type")).hasValue("application/problem+json");
		assertThat(problem.body()).contains("\"errors\":[]", "Your request is fine")
			.doesNotContain("Secret detail", "Exception");
	}

	@Test
	void theLanguageLinkKeepsQueryAnswersButNotPostedData() throws IOException {
		assertThat(raw("/broken?rto=30s", "text/html")).contains("/language/de?back=%2Fbroken%3Frto%3D30s",
				"href=\"/advisor?rto=30s\">Answer the questions");
		assertThat(post("/reports", "application/x-www-form-urlencoded", "rto=30s", "127.0.0.6"))
			.startsWith("HTTP/1.1 403")
			.contains("Your browser isn’t allowed to do this", "/language/de?back=%2F\"")
			.doesNotContain("rto");
	}

	@Test
	void onlyTheRateLimitedClientGetsARetryTime() throws IOException {
		String answer = raw("/nowhere", "text/html", "127.0.0.2");
		for (int attempt = 0; attempt < 100 && answer.startsWith("HTTP/1.1 404"); attempt++) {
			answer = raw("/nowhere", "text/html", "127.0.0.2");
		}
		assertThat(answer).startsWith("HTTP/1.1 429")
			.contains("Retry-After: ", "Content-Security-Policy: ", "Too many requests");
		assertThat(raw("/nowhere", "text/html", "127.0.0.3")).startsWith("HTTP/1.1 404");
	}

	/** Uses requests that the usual test clients can't send. */
	@Test
	void malformedRequestsCauseNoServerError() {
		Fuzz.each(40, (random) -> {
			Hostile hostile = new Hostile(random);
			String address = hostile.one(List.of("/", "/advice?", "/advisor?step=", "/api/v1/reports/", "/api/", "/r/"))
					+ random.ints(random.nextInt(8), 0, ADDRESS.length())
						.map(ADDRESS::charAt)
						.collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append);
			String header = hostile.one(List.of("Accept", "Accept-Language", "Authorization", "Content-Type", "Cookie",
					"HX-Current-URL", "If-None-Match", "Origin", "Range", "User-Agent", "X-Forwarded-Host"));
			String answer = send(
					hostile.one(List.of("GET", "GET", "HEAD", "POST", "DELETE", "OPTIONS", "TRACE", "get")), address,
					"Accept: " + hostile.one(List.of("text/html", "application/json", "*/*")) + "\r\n" + header + ": "
							+ hostile.text(),
					"127.%d.%d.%d".formatted(1 + random.nextInt(250), random.nextInt(250), 1 + random.nextInt(250)));
			assertThat(answer).as(address).matches("(?s)HTTP/1.1 [234].*").doesNotContain("<" + Hostile.MARK);
		});
	}

	private String send(String method, String address, String headers, String from) {
		try {
			return Wire.send(this.port, method, address, headers, "", from);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private String raw(String address, String accept) throws IOException {
		return raw(address, accept, "127.0.0.1");
	}

	private String post(String address, String type, String body, String from) throws IOException {
		return Wire.post(this.port, address, type, body, from);
	}

	/** Sends the URL verbatim, which Java's client would refuse to do. */
	private String raw(String address, String accept, String from) throws IOException {
		return Wire.get(this.port, address, "Accept: " + accept, from);
	}

	private HttpResponse<String> get(String path, String accept) {
		try {
			return HttpClient.newHttpClient()
				.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + path))
					.header("Accept", accept)
					.build(), HttpResponse.BodyHandlers.ofString());
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException("No answer", ex);
		}
	}

}
