package dev.pghaadvisor.lab.container;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.client.JdbcProbe;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.suite.RunRecorder;
import dev.pghaadvisor.support.Cache;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.WorkingTree;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Follows the demo's README and docs/run.md in Docker Engine. */
@Lab
@Requires({ Requirement.LAB, Requirement.CONTAINER, Requirement.DOCKER })
@OnTheApplication
@TestMethodOrder(MethodOrderer.DisplayName.class)
class DemoIT {

	private static final Map<String, String> SIMPLE = Map.of("criticality", "internal");

	private static final String UP = "docker compose up";

	private static final String CABLE = "docker compose exec LEADER ip link set eth0 down";

	private static final String URL = "postgresql://app@127.0.0.1:15432/app?sslmode=verify-full&sslrootcert=ca.crt";

	private static final String PASSWORD = "docker compose exec client cat /shared/secrets/application";

	private static final String HANGS = "Waiting query, default settings: STILL WAITING";

	/** The README shows the range of these runs. */
	private static final int CABLE_RUNS = 3;

	private static Docker docker;

	@Autowired
	private MockMvcTester application;

	private Consumer<String> figures;

	@BeforeAll
	static void startTheEngine() {
		docker = new Docker();
	}

	@AfterAll
	static void stopTheEngine() {
		docker.close();
	}

	@BeforeEach
	void recordFigures(TestInfo test, TestReporter reporter) {
		this.figures = (figure) -> {
			System.out.println(test.getDisplayName() + " = " + figure);
			reporter.publishEntry(test.getDisplayName(), figure);
		};
	}

	@AfterEach
	void removeContainers() {
		docker.removeContainers();
	}

	@Test
	@DisplayName("1-simple")
	void theSimpleDesignLeavesAQueryWaiting() throws IOException, URISyntaxException {
		RunningDemo demo = start(SIMPLE);
		for (int run = 0; run < CABLE_RUNS; run++) {
			List<String> cable = pullTheCable(demo, "cable", demo.healthy().group(1));
			assertThat(cable).hasSize(3).anyMatch((line) -> line.startsWith(HANGS));
			assertThat(errorAfter(cable, "our")).isLessThanOrEqualTo(30);
		}
		kill(demo, "LEADER", demo.healthy().group(1));
		demo.healthy();
		switchOver(demo);
		verifyTheServer(demo);
		restartAndRemove(demo);
	}

	@Test
	@DisplayName("2-full")
	void haproxyFreesQueriesAndKeepsReadsUnlessItIsCutOffToo() throws IOException {
		RunningDemo demo = start(Map.of());
		for (int run = 0; run < CABLE_RUNS; run++) {
			List<String> elsewhere = pullTheCable(demo, "cable", leadWithoutTheVip(demo).group(1));
			assertThat(elsewhere).contains("Reads kept working.");
			assertThat(List.of(errorAfter(elsewhere, "default"), errorAfter(elsewhere, "our")))
				.allMatch((s) -> s <= 10);
			assertThat(lost(elsewhere)).isZero();

			List<String> together = pullTheCable(demo, "cable with the VIP", leadWithTheVip(demo));
			assertThat(together).anyMatch((line) -> line.startsWith(HANGS))
				.anyMatch((line) -> line.startsWith("Reads stopped"));
			assertThat(errorAfter(together, "our")).isLessThanOrEqualTo(30);
			assertThat(lost(together)).isZero();
		}
		demo.healthy();
		assertThat(lost(switchOver(demo))).isZero();
		assertThat(lost(kill(demo, "VIP_HOST", leadWithoutTheVip(demo).group(2)))).isZero();
		demo.healthy();
		assertThat(query(demo, "15433", "SELECT pg_is_in_recovery()")).isEqualTo("t");
		restartAndRemove(demo);
	}

	@Test
	@DisplayName("3-witness")
	void twoHostsAndAWitnessFailOverAndLeaveRoomForAnotherDemo() throws IOException {
		RunningDemo demo = start(Map.of("hosts", "two-and-witness"));
		assertThat(demo.hostsWith("patroni/config.yml")).hasSize(2);
		assertThat(errorAfter(pullTheCable(demo, "cable", demo.healthy().group(1)), "our")).isLessThanOrEqualTo(30);
		demo.healthy();
		RunningDemo second = download(SIMPLE);
		second.up("WRITE_PORT=15442 READ_PORT=15443 docker compose up");
		query(second, "15442", "CREATE TABLE second ()");
		assertThat(query(demo, "15432", "SELECT count(*) FROM pg_tables WHERE tablename = $$second$$")).isEqualTo("0");
		second.type("docker compose kill; docker compose down --volumes --rmi all");
		restartAndRemove(demo);
	}

