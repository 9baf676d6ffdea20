package dev.pghaadvisor;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

import dev.pghaadvisor.web.server.LoopbackNames;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.StringUtils;

/**
 * The advisor has no login, so it only listens on loopback until its operator gives it a
 * public URL or an address. Its last startup line says which applies. With a public URL,
 * the metrics need their own port or an explicit setting.
 */
class ListenAddress implements EnvironmentPostProcessor, ApplicationListener<ApplicationReadyEvent> {

	private static final String ADDRESS = "server.address";

	private static final String PUBLIC_URL = "advisor.public-url";

	private static final String LOOPBACK = "127.0.0.1";

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		boolean published = StringUtils.hasText(text(environment, PUBLIC_URL));
		boolean metricsPort = ManagementPortType.get(environment) == ManagementPortType.DIFFERENT;
		if (!published || metricsPort) {
			environment.getPropertySources()
				.addLast(new MapPropertySource("metrics",
						Map.of("management.endpoints.web.exposure.include", "health,prometheus")));
		}
		if (published || StringUtils.hasText(text(environment, ADDRESS))) {
			return;
		}
		Map<String, Object> addresses = new HashMap<>(Map.of(ADDRESS, LOOPBACK, LoopbackNames.ONLY, true));
		// A separate port for the metrics doesn't inherit the server's address.
		if (metricsPort && !StringUtils.hasText(text(environment, "management.server.address"))) {
			addresses.put("management.server.address", LOOPBACK);
		}
		// These come first, because an empty variable would otherwise mean every address.
		environment.getPropertySources().addFirst(new MapPropertySource("loopback", addresses));
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		Environment environment = event.getApplicationContext().getEnvironment();
		String port = environment.getProperty("local.server.port");
		if (port != null) {
			LogFactory.getLog(ListenAddress.class).info(describe(environment, port));
		}
	}

	static String describe(Environment environment, String port) {
		InetAddress address = Binder.get(environment).bind(ADDRESS, InetAddress.class).orElse(null);
		String publicUrl = text(environment, PUBLIC_URL);
		boolean everywhere = address == null || address.isAnyLocalAddress();
		String url = StringUtils.hasText(publicUrl) ? publicUrl : "http://" + host(address) + ":" + port;
		if (address != null && address.isLoopbackAddress()) {
			return ("Open %1$s. Only this machine can connect to port %2$s. From another one, first run ssh -L %2$s:%3$s:%2$s USER@THIS-MACHINE."
					+ " To open it to everyone on your network, start with --server.address=0.0.0.0. There is no login.")
				.formatted(url, port, host(address));
		}
		return "Open %s. Anyone who reaches port %s on %s can use the advisor, because there is no login."
			.formatted(url, port, everywhere ? "any address" : host(address));
	}

	private static String host(@Nullable InetAddress address) {
		if (address == null || address.isAnyLocalAddress() || address.getHostAddress().equals(LOOPBACK)) {
			return "localhost";
		}
		String literal = address.getHostAddress();
		return literal.contains(":") ? "[" + literal + "]" : literal;
	}

	/** Accepts every spelling that Spring Boot binds, such as ADVISOR_PUBLIC_URL. */
	private static String text(Environment environment, String name) {
		return Binder.get(environment).bind(name, String.class).orElseGet(() -> "");
	}

}
