package dev.pghaadvisor.store;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.AdvisorApplication;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Heavy;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that an acknowledged report survives a JVM crash and that a slow client doesn't
 * block other clients.
 */
@Heavy
@Exhaustive
@TimeLimited
class AcknowledgedReportsIT {

	private static final int REPORTS = Sweep.cases(16, 50);

	private static final int SLOW = 500;

	private static final int PEOPLE = 4;

	private static final Pattern PORT = Pattern.compile("Tomcat started on port (\\d+)");

	private static final Pattern TOKEN = Pattern.compile("\"token\":\"([^\"]+)\"");

	private static final Duration START = Duration.ofMinutes(10);

	private final HttpClient client = HttpClient.newHttpClient();

	private final ExecutorService people = Executors.newFixedThreadPool(PEOPLE);

	private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

	@AfterEach
	void end() {
		this.people.shutdownNow();
	}

	@Test
	void acknowledgedReportsSurviveAJvmKillUnderLoad(@TempDir Path folder) throws Exception {
		Process first = start(folder, "first.log");
		List<Socket> slow = new ArrayList<>();
		try {
			int port = port(first, folder.resolve("first.log"));
			for (int number = 0; number < SLOW; number++) {
				slow.add(beginToSend(port));
			}
			List<Future<?>> creating = new ArrayList<>();
			for (int person = 0; person < PEOPLE; person++) {
				creating.add(this.people.submit(() -> createUntilItDies(port)));
			}
			while (this.acknowledged.size() < REPORTS && creating.stream().noneMatch(Future::isDone)) {
				Thread.sleep(10);
			}
			first.destroyForcibly().waitFor(30, TimeUnit.SECONDS);
			for (Future<?> each : creating) {
				each.get();
			}
		}
		finally {
			first.destroyForcibly();
			for (Socket each : slow) {
				each.close();
			}
		}
		assertThat(this.acknowledged).hasSizeGreaterThanOrEqualTo(REPORTS);
		Process second = start(folder, "second.log");
		try {
			int port = port(second, folder.resolve("second.log"));
			List<Future<Boolean>> found = new ArrayList<>();
			for (String token : this.acknowledged) {
				found.add(this.people.submit(() -> get(port, "/r/" + token + "/bundle.zip") == 200
						&& get(port, "/api/v1/reports/" + token) == 200));
			}
			for (Future<Boolean> each : found) {
				assertThat(each.get()).isTrue();
			}
		}
		finally {
			second.destroyForcibly().waitFor(30, TimeUnit.SECONDS);
		}
	}

	/** Starts a request but sends only the first byte of the body. */
	private static Socket beginToSend(int port) throws IOException {
		Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
		socket.getOutputStream()
			.write("POST /api/v1/reports HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\n{"
				.getBytes(StandardCharsets.US_ASCII));
		return socket;
	}

	private Void createUntilItDies(int port) throws InterruptedException {
		try {
			while (true) {
				this.acknowledged.add(create(port, "cluster-" + this.acknowledged.size() % 7));
			}
		}
		catch (IOException ex) {
			return null;
		}
	}

	private static Process start(Path folder, String log) throws IOException {
		// Both JVMs run for a minute at most, so the C2 compiler would never pay off.
		return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
				AdvisorApplication.class.getName(), "--server.port=0", "--advisor.data=" + folder.resolve("store"),
				"--advisor.limits.enabled=false")
			.redirectErrorStream(true)
			.redirectOutput(folder.resolve(log).toFile())
			.start();
	}

	private static int port(Process process, Path log) throws IOException, InterruptedException {
		long deadline = System.nanoTime() + START.toNanos();
		while (System.nanoTime() < deadline && process.isAlive()) {
			Matcher matcher = PORT.matcher(Files.readString(log));
			if (matcher.find()) {
				return Integer.parseInt(matcher.group(1));
			}
			Thread.sleep(200);
		}
		throw new IllegalStateException("The application did not start:\n" + Files.readString(log));
	}

	private String create(int port, String cluster) throws IOException, InterruptedException {
		String body = "{\"answers\":{\"criticality\":\"internal\"},\"inventory\":{\"cluster\":\"" + cluster + "\"}}";
		HttpResponse<String> response = this.client
			.send(HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/api/v1/reports"))
				.header("Content-Type", "application/json")
				.POST(BodyPublishers.ofString(body))
				.build(), BodyHandlers.ofString());
		assertThat(response.statusCode()).isEqualTo(201);
		Matcher matcher = TOKEN.matcher(response.body());
		assertThat(matcher.find()).isTrue();
		return matcher.group(1);
	}

	private int get(int port, String path) throws IOException, InterruptedException {
		return this.client
			.send(HttpRequest.newBuilder(URI.create("http://localhost:" + port + path)).build(),
					BodyHandlers.discarding())
			.statusCode();
	}

}
