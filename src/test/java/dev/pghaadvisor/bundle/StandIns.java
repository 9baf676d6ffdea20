package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import dev.pghaadvisor.support.Command;

import static org.assertj.core.api.Assertions.assertThat;

/** A folder of scripts that hide the real programs with those names. */
record StandIns(Path folder) {

	void add(String name, String script) throws IOException {
		assertThat(Files.writeString(this.folder.resolve(name), script).toFile().setExecutable(true)).isTrue();
	}

	boolean passes(String commands) {
		return !Command.of("sh", "-c", "cd \"$0\" && PATH=.:$PATH && " + commands, this.folder.toString())
			.run()
			.failed();
	}

}
