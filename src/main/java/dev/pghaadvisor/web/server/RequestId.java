package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

import jakarta.servlet.ServletException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.slf4j.MDC;

/**
 * Adds a request id to the response and to log lines, so that users can quote it to an
 * operator. This class is a Tomcat valve, because a filter would finish before the error
 * page is rendered.
 */
public final class RequestId extends ValveBase {

	static final String HEADER = "X-Request-Id";

	/**
	 * MDC key, named as in the
	 * <a href="https://www.elastic.co/docs/reference/ecs/ecs-http">Elastic Common
	 * Schema</a>.
	 */
	private static final String KEY = "http.request.id";

	/** Pattern for proxy-supplied ids that are safe to show in logs and pages. */
	private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_-]{1,64}");

	RequestId() {
		super(true);
	}

	@Override
	public void invoke(Request request, Response response) throws IOException, ServletException {
		String given = request.getHeader(HEADER);
		String id = (given != null && PLAIN.matcher(given).matches()) ? given
				: HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
		response.setHeader(HEADER, id);
		MDC.put(KEY, id);
		try {
			getNext().invoke(request, response);
		}
		finally {
			MDC.remove(KEY);
		}
	}

	/**
	 * Returns the current request's id. A missing id is shown as a dash, as in the log.
	 */
	public static String current() {
		return Objects.requireNonNullElse(MDC.get(KEY), "-");
	}

}