	@Test
	@DisplayName("4-advisor")
	void theAdvisorAnswersOnItsPublishedPort() throws IOException {
		Path sources = docker.folder().resolve("sources");
		WorkingTree.here().copyTo(sources);
		// The engine's network has no way to the package archives.
		Buildah buildah = new Buildah(docker.enclosure(), Cache.ofThisUser());
		buildah.build(sources, "localhost/advisor").orThrow();
		buildah.save("localhost/advisor", sources.resolve("image.tar"));
		docker.typed(sources, "docker load -i image.tar; docker tag localhost/advisor pg-ha-advisor").run().orThrow();
		String run = find("(?s)(docker run -d .*?)\n```", Files.readString(sources.resolve("docs/run.md")));
		String curl = "curl --noproxy '*' -fsS -m 20 --retry 60 --retry-delay 2 --retry-all-errors ";
		String token = find("advisor.example.org/r/([\\w-]+)",
				docker.typed(sources, run + "\n" + curl + "--json '{\"answers\": {}}' 127.0.0.1:8080/api/v1/reports")
					.run()
					.orThrow());
		assertThat(docker.typed(sources, """
				docker stop advisor; docker rm advisor
				%s
				%s -o kept.zip 127.0.0.1:8080/r/%s/bundle.zip
				timeout 90 sh -c 'until docker ps | grep -F "(healthy)"; do sleep 1; done'
				unzip -l kept.zip""".formatted(run, curl, token)).run().orThrow()).contains("site.yml");
	}

	private RunningDemo download(Map<String, String> answers) throws IOException {
		Path downloads = Files.createDirectories(docker.folder().resolve("My Downloads"));
		Files.write(downloads.resolve("demo.zip"),
				Download.ofBody(this.application, Map.of("answers", answers), "demo").zip());
		String name = find("(demo-[\\w-]+)/",
				docker.typed(downloads, "unzip -qo demo.zip; unzip -Z1 demo.zip").run().orThrow());
		RunningDemo demo = new RunningDemo(docker, downloads.resolve(name));
		if (demo.type("docker images -q debian").isBlank()) {
			String packages = find("recommends \\\\\\s+(.*) \\\\", demo.file("Dockerfile"));
			docker.offerOnly(List.of((packages + " nodejs node-pg").split(" ")));
			demo.type("""
					docker build -q -t laptop - <<END
					FROM debian:trixie-slim
					RUN apt-get update && apt-get install -y --no-install-recommends postgresql-client-17 nodejs node-pg
					END""");
			RunRecorder.versions(
					demo.type("docker --version; docker compose version; runc --version | head -n 1").lines().toList());
		}
		return demo;
	}

	/** Starts a demo five times from nothing, and leaves it running. */
	private RunningDemo start(Map<String, String> answers) throws IOException {
		RunningDemo demo = download(answers);
		List<Long> seconds = new ArrayList<>();
		while (seconds.size() < 5) {
			demo.type("docker compose down --volumes --timeout 0");
			demo.up(UP);
			seconds.add(Instant.now().getEpochSecond()
					- numbers(demo.type("docker inspect -f '{{.Created}}' $(docker ps -q) | date -f - +%s")).min()
						.orElseThrow());
			for (String proxy : demo.hostsWith("haproxy.cfg")) {
				// A Keepalived that stays in FAULT can never take the VIP.
				demo.type("timeout 30 sh -c 'until docker compose logs " + proxy
						+ " | grep Entering | tail -n 1 | grep -E \"BACKUP|MASTER\"; do sleep 1; done'");
			}
		}
		this.figures
			.accept("seconds from the start to the first write: " + seconds.toString().replaceAll("[\\[\\]]", ""));
		assertThat(demo.type("docker inspect -f '{{.HostConfig.Privileged}}' $(docker ps -q)").lines())
			.containsOnly("false");
		demo.healthy();
		long bytes = numbers(demo
			.type("""
					for container in $(docker ps -q); do
						docker exec $container sh -c 'cd /sys/fs/cgroup; cat memory.current 2>/dev/null || cat memory/memory.usage_in_bytes'
					done"""))
			.sum();
		this.figures.accept("memory with page cache: " + bytes / 1_000_000 + " MB");
		assertThat(bytes).isBetween(100_000_000L, 1_000_000_000L);
		return demo;
	}

	/** Returns the leader and the VIP's host, after switchovers have separated them. */
	private MatchResult leadWithoutTheVip(RunningDemo demo) throws IOException {
		MatchResult roles = demo.healthy();
		while (roles.group(1).equals(roles.group(2))) {
			assertThat(lost(switchOver(demo))).isZero();
			roles = demo.healthy();
		}
		return roles;
	}

	/** Makes the VIP's host the leader, and returns it. */
	private static String leadWithTheVip(RunningDemo demo) throws IOException {
		MatchResult roles = demo.healthy();
		if (!roles.group(1).equals(roles.group(2))) {
			demo.type("docker compose exec pg1 patronictl switchover --force --candidate " + roles.group(2));
			demo.summary();
			roles = demo.healthy();
		}
		assertThat(roles.group(1)).isEqualTo(roles.group(2));
		return roles.group(1);
	}

	private List<String> pullTheCable(RunningDemo demo, String name, String leader) throws IOException {
		List<String> summary = experiment(demo, name, CABLE, leader);
		demo.follow("docker compose exec HOST ip link set eth0 up", leader);
		return summary;
	}

