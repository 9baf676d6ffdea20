package dev.pghaadvisor.web.server;

import java.net.URI;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * This instance's URL and rate limits.
 *
 * @param publicUrl the base URL for share links. The Host header is never trusted
 * @param limits the per-client rate limits
 */
@ConfigurationProperties("advisor")
public record WebProperties(@DefaultValue("http://localhost:8080") URI publicUrl, @DefaultValue Limits limits) {

	public WebProperties {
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
		return List.of("localhost", "127.0.0.1", "[::1]").contains(this.publicUrl.getHost());
	}

	/** Returns whether browsers reach this instance over TLS. */
	public boolean secure() {
		return "https".equals(this.publicUrl.getScheme());
	}

	/** Builds the public URL for a path that starts with a slash. */
	public String link(String path) {
		String base = this.publicUrl.toString();
		return (base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + path;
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
