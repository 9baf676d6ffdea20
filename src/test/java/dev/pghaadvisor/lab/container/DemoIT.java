package dev.pghaadvisor.lab.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.Enclosure;
import dev.pghaadvisor.lab.machine.Image;
import dev.pghaadvisor.lab.suite.RunRecorder;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Cache;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.WorkingTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Follows the demo's README and docs/run.md in a container engine. */
@Lab
@Requires({ Requirement.LAB, Requirement.CONTAINER, Requirement.PODMAN })
@OnTheApplication
@TestMethodOrder(MethodOrderer.DisplayName.class)
class DemoIT {

	private static final String OUTAGE = "Writes stopped for (\\d+) s[.] (.*) Lost so far: (\\d+) of (\\d+)";

	@Autowired
	private MockMvcTester application;

	private Enclosure enclosure;

	private Buildah buildah;

	private Podman podman;

	private Consumer<String> figures;

	@BeforeEach
	void startTheEngine(TestInfo test, TestReporter reporter) {
		this.enclosure = Enclosure.open();
		this.buildah = new Buildah(this.enclosure, Cache.ofThisUser());
		this.podman = new Podman(this.enclosure);
		this.figures = (figure) -> {
			System.out.println(test.getDisplayName() + " = " + figure);
			reporter.publishEntry(test.getDisplayName(), figure);
		};
	}

	@AfterEach
	void close() {
		this.podman.typed(this.enclosure.folder(), "docker rm --all --force --time 0").run();
		this.enclosure.close();
	}

	@Test
	@DisplayName("1-simple")
	void theLabPresetFailsOver() throws IOException {
		RunningDemo demo = start(RuleBook.bundled().presets().get(0).answers(), "demo-simple");
		kill(demo, "LEADER", demo.healthy().group(1), "a failed leader");
		demo.healthy();
		switchOver(demo);
		restartAndRemove(demo);
	}

	@Test
	@DisplayName("2-full")
	void theDefaultsFailOverWithoutLoss() throws IOException {
		RunningDemo demo = start(Map.of("derive", "all"), "demo-full");
		assertThat(kill(demo, "LEADER", demo.healthy().group(1), "a failed leader")).isZero();
		MatchResult roles = demo.healthy();
		do {
			assertThat(switchOver(demo)).isZero();
			roles = demo.healthy();
		}
		while (roles.group(1).equals(roles.group(2)));
		assertThat(kill(demo, "VIP_HOST", roles.group(2), "a failed VIP host")).isZero();
		demo.healthy();
		assertThat(query(demo, "15433", "SELECT pg_is_in_recovery()")).isEqualTo("t");
		restartAndRemove(demo);
	}

	@Test
	@DisplayName("3-advisor")
	void theAdvisorAnswersOnItsPublishedPort() throws IOException {
		Path sources = this.enclosure.folder().resolve("sources");
		WorkingTree.here().copyTo(sources);
		// The engine's network has no way to the package archives.
		this.buildah.build(sources, "pg-ha-advisor").orThrow();
		String run = find("(?s)(docker run -d .*?)\n```", Files.readString(sources.resolve("docs/run.md")));
		String curl = "curl --noproxy '*' -fsS -m 20 --retry 60 --retry-delay 2 --retry-all-errors ";
		String token = find("advisor.example.org/r/([\\w-]+)",
				this.podman
					.typed(sources, run + "\n" + curl + "--json '{\"answers\": {}}' 127.0.0.1:8080/api/v1/reports")
					.run()
					.orThrow());
		assertThat(this.podman
			.typed(sources,
					"docker stop advisor; docker rm advisor\n" + run + "\n" + curl + "-o kept.zip 127.0.0.1:8080/r/"
							+ token + "/bundle.zip; docker healthcheck run advisor; unzip -l kept.zip")
			.run()
			.orThrow()).contains("site.yml");
	}

