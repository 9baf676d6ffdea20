package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.net.URI;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;
import org.apache.catalina.valves.ValveBase;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.MediaType;

/**
 * Handles malformed URLs, which the servlet container rejects before any filter runs. The
 * response is an unstyled page with the usual headers.
 */
@Configuration(proxyBeanMethods = false)
class ContainerConfiguration {

	@Bean
	WebServerFactoryCustomizer<TomcatServletWebServerFactory> tomcatCustomizer() {
		return (factory) -> {
			factory.addEngineValves(new RequestId(), new SecurityHeadersValve());
			factory.addContextCustomizers(
					(context) -> context.getParent().getPipeline().addValve(new MalformedUrlValve()));
		};
	}

	/** Sets the security headers even on responses that never reach Spring Security. */
	private static final class SecurityHeadersValve extends ValveBase {

		SecurityHeadersValve() {
			super(true);
		}

		@Override
		public void invoke(Request request, Response response) throws IOException, ServletException {
			response.setHeader("Content-Security-Policy", ContentPolicy.USUAL);
			response.setHeader("X-Content-Type-Options", "nosniff");
			response.setHeader("X-Frame-Options", "DENY");
			response.setHeader("Referrer-Policy", "no-referrer");
			getNext().invoke(request, response);
		}

	}

	/** Reports errors that no error page has handled. */
	private static final class MalformedUrlValve extends ErrorReportValve {

		/**
		 * The container accepts some invalid URIs, such as /a;%, which later code can't
		 * parse.
		 */
		@Override
		public void invoke(Request request, Response response) throws IOException, ServletException {
			if (isUri(request.getRequestURI())) {
				super.invoke(request, response);
				return;
			}
			// The container might already have rejected the request.
			response.setSuspended(false);
			response.setError();
			response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
			report(request, response, null);
		}

		/** The URI is missing if the container rejected the request. */
		private static boolean isUri(@Nullable String address) {
			try {
				return address == null || URI.create(address) != null;
			}
			catch (IllegalArgumentException ex) {
				return false;
			}
		}

		@Override
		protected void report(Request request, Response response, @Nullable Throwable throwable) {
			if (response.getStatus() < 400 || response.getContentWritten() > 0 || !response.setErrorReported()) {
				return;
			}
			response.setContentType(MediaType.TEXT_HTML_VALUE);
			response.setCharacterEncoding("UTF-8");
			try {
				response.getReporter().write("""
						<!DOCTYPE html>
						<html lang="en"><head><title>%d: this request cannot be read</title></head>
						<body><h1>This request cannot be read</h1>
						<p>The URL contains invalid characters, or the request is not valid HTTP.</p>
						<p><a href="/">Home page</a></p>
						<p>If you ask for help, include this request ID: <code>%s</code></p></body></html>
						""".formatted(response.getStatus(), RequestId.current()));
				response.finishResponse();
			}
			catch (IOException | IllegalStateException ex) {
				// The client has disconnected.
				return;
			}
		}

	}

}
