package dev.pghaadvisor.fuzz;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.webmvc.test.autoconfigure.MockMvcPrint;
import org.springframework.boot.webmvc.test.autoconfigure.SpringBootMockMvcBuilderCustomizer;
import org.springframework.http.HttpHeaders;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Assertions that apply to every response. */
final class Harmless {

	/** Hostile text that broke out of its HTML context. */
	private static final Pattern BROKEN_OUT = Pattern
		.compile("<zq~x|&zq~x;|[\"'] zq~x=|=[\"']javascript:|" + Hostile.CALCULATED);

	/** Invisible characters and bidirectional overrides. */
	private static final Pattern UNSEEN = Pattern.compile("[\\p{Cc}&&[^\n\r\t]]|[\\u202a-\\u202e\\u2066-\\u2069]");

	private static final Pattern HEADER = Pattern.compile("[\\x20-\\x7e]*");

	private static final Pattern OWN_ADDRESS = Pattern
		.compile("(https://advisor\\.example\\.org)?/(?![/\\\\])[A-Za-z0-9._~%!$&'()*+,;=:@/?#-]*");

	private static final Pattern ENTRY = Pattern
		.compile("[A-Za-z0-9][A-Za-z0-9._-]*-(simple|full)(/[A-Za-z0-9_][A-Za-z0-9._-]*|/[.]git(ignore|attributes))+");

	private Harmless() {
	}

	/**
	 * Sets up the same application as {@link dev.pghaadvisor.web.PagesTest}, but without
	 * request logging. Logging thousands of pages would exhaust the heap.
	 */
	static MockMvcTester mvc(WebApplicationContext context) {
		SpringBootMockMvcBuilderCustomizer filters = new SpringBootMockMvcBuilderCustomizer(context);
		filters.setPrint(MockMvcPrint.NONE);
		return MockMvcTester.from(context, (builder) -> {
			filters.customize(builder);
			return builder.build();
		});
	}

	/** Checks the response and returns it. */
	static MockHttpServletResponse check(MvcTestResult result) {
		assertThat(result.getUnresolvedException()).isNull();
		MockHttpServletResponse response = result.getResponse();
		assertThat(response.getStatus()).isLessThan(500);
		for (String name : response.getHeaderNames()) {
			assertThat(response.getHeaders(name)).as(name)
				.allMatch((value) -> HEADER.matcher(value).matches())
				.allMatch((value) -> name.equals(HttpHeaders.LOCATION) || name.equals("HX-Replace-Url")
						|| !value.contains(Hostile.MARK));
		}
		String location = response.getHeader(HttpHeaders.LOCATION);
		if (location != null) {
			assertThat(location).matches(OWN_ADDRESS);
		}
		String type = String.valueOf(response.getContentType());
		if (type.startsWith("application/zip")) {
			checkZip(response.getContentAsByteArray());
			return response;
		}
		String text = new String(response.getContentAsByteArray(), StandardCharsets.UTF_8);
		checkText(text);
		if (type.contains("json")) {
			JsonMapper.shared().readTree(text);
		}
		else if (type.startsWith("text/html")) {
			assertThat(BROKEN_OUT.matcher(text).results().map((found) -> around(text, found.start()))).isEmpty();
		}
		else {
			assertThat(text).doesNotContain(Hostile.MARK);
		}
		return response;
	}

	private static void checkText(String text) {
		assertThat(UNSEEN.matcher(text).results().map((found) -> around(text, found.start()))).isEmpty();
	}

	/** Checks that all files are in one folder and contain no hostile text. */
	private static void checkZip(byte[] bytes) {
		Set<String> folders = new HashSet<>();
		try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
			for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
				assertThat(entry.getName()).matches(ENTRY);
				folders.add(entry.getName().substring(0, entry.getName().indexOf('/')));
				String text = new String(zip.readAllBytes(), StandardCharsets.UTF_8);
				assertThat(text.contains(Hostile.MARK)).as(entry.getName()).isFalse();
				checkText(text);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		assertThat(folders).hasSize(1);
	}

	private static String around(String text, int place) {
		return text.substring(Math.max(0, place - 60), Math.min(text.length(), place + 60));
	}

}
