package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the script zip's install.sh with stand-ins for everything that touches a host. */
@Requires(Requirement.BASH)
class InstallScriptTests {

	private static final String STAND_INS = """
			id() { echo 0; }
			ip() { echo '2: eth0 inet 192.0.2.11/24'; }
			update() { :; }
			each_file() { :; }
			refuse_other_secrets() { :; }
			ctl() { echo "$1"; }
			query() { :; }
			await() { shift; said=$("$@"); }
			""";

	@TempDir
	private Path folder;

	@Test
	void aStoppedMemberOnlyPassesTheCheckForACorrection() throws IOException {
		String stopped = "role() { false; }";
		assertThat(run(Sample.DEFAULT_SCRIPT, stopped, "check").text()).contains("fix this member first");
		assertThat(run(Sample.DEFAULT_SCRIPT, stopped, "recheck").orThrow()).contains("passes its checks");
		assertThat(run(Sample.DEFAULT_SCRIPT, stopped, "wait").failed()).isTrue();
	}

	@Test
	void onlyAnEarlyRestartCanLeaveAnotherOnePending() throws IOException {
		String pending = "role() { echo replica; }; needs_no_restart() { false; }";
		assertThat(run(Sample.DEFAULT_SCRIPT, pending, "restart", "replica", "early").orThrow()).isEqualTo("restart\n");
		assertThat(run(Sample.DEFAULT_SCRIPT, pending, "restart", "replica").failed()).isTrue();
	}

	@Test
	void aHostWithoutPgdgIsRefused() throws IOException {
		Sample ubuntu = Sample.DEFAULT_SCRIPT.with(Map.of("platform", "ubuntu-24"), Map.of());
		String offering = "apt-cache() { echo '%s'; }; find_host; check_packages; refuse_if_any; exit";
		assertThat(run(ubuntu, offering.formatted("patroni | 3.2.2-2 | noble/universe")).text())
			.contains("PGDG's patroni", "nothing was changed");
		assertThat(run(ubuntu, offering.formatted("patroni | 4.1.4-1.pgdg24.04+1 | noble/main")).orThrow()).isEmpty();
	}

	private Output run(Sample sample, String host, String... arguments) throws IOException {
		String text = sample.bundle().file("install.sh").text();
		assertThat(text).containsOnlyOnce("### Start here");
		Path script = Files.writeString(this.folder.resolve("install.sh"),
				text.replace("### Start here", STAND_INS + host));
		return Command.of(arguments).after(List.of("bash", script.toString())).run();
	}

}
