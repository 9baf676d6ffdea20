package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLConnection;
import java.util.List;
import java.util.UUID;

import jakarta.servlet.http.HttpServletRequest;
import org.slf4j.LoggerFactory;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;

/**
 * Opens a newcomer's pages once after the start. The first request for each takes up to
 * seconds, because it loads classes and templates.
 */
@Component
@ConditionalOnBooleanProperty("advisor.warm-up")
final class WarmUp implements ApplicationListener<ApplicationReadyEvent> {

	/**
	 * None of these stores anything. The evidence dates the recordings, which all reports
	 * quote, and unmet requirements need other code than the default answers.
	 */
	private static final List<String> PAGES = List.of("/advisor", "/advice", "/advice/hosts", "/advice/bundle.zip",
			"/evidence", "/advice/bundle.zip?availability=99.999&rto=30s&sites=two&pooler=transaction",
			"/review/example");

	/** Random, so that other clients can't use it to stay out of the access log. */
	private static final String AGENT = UUID.randomUUID().toString();

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		Environment environment = event.getApplicationContext().getEnvironment();
		Thread.ofPlatform().name("warm-up").daemon().start(() -> {
			try {
				openPages(environment);
			}
			catch (IOException | URISyntaxException ex) {
				// With TLS or own rules, the first visitor does the rest.
				LoggerFactory.getLogger(WarmUp.class).debug("The warm-up ended early", ex);
			}
		});
	}

	static boolean sent(HttpServletRequest request) {
		return AGENT.equals(request.getHeader(HttpHeaders.USER_AGENT));
	}

	static void openPages(Environment environment) throws IOException, URISyntaxException {
		InetAddress address = Binder.get(environment).bind("server.address", InetAddress.class).orElse(null);
		InetAddress own = (address == null || address.isAnyLocalAddress()) ? InetAddress.getLoopbackAddress() : address;
		int port = environment.getProperty("local.server.port", int.class, 0);
		URI server = new URI("http", null, own.getHostAddress(), port, null, null, null);
		for (String page : PAGES) {
			open(server.resolve(page));
		}
	}

	private static void open(URI page) throws IOException {
		URLConnection connection = page.toURL().openConnection(Proxy.NO_PROXY);
		connection.setRequestProperty(HttpHeaders.USER_AGENT, AGENT);
		try (InputStream body = connection.getInputStream()) {
			body.transferTo(OutputStream.nullOutputStream());
		}
	}

}
