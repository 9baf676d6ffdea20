package dev.pghaadvisor.web.server;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.Map;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.jspecify.annotations.Nullable;

/** A posted form without the parameters of its URL. */
final class WithoutQuery extends HttpServletRequestWrapper {

	private final Map<String, String[]> body;

	/** The query's values come before the body's (Jakarta Servlet 6.1, section 3.1). */
	WithoutQuery(HttpServletRequest request) {
		super(request);
		this.body = new LinkedHashMap<>(request.getParameterMap());
		for (String pair : request.getQueryString().split("&")) {
			this.body.computeIfPresent(URLDecoder.decode(pair.split("=", 2)[0], StandardCharsets.UTF_8),
					(name, values) -> (values.length > 1) ? Arrays.copyOfRange(values, 1, values.length) : null);
		}
	}

	@Override
	public @Nullable String getQueryString() {
		return null;
	}

	@Override
	public @Nullable String getParameter(String name) {
		String[] values = this.body.get(name);
		return (values != null) ? values[0] : null;
	}

	@Override
	public String @Nullable [] getParameterValues(String name) {
		return this.body.get(name);
	}

	@Override
	public Enumeration<String> getParameterNames() {
		return Collections.enumeration(this.body.keySet());
	}

	@Override
	public Map<String, String[]> getParameterMap() {
		return Collections.unmodifiableMap(this.body);
	}

}
