package dev.pghaadvisor.lab.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.lab.drill.Stage;

import static org.assertj.core.api.Assertions.assertThat;

/** A user with the demo's README and two terminals. */
final class RunningDemo {

	private static final String HEALTHY = "(?m)leader (\\w+\\d) +VIP on (\\w+\\d) +write OK, (\\d+) rows$";

	private final Podman podman;

	private final Path folder;

	private final Path terminal;

	private int read;

	RunningDemo(Podman podman, Path folder) {
		this.podman = podman;
		this.folder = folder;
		this.terminal = folder.resolveSibling(folder.getFileName() + ".log");
	}

	/** Starts the demo, and returns once its client prints. */
	Process up() throws IOException {
		this.read = 0;
		Process compose = this.podman.typed(this.folder, "exec " + fromReadme("docker compose up"))
			.start(ProcessBuilder.Redirect.to(this.terminal.toFile()));
		await("Starting[.] If no write", 600, compose::isAlive);
		return compose;
	}

	String fromReadme(String text) throws IOException {
		assertThat(Files.readString(this.folder.resolve("README.md"))).contains(text);
		return text;
	}

	/** Runs one of the README's commands, with a host in place of its capitals. */
	String follow(String command, String host) throws IOException {
		return type(fromReadme(command).replaceFirst("[A-Z_]{4,}", host));
	}

	String type(String lines) {
		return this.podman.typed(this.folder, lines).run().orThrow();
	}

	/** Returns the leader, the VIP's host and the rows, once all replicas stream. */
	MatchResult healthy() throws IOException {
		type("""
				for try in $(seq 40); do
					[ "$(docker compose exec pg1 patronictl list | grep -c streaming)" != 2 ] || exit 0
					sleep 4
				done
				docker compose logs --tail 40
				exit 1""");
		// Patroni needs up to two loops to add a replica to the quorum.
		Stage.pause(20);
		this.read = Files.readString(this.terminal).length();
		return await(HEALTHY);
	}

	/** Waits for new output that matches. */
	MatchResult await(String pattern) throws IOException {
		return await(pattern, 150, () -> true);
	}

	private MatchResult await(String pattern, int seconds, BooleanSupplier running) throws IOException {
		for (int attempt = 0; attempt < seconds * 4 && running.getAsBoolean(); attempt++) {
			Matcher found = Pattern.compile(pattern).matcher(Files.readString(this.terminal));
			if (found.find(this.read)) {
				this.read = found.end();
				return found.toMatchResult();
			}
			Stage.pause(0.25);
		}
		throw new AssertionError(
				"No " + pattern + " in:\n" + Files.readString(this.terminal) + type("docker compose logs --tail 40"));
	}

}
