package dev.pghaadvisor.web.server;

import java.io.IOException;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import jakarta.servlet.ServletException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.logging.logback.StructuredLogEncoder;
import org.springframework.core.env.Environment;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link AccessLog}. */
class AccessLogTests {

	private static final String TOKEN = "Ab3_-Ab3_-Ab3_-Ab3_-Ab";

	@ParameterizedTest
	@ValueSource(strings = { "/r/T", "/%72/T", "/api/v1/%72eports/T", "/R/T", "/r//T", "/r;a=b/T", "/r/x/../T",
			"/re/T/files/x", "/r/short", "/%zz/T" })
	void masksAllTokens(String path) {
		assertThat(AccessLog.masked(path.replace("T", TOKEN))).doesNotContain(TOKEN, "short").contains("***");
	}

	@Test
	void omitsHostNames() {
		assertThat(AccessLog.masked("/r/" + TOKEN + "/files/hosts/db1/etc/default/etcd")).isEqualTo("/r/***/files/***");
	}

	@Test
	void masksOnlyTokens() {
		assertThat(AccessLog.masked("/css/advisor.css")).isEqualTo("/css/advisor.css");
		assertThat(AccessLog.masked("/advice\n2026 forged")).isEqualTo("/advice?2026?forged");
	}

	/** The request ID comes from {@link RequestId}. */
	@Test
	void structuredLogsHaveANamedFieldForEachRequestDetail() throws ServletException, IOException {
		Logger logger = (Logger) LoggerFactory.getLogger("access");
		ListAppender<ILoggingEvent> logged = new ListAppender<>();
		logged.start();
		logger.addAppender(logged);
		MDC.put("http.request.id", "4711");
		try {
			new AccessLog().doFilter(new MockHttpServletRequest("GET", "/r/" + TOKEN), new MockHttpServletResponse(),
					new MockFilterChain());
			JsonNode line = JsonMapper.shared().readTree(structured(logged.list.get(0)));
			assertThat(line.at("/http/request/id").asString()).isEqualTo("4711");
			assertThat(line.at("/http/request/method").asString()).isEqualTo("GET");
			assertThat(line.at("/http/response/status_code").asInt()).isEqualTo(200);
			assertThat(line.at("/url/path").asString()).isEqualTo("/r/***");
			assertThat(line.at("/event/duration").asLong()).isPositive();
		}
		finally {
			MDC.clear();
			logger.detachAppender(logged);
		}
	}

	/** Matches {@code logging.structured.format.console=ecs}. */
	private static byte[] structured(ILoggingEvent event) {
		LoggerContext context = new LoggerContext();
		context.putObject(Environment.class.getName(), new MockEnvironment());
		StructuredLogEncoder encoder = new StructuredLogEncoder();
		encoder.setContext(context);
		encoder.setFormat("ecs");
		encoder.start();
		return encoder.encode(event);
	}

}
