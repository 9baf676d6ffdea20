package dev.pghaadvisor.web.server;

import java.io.IOException;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which client address is used for rate limiting, with and without a proxy. */
@Exhaustive
@TimeLimited
class ForwardedHeadersTests {

	private static final int MOST = 100;

	@Nested
	@ServerTest
	class WithoutConfiguration {

		@LocalServerPort
		private int port;

		@Test
		void forgedAddressesDoNotBypassTheLimit() throws IOException {
			String answer = "";
			for (int request = 0; request < MOST && !answer.startsWith("HTTP/1.1 429"); request++) {
				answer = get(this.port, "203.0.113." + request);
			}
			assertThat(answer).startsWith("HTTP/1.1 429");
		}

	}

	@Nested
	@SpringBootTest(classes = Limited.class, webEnvironment = WebEnvironment.RANDOM_PORT,
			properties = { "server.forward-headers-strategy=native", "advisor.limits.per-minute=40" })
	class BehindAProxy {

		@LocalServerPort
		private int port;

		@Test
		void eachClientIsCountedForItself() throws IOException {
			for (int request = 0; request < MOST; request++) {
				get(this.port, "203.0.113.1");
			}
			assertThat(get(this.port, "203.0.113.1")).startsWith("HTTP/1.1 429");
			assertThat(get(this.port, "203.0.113.2")).startsWith("HTTP/1.1 404");
		}

	}

	private static String get(int port, String client) throws IOException {
		return Wire.get(port, "/nowhere", "X-Forwarded-For: " + client, "127.0.0.40");
	}

	/** Just enough of the application to count requests. */
	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ TomcatServletWebServerAutoConfiguration.class,
			DispatcherServletAutoConfiguration.class })
	@EnableConfigurationProperties(WebProperties.class)
	@Import(RequestLimits.class)
	static class Limited {

	}

}
