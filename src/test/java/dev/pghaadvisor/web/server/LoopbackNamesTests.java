package dev.pghaadvisor.web.server;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the names that an advisor with default settings answers to. */
@ServerTest
class LoopbackNamesTests {

	@Autowired
	private MockMvcTester mvc;

	@ParameterizedTest
	@ValueSource(strings = { "localhost", "LOCALHOST:9000", "127.0.0.1:18080", "[::1]:8080", "advisor.localhost" })
	void itsOwnNamesWorkOnAnyPort(String host) {
		assertThat(this.mvc.get().uri("/actuator/health").header("Host", host)).hasStatusOk();
	}

	@ParameterizedTest
	@ValueSource(strings = { "other.example", "localhost.example:8080", "127.0.0.1.example", "notlocalhost" })
	void otherNamesLearnWhatToSet(String host) {
		assertThat(this.mvc.get().uri("/actuator/health").header("Host", host).header("X-Forwarded-Host", "localhost"))
			.hasStatus(403)
			.bodyText()
			.contains("advisor.public-url", "server.address");
	}

}
