package dev.pghaadvisor.web.server;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.multipart.support.StandardServletMultipartResolver;

/**
 * Parses an upload only once. Otherwise, the error page would fail on the same malformed
 * body, and the container would respond instead.
 */
@Configuration(proxyBeanMethods = false)
class Uploads {

	@Bean
	StandardServletMultipartResolver multipartResolver() {
		StandardServletMultipartResolver resolver = new StandardServletMultipartResolver() {

			@Override
			public boolean isMultipart(HttpServletRequest request) {
				return request.getDispatcherType() != DispatcherType.ERROR && super.isMultipart(request);
			}

		};
		// The container supports only form-data.
		resolver.setStrictServletCompliance(true);
		return resolver;
	}

}
