package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.addons.Backups;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the default cluster's restore_command, with stand-ins for pgBackRest and the other
 * members.
 */
@Requires(Requirement.HOST_SHELL)
@Exhaustive
@TimeLimited
class ArchiveLookupIT {

	private static final Bundle BUNDLE = Components.bundle(Reviews.ADVISOR.consult(Map.of(), Map.of()).plan(),
			Map.of());

	@TempDir
	private Path folder;

	@BeforeEach
	void install() throws IOException {
		for (String path : List.of(Backups.WAL, Backups.MAY_FETCH)) {
			program(Path.of(path).getFileName().toString(),
					BUNDLE.file("hosts/pg1" + path)
						.text()
						.replace(Backups.STATE, ".")
						.replace("/usr/local/sbin/", "./"));
		}
		program("pgbackrest", "#!/bin/sh\ncase $3 in *FF) exit 1 ;; esac\n[ $2 != archive-get ] || truncate -s 16M $4");
		Files.createDirectory(this.folder.resolve("pg_wal"));
		// The other replica has replayed segment 1/05 of timeline 10, and one byte more.
		program("curl", """
				#!/bin/sh
				printf '{"xlog": {"replayed_location": 4395630593, "paused": false}, "timeline": 10, "tags": {}}'
				""");
		Files.writeString(this.folder.resolve("postmaster.pid"), "7\nready   \n");
	}

	@Test
	void aRunningReplicaStaysBehindTheOtherOne() {
		assertThat(List.of("0000000A0000000100000005", "0000000A0000000100000006", "000000090000000100000004",
				"0000000B.history"))
			.map(this::fetches)
			.containsExactly(true, false, false, true);
	}

	@Test
	void aStartingReplicaReadsToTheArchivesEnd() throws IOException {
		Files.writeString(this.folder.resolve("postmaster.pid"), "7\nstarting\n");
		assertThat(fetches("0000000A00000001000000FD")).isTrue();
		Files.writeString(this.folder.resolve("postmaster.pid"), "7\nready   \n");
		assertThat(List.of("0000000A00000001000000FE", "0000000A00000001000000FF", "0000000A0000000200000000"))
			.map(this::fetches)
			.containsExactly(true, false, false);
	}

	@Test
	void aReplicaThatWaitsForAMinuteReadsOn() throws IOException {
		String wanted = "0000000A0000000100000010";
		assertThat(List.of(wanted, wanted)).noneMatch(this::fetches);
		Files.setLastModifiedTime(this.folder.resolve("asked/" + wanted),
				FileTime.from(Instant.now().minusSeconds(61)));
		assertThat(List.of(wanted, "0000000A0000000100000011")).allMatch(this::fetches);
	}

	@ParameterizedTest
	@ValueSource(strings = { "1/50000718", "1/50000000", "1/50FFFFF8" })
	void aReplicaTakesTheFileWithAForkOnlyFromTheNextTimeline(String fork) throws IOException {
		Files.writeString(this.folder.resolve("postmaster.pid"), "7\nstarting\n");
		Files.writeString(this.folder.resolve("pg_wal/0000000B.history"),
				"9\t1/200000A0\tno recovery target specified\n\n10\t" + fork + "\tno recovery target specified\n");

		assertThat(List.of("00000009000000010000001F", "0000000A0000000100000020", "0000000A000000010000004F",
				"0000000B0000000100000050", "0000000A.history"))
			.allMatch(this::fetches);
		assertThat(List.of("000000090000000100000020", "0000000A0000000100000050")).noneMatch(this::fetches);
		assertThat(this.folder.resolve("file")).doesNotExist();
	}

	@Test
	void aReplicaWithoutTheHistoryFileAsksPatroniForTheFork() throws IOException {
		Files.writeString(this.folder.resolve("postmaster.pid"), "7\nstarting\n");
		program("curl", "#!/bin/sh\necho '[[1, 83886240, \"no target\"], [10, 5637146392, \"no target\"]]'");
		assertThat(List.of("000000010000000000000005", "0000000A000000010000004F", "0000000A0000000100000050",
				"0000000B0000000100000050"))
			.map(this::fetches)
			.containsExactly(false, true, false, true);
	}

	@ParameterizedTest
	@CsvSource({ "0, found, 0, 1", "1, missing, 1, 1", "103, CryptoError, 255, 2", "103, unable to connect, 255, 4" })
	void onlyAMissingFileEndsARestore(int status, String said, int expected, int tries) throws IOException {
		program("pgbackrest", "#!/bin/sh\necho ERROR: %s | tee -a tries\nexit %d".formatted(said, status));
		program("sleep", "#!/bin/sh");
		program("date", "#!/bin/sh\necho 0");
		String need = "sed -i s/left=900/left=15/ pg-ha-pgbackrest; pg-ha-pgbackrest need a b; test $? = ";
		assertThat(new StandIns(this.folder).passes(need + expected)).isTrue();
		assertThat(Files.readAllLines(this.folder.resolve("tries"))).hasSize(tries);
	}

	private boolean fetches(String name) {
		return new StandIns(this.folder).passes("pg-ha-pgbackrest get " + name + " file");
	}

	private void program(String name, String text) throws IOException {
		new StandIns(this.folder).add(name, text);
	}

}
