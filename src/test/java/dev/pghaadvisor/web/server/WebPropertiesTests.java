package dev.pghaadvisor.web.server;

import java.net.URI;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link WebProperties}. */
class WebPropertiesTests {

	private static final WebProperties.Limits LIMITS = new WebProperties.Limits(true, 600);

	@Test
	void withoutAPublicUrlLinksUseTheAddressOfEachRequest() {
		assertThat(linkFor("localhost:9000")).isEqualTo("http://localhost:9000/r/x");
		assertThat(linkFor("advisor.example.org")).isEqualTo("http://advisor.example.org/r/x");
		assertThat(linkFor("[::1]:9000")).isEqualTo("http://[::1]:9000/r/x");
		assertThat(linkFor("a'b c:9000")).isEqualTo("http://localhost:9000/r/x");
	}

	private static String linkFor(String host) {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.addHeader("Host", host);
		RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
		try {
			return new WebProperties(null, LIMITS).link("/r/x");
		}
		finally {
			RequestContextHolder.resetRequestAttributes();
		}
	}

	@Test
	void buildsLinksFromThePublicUrl() {
		WebProperties properties = new WebProperties(URI.create("https://advisor.example.org/"), LIMITS);
		assertThat(properties.link("/r/x")).isEqualTo("https://advisor.example.org/r/x");
		assertThat(properties.secure()).isTrue();
		assertThat(new WebProperties(URI.create("http://advisor.example.org"), LIMITS).secure()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "advisor.example.org", "ftp://advisor.example.org", "https:///",
			"https://example.org/advisor" })
	void rejectsAnInvalidPublicUrl(String address) {
		assertThatIllegalArgumentException().isThrownBy(() -> new WebProperties(URI.create(address), LIMITS))
			.withMessageContaining("advisor.public-url");
	}

	@ParameterizedTest
	@ValueSource(longs = { -1, 0, 9 })
	void rejectsALimitTooLowToCreateAReport(long perMinute) {
		assertThatIllegalArgumentException().isThrownBy(() -> new WebProperties.Limits(true, perMinute))
			.withMessageContaining("advisor.limits.per-minute");
	}

}
