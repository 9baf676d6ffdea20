package dev.pghaadvisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import dev.pghaadvisor.web.server.LoopbackNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests where the advisor listens, and what its last startup line says. */
class ListenAddressTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					other              | value               | 127.0.0.1 | http://localhost:8080. Only this machine.*ssh -L 8080:localhost:8080 .*--server.address=0.0.0.0
					SERVER_ADDRESS     | ''                  | 127.0.0.1 | Only this machine
					SERVER_ADDRESS     | 0.0.0.0             | 0.0.0.0   | http://localhost:8080. Anyone .* on any address
					SERVER_ADDRESS     | 192.0.2.7           | 192.0.2.7 | http://192.0.2.7:8080. Anyone .* on 192.0.2.7
					ADVISOR_PUBLIC_URL | https://example.org |           | https://example.org. Anyone .* on any address
					""")
	void onlyAnAddressOrAPublicUrlOpensTheAdvisor(String variable, String value, String address, String line) {
		StandardEnvironment environment = with(Map.of(variable, value));
		assertThat(environment.getProperty("server.address")).isEqualTo(address);
		assertThat(environment.containsProperty(LoopbackNames.ONLY)).isEqualTo("127.0.0.1".equals(address));
		assertThat(ListenAddress.describe(environment, "8080")).containsPattern(line);
	}

	@Test
	void aSeparatePortForTheMetricsStaysOnLoopbackToo() {
		assertThat(with(Map.of("MANAGEMENT_SERVER_PORT", "9090")).getProperty("management.server.address"))
			.isEqualTo("127.0.0.1");
	}

	@Test
	void aPublicUrlClosesTheMetricsUntilTheOperatorOpensThem() {
		String exposed = "management.endpoints.web.exposure.include";
		String url = "https://example.org";
		assertThat(with(Map.of()).getProperty(exposed)).contains("prometheus");
		assertThat(with(Map.of("ADVISOR_PUBLIC_URL", url)).getProperty(exposed)).isNull();
		assertThat(with(Map.of("ADVISOR_PUBLIC_URL", url, "MANAGEMENT_SERVER_PORT", "9090")).getProperty(exposed))
			.contains("prometheus");
		assertThat(with(Map.of("MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE", "health")).getProperty(exposed))
			.isEqualTo("health");
	}

	@Test
	void springBootAppliesItAndTheContainerListensEverywhere() throws IOException {
		assertThat(Path.of("src/main/resources/META-INF/spring.factories")).content()
			.contains(EnvironmentPostProcessor.class.getName() + "=" + ListenAddress.class.getName(),
					ApplicationListener.class.getName() + "=" + ListenAddress.class.getName());
		assertThat(Files.readString(Path.of("Dockerfile"))).contains("SERVER_ADDRESS=0.0.0.0");
	}

	private static StandardEnvironment with(Map<String, Object> variables) {
		StandardEnvironment environment = new StandardEnvironment();
		String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
		environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
		new ListenAddress().postProcessEnvironment(environment, new SpringApplication());
		return environment;
	}

}
