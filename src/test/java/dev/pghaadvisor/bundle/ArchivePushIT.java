package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.addons.Backups;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the archive_command on timeline 11, with a stand-in for pgBackRest that refuses
 * every file.
 */
@Requires(Requirement.HOST_SHELL)
@Exhaustive
@TimeLimited
class ArchivePushIT {

	private static final Bundle BUNDLE = Components.bundle(Reviews.ADVISOR.consult(Map.of(), Map.of()).plan(),
			Map.of());

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource(textBlock = """
			the file with the fork,     00000002000000010000000A,         45, other, true
			its partial copy,           00000002000000010000000A.partial, 45, other, true
			an abandoned timeline,      000000030000000100000001,         45, other, true
			only the padding differs,   0000000A000000010000001F,         45, same,  true
			the last file before a fork, 0000000A000000010000001F,        45, other, false
			an earlier file,            0000000200000000000000FF,         45, other, false
			the current timeline,       0000000B0000000100000020,         45, same,  false
			the repository is down,     00000002000000010000000A,         49, same,  false
			""")
	void skipsOnlyWhatNoRestoreNeeds(String situation, String name, int status, String archived, boolean skipped)
			throws IOException {
		StandIns host = new StandIns(this.folder);
		host.add("archive",
				BUNDLE.file("hosts/pg1" + Backups.WAL)
					.text()
					.replace(Backups.STATE, ".")
					.replaceAll("/usr/lib/\\S+/bin/", ""));
		host.add("pgbackrest",
				"#!/bin/sh\n[ $2 = archive-get ] || exit %d\necho rmgr %s >$4".formatted(status, archived));
		host.add("pg_waldump", "#!/bin/sh\nhead -n 1 $1");
		Path wal = Files.createDirectories(this.folder.resolve("pg_wal/archive_status")).getParent();
		Files.writeString(wal.resolve("00000002.history"), "1\t0/5000000\tfailover\n");
		Files.writeString(wal.resolve("0000000B.history"),
				"1\t0/5000000\tfailover\n\n2\t1/A0012F8\tfailover\n\n10\t1/20000000\tfailover\n");
		Files.writeString(wal.resolve(name), "rmgr same\n");
		assertThat(host.passes("truncate -s 16M pg_wal/%1$s && archive push pg_wal/%1$s".formatted(name))).as(situation)
			.isEqualTo(skipped);
	}

}
