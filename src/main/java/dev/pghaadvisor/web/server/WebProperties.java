package dev.pghaadvisor.web.server;

import java.net.URI;
import java.time.Duration;
import java.util.regex.Pattern;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.http.ResponseCookie;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * This instance's URL and rate limits.
 *
 * @param publicUrl the base URL for links, or null to use the address of each request
 * @param limits the per-client rate limits
 */
@ConfigurationProperties("advisor")
public record WebProperties(@Nullable URI publicUrl, @DefaultValue Limits limits) {

	private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}|\\[[0-9A-Fa-f:.]{2,45}\\]");

	public WebProperties {
		if (publicUrl != null) {
			check(publicUrl);
		}
	}

	private static void check(URI publicUrl) {
		String scheme = publicUrl.getScheme();
		if (publicUrl.getHost() == null || !("http".equals(scheme) || "https".equals(scheme))) {
			throw new IllegalArgumentException(
					"advisor.public-url must be an http:// or https:// URL with a host, such as "
							+ "https://advisor.example.org");
		}
		if (publicUrl.getPath() != null && publicUrl.getPath().length() > 1) {
			throw new IllegalArgumentException(
					"advisor.public-url must not have a path: pages are served from the root");
		}
	}

	/** Returns whether share links work only on this machine. */
	public boolean local() {
		return link("/").matches("https?://(localhost|127[.]0[.]0[.]1|\\[::1\\])[:/].*");
	}

	/** Returns whether browsers reach this instance over TLS. */
	public boolean secure() {
		return this.publicUrl != null && "https".equals(this.publicUrl.getScheme());
	}

	/**
	 * Builds a cookie that lasts a year. SameSite=Lax lets the owner delete a report
	 * after following its shared link. Forms on other sites still can't delete it.
	 */
	public String cookie(String name, String value, String path) {
		return ResponseCookie.from(name, value)
			.path(path)
			.httpOnly(true)
			.sameSite("Lax")
			.secure(secure())
			.maxAge(Duration.ofDays(365))
			.build()
			.toString();
	}

	/**
	 * Builds the public URL for a path that starts with a slash. The result can depend on
	 * the Host header, which any client can set. Only send it back to that client, and
	 * never store it.
	 */
	public String link(String path) {
		String base = (this.publicUrl != null) ? this.publicUrl.toString() : requested();
		return (base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + path;
	}

	/**
	 * The address that the client used. Help text puts it into shell commands, so it must
	 * be a plain name.
	 */
	private static String requested() {
		HttpServletRequest request = ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes())
			.getRequest();
		String host = HOST.matcher(request.getServerName()).matches() ? request.getServerName() : "localhost";
		int port = request.getServerPort();
		return (request.isSecure() ? "https://" : "http://") + host
				+ ((port == (request.isSecure() ? 443 : 80)) ? "" : ":" + port);
	}

	/**
	 * Rate limits per client IP address.
	 *
	 * @param enabled whether rate limiting is enabled
	 * @param perMinute the number of points refilled per minute. A recommendation costs 3
	 * points, and storing a report costs 10
	 */
	record Limits(@DefaultValue("true") boolean enabled, @DefaultValue("6000") long perMinute) {

		Limits {
			if (perMinute < RequestLimits.COST_OF_REPORT) {
				throw new IllegalArgumentException("advisor.limits.per-minute must be at least "
						+ RequestLimits.COST_OF_REPORT + ", the cost of one report");
			}
		}

	}

}
