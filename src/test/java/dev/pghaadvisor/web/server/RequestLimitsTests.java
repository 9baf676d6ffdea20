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

	/** The wizard waits this long for another answer before it sends a request. */
	private static final int MILLISECONDS_BETWEEN_ANSWERS = 150;

	private final RequestLimits limits = new RequestLimits(
			new Binder(new MapConfigurationPropertySource()).bindOrCreate("advisor", Bindable.of(WebProperties.class)));

	/**
	 * Sends half of a minute's answers at once. The points for the rest refill in the
	 * meantime.
	 */
	@Test
	void normalUseStaysWithinTheLimit() throws ServletException, IOException {
		for (int answer = 0; answer < 60_000 / MILLISECONDS_BETWEEN_ANSWERS / 2; answer++) {
			assertThat(get("/advisor")).as("answer " + answer).isEqualTo(200);
		}
	}

	/** A script that reads its reports, and an office of people behind one address. */
	@Test
	void ordinaryProgramsAreNotRefused() throws ServletException, IOException {
		for (int report = 0; report < 300; report++) {
			assertThat(get("/r/token/report.html")).as("report " + report).isEqualTo(200);
		}
		for (int client = 0; client < 250; client++) {
			for (String path : List.of("/", "/advisor", "/advisor", "/advice", "/rules")) {
				assertThat(get(path)).as("client " + client).isEqualTo(200);
			}
		}
	}

	/** The address can be written in several ways. */
	@ParameterizedTest
	@CsvSource({ "GET, /rules, 6000", "POST, /api/v1/advice, 6000", "GET, /advice, 2000",
			"GET, /%61dvice/raw/README.md, 2000", "POST, /api/v1/bundle.zip, 2000", "GET, /r/token, 2000",
			"GET, /compare, 600", "POST, /reports, 600", "POST, /api/v1/reports, 600" })
	void expensiveRequestsAreRefusedSooner(String method, String path, int most) throws ServletException, IOException {
		int answered = 0;
		while (answered < 20_000 && ask(method, path) == 200) {
			answered++;
		}
		assertThat(answered).isBetween(most, most + most / 6);
	}

	@Test
	void staticResourcesAreFree() throws ServletException, IOException {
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
	void ofIpv6TheNetworkCounts(String one, String other, int status) throws ServletException, IOException {
		while (ask("POST", "/reports", one) == 200) {
			assertThat(ask("GET", "/rules", "198.51.100.1")).isEqualTo(200);
		}
		assertThat(ask("POST", "/reports", other)).isEqualTo(status);
	}

	/** Each request here waits for the next one, whatever it asks for. */
	@Test
	void aClientHoldsSomeHundredRequestsOpen() throws ServletException, IOException {
		assertThat(openWithin("/css/site.css")).isEqualTo(RequestLimits.OPEN_AT_ONCE);
		assertThat(openWithin("/css/site.css")).as("once they have ended").isEqualTo(RequestLimits.OPEN_AT_ONCE);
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
