package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Rate-limits each client address. Counters are kept in memory per instance, so two
 * instances allow twice as many requests. This filter runs early, so it also counts
 * requests that later filters reject.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 2)
@ConditionalOnBooleanProperty(name = "advisor.limits.enabled", matchIfMissing = true)
class RequestLimits extends OncePerRequestFilter {

	/**
	 * One point corresponds to a few milliseconds of CPU time. Storing a report costs
	 * extra points, because the report uses disk space.
	 */
	static final long COST_OF_REPORT = 10;

	private static final long COST_OF_COMPARISON = 10;

	private static final long COST_OF_RECOMMENDATION = 3;

	private static final List<String> UNCOUNTED = List.of("/css/", "/js/", "/webjars/", "/actuator/");

	/** Paths that cost {@link #COST_OF_RECOMMENDATION} points. */
	private static final List<String> RECOMMENDATIONS = List.of("/advisor", "/advice", "/hosts/", "/r/",
			"/api/v1/bundle.zip");

	/**
	 * Maximum number of concurrent requests per IP address. The limit stops slow uploads
	 * from using all 1,000 threads, but is high enough for an office sharing one address.
	 */
	static final int MAX_CONCURRENT = 400;

	private static final int RETRY_AFTER_SECONDS = 5;

	private static final int IPV6_NETWORK = 8;

	private static final Duration FORGET_AFTER = Duration.ofMinutes(2);

	private static final long MAX_CLIENTS = 100_000;

	private final long perMinute;

	/** Points that each client has left. */
	private final Cache<String, Bucket> points = Caffeine.newBuilder()
		.maximumSize(MAX_CLIENTS)
		.expireAfterAccess(FORGET_AFTER)
		.build();

	/** Counts each client's open requests, however long they take. */
	private final ConcurrentMap<String, Integer> open = new ConcurrentHashMap<>();

	RequestLimits(WebProperties properties) {
		this.perMinute = properties.limits().perMinute();
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		String client = client(request.getRemoteAddr());
		int open = this.open.merge(client, 1, Integer::sum);
		try {
			if (open > MAX_CONCURRENT) {
				refuse(response, RETRY_AFTER_SECONDS);
				return;
			}
			long seconds = secondsToWait(this.points.get(client, (address) -> newBucket()), request);
			if (seconds > 0) {
				refuse(response, seconds);
				return;
			}
			chain.doFilter(request, response);
		}
		finally {
			this.open.computeIfPresent(client, (address, now) -> (now > 1) ? now - 1 : null);
		}
	}

	/**
	 * The client's address without the port that some proxies append. For IPv6, the /64
	 * prefix is used, since one machine can use that whole subnet.
	 */
	private static String client(String address) {
		int colon = address.indexOf(':');
		if (colon == address.lastIndexOf(':')) {
			return (colon < 0) ? address : address.substring(0, colon);
		}
		try {
			String literal = address.startsWith("[") ? address.substring(0, address.indexOf(']') + 1) : address;
			byte[] bytes = InetAddress.ofLiteral(literal).getAddress();
			return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, IPV6_NETWORK));
		}
		catch (IllegalArgumentException ex) {
			return address;
		}
	}

	private static void refuse(HttpServletResponse response, long seconds) throws IOException {
		response.setHeader(HttpHeaders.RETRY_AFTER, Long.toString(seconds));
		response.sendError(429);
	}

	/**
	 * Deducts the request's cost from the client's points. Returns the seconds to wait
	 * until the client has enough points, or 0 if it already does.
	 */
	private static long secondsToWait(Bucket points, HttpServletRequest request) {
		if (UNCOUNTED.stream().anyMatch(request.getRequestURI()::startsWith)) {
			return 0;
		}
		ConsumptionProbe probe = points
			.tryConsumeAndReturnRemaining(cost(request.getMethod(), request.getServletPath()));
		return probe.isConsumed() ? 0 : Duration.ofNanos(probe.getNanosToWaitForRefill()).toSeconds() + 1;
	}

	private static long cost(String method, String path) {
		if (method.equals("POST") && path.endsWith("/reports")) {
			return COST_OF_REPORT;
		}
		if (method.equals("POST") && path.matches(".*/(review|change|diff)")) {
			return COST_OF_COMPARISON;
		}
		return RECOMMENDATIONS.stream().anyMatch(path::startsWith) ? COST_OF_RECOMMENDATION : 1;
	}

	private Bucket newBucket() {
		return Bucket.builder()
			.addLimit((limit) -> limit.capacity(this.perMinute).refillGreedy(this.perMinute, Duration.ofMinutes(1)))
			// Millisecond precision uses the wall clock, which can jump back.
			.withNanosecondPrecision()
			.build();
	}

}
