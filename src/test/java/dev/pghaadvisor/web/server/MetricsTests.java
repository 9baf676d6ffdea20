package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks that the metrics in docs/run.md exist. */
@ServerTest
@Exhaustive
@TimeLimited
class MetricsTests {

	/** A table row that starts with a PromQL metric selector. */
	private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z_]+)(?:\\{(.*?)})?` \\|");

	private static final Pattern CHOICE = Pattern.compile("([a-z]+)(=~|=)\"([^\"]*)\"");

	private static final Pattern LABEL = Pattern.compile("([a-z]+)=\"([^\"]*)\"");

	@LocalServerPort
	private int port;

	@Test
	void everyDocumentedMetricAppearsAfterItsFirstEvent() throws IOException {
		for (int report = 0; report < 3; report++) {
			Wire.send(this.port, "POST", "/api/v1/reports",
					"Accept: */*\r\nContent-Type: application/json\r\nContent-Length: 2", "{}", "127.0.0.30");
		}
		get("/advice/bundle.zip", "127.0.0.31");
		get("/broken", "127.0.0.31");
		get("/broken/store", "127.0.0.31");
		for (int request = 0; request < 100; request++) {
			get("/nowhere", "127.0.0.32");
		}
		List<String> seen = get("/actuator/prometheus", "127.0.0.33").lines().toList();
		List<MatchResult> rows = ROW.matcher(Files.readString(Path.of("docs/run.md"))).results().toList();
		assertThat(rows).hasSizeGreaterThan(5)
			.allSatisfy((row) -> assertThat(seen).as(row.group()).anyMatch(chosen(row.group(1), row.group(2))));
	}

	@Test
	void unknownMetricIsNotFound() {
		String line = "http_requests_count{status=\"503\",uri=\"/x\"} 1.0";
		assertThat(chosen("http_requests_count", "status=\"503\"")).accepts(line);
		assertThat(chosen("http_requests_count", "status=~\"5..\",uri=\"/x\"")).accepts(line);
		assertThat(chosen("http_requests_count", "status=\"500\"")).rejects(line);
		assertThat(chosen("http_requests_count", "method=\"GET\"")).rejects(line);
		assertThat(chosen("http_requests", null)).rejects(line);
	}

	private static Predicate<String> chosen(String name, String choices) {
		return (line) -> {
			if (!line.startsWith(name + "{") && !line.startsWith(name + " ")) {
				return false;
			}
			Map<String, String> labels = LABEL.matcher(line)
				.results()
				.collect(Collectors.toMap((label) -> label.group(1), (label) -> label.group(2)));
			return choices == null || CHOICE.matcher(choices)
				.results()
				.allMatch((choice) -> labels.getOrDefault(choice.group(1), "")
					.matches(choice.group(2).equals("=") ? Pattern.quote(choice.group(3)) : choice.group(3)));
		};
	}

	private String get(String address, String from) throws IOException {
		return Wire.get(this.port, address, "Accept: */*", from);
	}

}