	private List<String> kill(RunningDemo demo, String role, String host) throws IOException {
		List<String> summary = experiment(demo, "killed " + role, "docker compose kill " + role, host);
		demo.follow("docker compose start HOST", host);
		return summary;
	}

	private List<String> switchOver(RunningDemo demo) throws IOException {
		return experiment(demo, "switchover", "docker compose exec pg1 patronictl switchover --force", "");
	}

	/** Records the demo's summary, and compares its outage with the README's forecast. */
	private List<String> experiment(RunningDemo demo, String name, String command, String host) throws IOException {
		demo.follow(command, host);
		List<String> summary = demo.summary();
		this.figures.accept(name + ": ==> " + String.join(" ==> ", summary));
		assertThat(number("Writes stopped for (\\d+) s", summary.get(0)))
			.isLessThanOrEqualTo(number(Pattern.quote(command) + ".* at most (\\d+) s", demo.file("README.md")));
		return summary;
	}

	private static int errorAfter(List<String> summary, String settings) {
		return number(settings + " settings: error after (\\d+) s", summary.toString());
	}

	private static int lost(List<String> summary) {
		return number("Lost so far: (\\d+)", summary.get(0));
	}

	/**
	 * Each client connects with the printed URL, and refuses the server with another CA.
	 */
	private void verifyTheServer(RunningDemo demo) throws IOException, URISyntaxException {
		String password = demo.follow(PASSWORD, "").strip();
		String node = "node -e 'const c = new (require(\"pg\").Client)(process.argv[1]); c.connect().then(() => c.end())' ";
		String jdbc = demo.fromReadme("jdbc:postgresql://127.0.0.1:15432/app?user=app&" + URL.split("[?]")[1]);
		List<String> clients = List.of(onLaptop(demo, "psql -c '' '" + URL + "'"),
				onLaptop(demo, node + "'" + URL + "'"),
				"%s/bin/java -cp %s:%s %s '%s&password=%s'".formatted(System.getProperty("java.home"),
						origin(JdbcProbe.class), origin(ClassUtils.resolveClassName("org.postgresql.Driver", null)),
						JdbcProbe.class.getName(), jdbc, password));
		demo.follow("docker compose cp client:/shared/secrets/ca.crt .", "");
		clients.forEach(demo::type);
		demo.type("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other -keyout other.key -out ca.crt");
		assertThat(clients).allSatisfy((client) -> assertThat(demo.type("! " + client + " 2>&1"))
			.containsPattern("certificate verify failed|UNABLE_TO_VERIFY|SELF_SIGNED|PKIX"));
		this.figures.accept("the printed URL verifies the server: psql, Node.js and JDBC");
	}

	private static Path origin(Class<?> type) throws URISyntaxException {
		return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
	}

	private void restartAndRemove(RunningDemo demo) throws IOException {
		query(demo, "15432", "CREATE TABLE own AS SELECT 42");
		demo.follow("docker compose stop", "");
		assertThat(numbers(demo.type("docker inspect -f '{{.State.ExitCode}}' $(docker ps -aq)"))).containsOnly(0L);
		assertThat(demo.type("""
				for volume in $(docker volume ls -q | grep data); do
					docker run --rm --network none -v $volume:/data $(docker compose config --images | head -n 1) \\
						sh -c '/usr/lib/postgresql/*/bin/pg_controldata /data/*/patroni' | grep 'cluster state'
				done""").lines()).hasSameSizeAs(demo.hostsWith("patroni/config.yml"))
			.allMatch((line) -> line.contains("shut down"));
		demo.follow("docker compose down", "");
		demo.up(UP);
		assertThat(query(demo, "15432", "TABLE own")).isEqualTo("42");
		// The lock causes an outage, whose summary must notice the missing commits.
		query(demo, "15432", "TRUNCATE demo_commits; SELECT pg_sleep(3)");
		assertThat(lost(demo.summary())).isPositive();
		demo.follow("docker compose down --volumes --rmi all", "");
		assertThat(demo.type("docker ps -a; docker volume ls; docker network ls; docker images"))
			.doesNotContain("pg-ha");
	}

	private static String query(RunningDemo demo, String port, String sql) throws IOException {
		demo.follow("docker compose cp client:/shared/secrets/ca.crt .", "");
		return demo
			.type(onLaptop(demo, "psql '%s' -Atc '%s'".formatted(demo.fromReadme(URL).replace("15432", port), sql)))
			.strip();
	}

	/** Runs a command in the laptop's own network, where the ports are published. */
	private static String onLaptop(RunningDemo demo, String command) throws IOException {
		return "docker run --rm --network host -v \"$PWD:/here\" -w /here -e PGPASSWORD=\"$(%s)\" laptop %s"
			.formatted(demo.fromReadme(PASSWORD), command);
	}

	private static LongStream numbers(String lines) {
		return lines.lines().mapToLong(Long::parseLong);
	}

	private static int number(String pattern, String text) {
		return Integer.parseInt(find(pattern, text));
	}

	private static String find(String pattern, String text) {
		return Pattern.compile(pattern)
			.matcher(text)
			.results()
			.findFirst()
			.orElseThrow(() -> new AssertionError("No " + pattern + " in:\n" + text))
			.group(1);
	}

}