	private RunningDemo start(Map<String, String> answers, String name) throws IOException {
		Path downloads = Files.createDirectory(this.enclosure.folder().resolve("My Downloads"));
		Files.write(downloads.resolve("demo.zip"),
				Download.ofBody(this.application, Map.of("answers", answers), "demo").zip());
		this.podman.typed(downloads, "unzip -q demo.zip").run().orThrow();
		Path folder = downloads.resolve(name);
		String packages = find("recommends \\\\\\s+(.*) \\\\", Files.readString(folder.resolve("Dockerfile")));
		this.buildah.offerOnly(new Image(Platform.DEBIAN_13, "bare", List.of(), List.of()).extra("trixie",
				List.of(packages.split(" "))));
		RunningDemo demo = new RunningDemo(this.podman, folder);
		demo.up();
		demo.await("write OK");
		long written = Instant.now().getEpochSecond();
		long created = numbers(demo.type("docker inspect -f '{{.Created.Unix}}' $(docker ps -q)")).min().orElseThrow();
		this.figures.accept("first write after the build: " + (written - created) + " s");
		RunRecorder.versions(
				demo.type("docker --version; docker compose version; runc --version | head -n 1").lines().toList());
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

	private int kill(RunningDemo demo, String role, String host, String cause) throws IOException {
		demo.follow("docker compose kill " + role, host);
		int lost = outage(demo, cause);
		demo.follow("docker compose start HOST", host);
		return lost;
	}

	private int switchOver(RunningDemo demo) throws IOException {
		demo.follow("docker compose exec pg1 patronictl switchover --force", "");
		return outage(demo, "a switchover");
	}

	/** Compares the next outage with its forecast, and returns the lost commits. */
	private int outage(RunningDemo demo, String cause) throws IOException {
		MatchResult outage = demo.await(OUTAGE);
		int longest = Integer.parseInt(find(cause + " is \\d+ s, and at most (\\d+) s", outage.group(2)));
		this.figures.accept("%s: %s s of at most %d s, %s of %s commits lost".formatted(cause, outage.group(1), longest,
				outage.group(3), outage.group(4)));
		assertThat(Integer.parseInt(outage.group(1))).isLessThanOrEqualTo(longest);
		return Integer.parseInt(outage.group(3));
	}

	private void restartAndRemove(RunningDemo demo) throws IOException {
		query(demo, "15432", "CREATE TABLE own AS SELECT 42");
		demo.follow("docker compose stop", "");
		assertThat(numbers(demo.type("docker inspect -f '{{.State.ExitCode}}' $(docker ps -aq)"))).containsOnly(0L);
		assertThat(demo.type("""
				for volume in $(docker volume ls -q | grep data); do
					docker run --rm --network none -v $volume:/data $(docker compose config --images | head -n 1) \\
						sh -c '/usr/lib/postgresql/*/bin/pg_controldata /data/*/patroni' | grep 'cluster state'
				done""").lines()).hasSize(3).allMatch((line) -> line.contains("shut down"));
		demo.follow("docker compose down", "");
		demo.up();
		demo.await("write OK");
		assertThat(query(demo, "15432", "TABLE own")).isEqualTo("42");
		// The lock causes an outage, whose summary must notice the missing commits.
		query(demo, "15432", "TRUNCATE demo_commits; SELECT pg_sleep(3)");
		assertThat(demo.await(OUTAGE).group(3)).isNotEqualTo("0");
		demo.follow("docker compose down --volumes --rmi all", "");
		assertThat(demo.type("docker ps -a; docker volume ls; docker network ls; docker images"))
			.doesNotContain("pg-ha");
	}

	/** Connects from the laptop's own network, through a published port. */
	private static String query(RunningDemo demo, String port, String sql) throws IOException {
		return demo.type(
				"docker run --rm --network host -e PGPASSWORD=\"$(%s)\" $(docker compose config --images | head -n 1) psql '%s' -Atc '%s'"
					.formatted(demo.fromReadme("docker compose exec client cat /shared/secrets/application"),
							demo.fromReadme("postgresql://app@127.0.0.1:15432/app?sslmode=require")
								.replace("15432", port),
							sql))
			.strip();
	}

	private static LongStream numbers(String lines) {
		return lines.lines().mapToLong(Long::parseLong);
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
