package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

import jakarta.servlet.ServletException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RequestLimits} with the default limit. */
class RequestLimitsTests {

	/** The time that the wizard waits for another answer before sending a request. */
	private static final int MILLISECONDS_BETWEEN_ANSWERS = 150;

	private final RequestLimits limits = new RequestLimits(
			new Binder(new MapConfigurationPropertySource()).bindOrCreate("advisor", Bindable.of(WebProperties.class)));

	/**
	 * Sends 30 seconds' worth of answers in one burst. In real use, the rate limit budget
	 * refills fast enough to cover the rest of the minute.
	 */
	@Test
	void normalUseStaysWithinTheLimit() throws ServletException, IOException {
		for (int answer = 0; answer < 60_000 / MILLISECONDS_BETWEEN_ANSWERS / 2; answer++) {
			assertThat(get("/advisor")).as("answer " + answer).isEqualTo(200);
		}
	}

	/**
	 * Simulates a script that fetches its reports, and an office where many users share
	 * one IP address.
	 */
	@Test
	void typicalClientsAreNotRateLimited() throws ServletException, IOException {
		for (int report = 0; report < 300; report++) {
			assertThat(get("/r/token/report.html")).as("report " + report).isEqualTo(200);
		}
		for (int client = 0; client < 250; client++) {
			for (String path : List.of("/", "/advisor", "/advisor", "/advice", "/rules")) {
				assertThat(get(path)).as("client " + client).isEqualTo(200);
			}
		}
	}

	/**
	 * Includes a percent-encoded path, because the same URL can be written in several
	 * ways.
	 */
	@ParameterizedTest
	@CsvSource({ "GET, /rules, 6000", "POST, /api/v1/advice, 6000", "GET, /advice, 2000",
			"GET, /%61dvice/raw/README.md, 2000", "POST, /api/v1/bundle.zip, 2000", "GET, /r/token, 2000",
			"POST, /reports, 600", "POST, /api/v1/reports, 600" })
	void expensiveRequestsAreRateLimitedSooner(String method, String path, int most)
			throws ServletException, IOException {
		int answered = 0;
		while (answered < 20_000 && ask(method, path) == 200) {
			answered++;
		}
		assertThat(answered).isBetween(most, most + most / 6);
	}

	@Test
	void staticResourcesAreNotRateLimited() throws ServletException, IOException {
		for (int file = 0; file < 1000; file++) {
			assertThat(get("/js/wizard.js")).isEqualTo(200);
		}
		assertThat(get("/advisor")).isEqualTo(200);
	}

	/**
	 * One machine can use any address in its subnet, and each connection has its own
	 * port.
	 */
	@ParameterizedTest
	@CsvSource({ "2001:db8::1, 2001:db8:0:0:ffff::2, 429", "2001:db8::1, 2001:db8:0:1::1, 200",
			"192.0.2.1, 192.0.2.2, 200", "192.0.2.1:45530, 192.0.2.1:45531, 429",
			"[2001:db8::1]:45530, [2001:db8::2]:45531, 429", "un:known:1, un:known:2, 200" })
	void limitsIpv6ClientsBySubnet(String one, String other, int status) throws ServletException, IOException {
		while (ask("POST", "/reports", one) == 200) {
			assertThat(ask("GET", "/rules", "198.51.100.1")).isEqualTo(200);
		}
		assertThat(ask("POST", "/reports", other)).isEqualTo(status);
	}

	/**
	 * The requests are nested so that they all stay open. The limit applies to every
	 * path.
	 */
	@Test
	void limitsConcurrentRequestsPerClient() throws ServletException, IOException {
		assertThat(openWithin("/css/site.css")).isEqualTo(RequestLimits.MAX_CONCURRENT);
		assertThat(openWithin("/css/site.css")).as("once they have ended").isEqualTo(RequestLimits.MAX_CONCURRENT);
	}

	private int openWithin(String path) throws ServletException, IOException {
		MockHttpServletResponse response = new MockHttpServletResponse();
		int[] within = new int[1];
		this.limits.doFilter(new MockHttpServletRequest("POST", path), response,
				(request, answer) -> within[0] = 1 + openWithin(path));
		if (within[0] == 0) {
			assertThat(response.getStatus()).isEqualTo(429);
			assertThat(response.getHeader("Retry-After")).isEqualTo("5");
		}
		return within[0];
	}

	private int get(String path) throws ServletException, IOException {
		return ask("GET", path);
	}

	private int ask(String method, String path) throws ServletException, IOException {
		return ask(method, path, "192.0.2.1");
	}

	private int ask(String method, String path, String address) throws ServletException, IOException {
		MockHttpServletResponse response = new MockHttpServletResponse();
		MockHttpServletRequest request = new MockHttpServletRequest(method, path);
		request.setRemoteAddr(address);
		request.setServletPath(StringUtils.uriDecode(path, StandardCharsets.UTF_8));
		this.limits.doFilter(request, response, new MockFilterChain());
		return response.getStatus();
	}

}
