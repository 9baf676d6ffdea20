package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.addons.Backups;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a new leader's archive_command, with a folder for the repository. Timeline 2
 * forked in file 3, and the leader's timeline 3 in file 5. Only file 1 was archived.
 */
@Requires(Requirement.HOST_SHELL)
class ArchiveRepairIT {

	private static final Bundle BUNDLE = Components.bundle(Reviews.ADVISOR.consult(Map.of(), Map.of()).plan(),
			Map.of());

	private static final String HISTORY = "00000003.history";

	private static final String PGBACKREST = """
			#!/bin/sh
			[ ! -e offline ] || exit 49
			for last; do :; done
			name=${last##*/}
			folder=archive/main/17-10/$(printf %.16s $name)
			case $* in
			*repo-ls*) exec ls $last ;;
			*archive-get*) exec cp $folder/$name-* $last ;;
			*archive-push*.history) cp $last archive/main/17-10 ;;
			*archive-push*.clash) cp $last $folder ;;
			*archive-push*)
				stored=$folder/$name-$(sha1sum <$last | cut -c1-40).zst
				[ ! -e $stored ] || exit 0
				! ls $folder/$name-* || exit 45
				mkdir -p $folder && cp $last $stored ;;
			*) exit 0 ;;
			esac
			echo $name >>sent
			""";

	@TempDir
	private Path folder;

	private StandIns host;

	@BeforeEach
	void promote() throws IOException {
		this.host = new StandIns(this.folder);
		this.host.add("wrapper",
				BUNDLE.file("hosts/pg1" + Backups.WAL)
					.text()
					.replace(Backups.STATE, ".")
					.replaceAll("/usr/lib/\\S+/bin/", "")
					.replace("timeout -s KILL 1 ", "")
					.replaceAll("(?m)^limit=.*", "limit=12"));
		this.host.add("pgbackrest", PGBACKREST);
		this.host.add("pg_waldump", "#!/bin/sh\nhead -n 1 $1");
		this.host.add("psql", "#!/bin/sh\ntouch switched");
		run("mkdir -p pg_wal/archive_status archive/main/16-9 archive/main/17-10 && echo ready >postmaster.pid");
		Files.writeString(this.folder.resolve("pg_wal/00000002.history"), "1\t0/300100\tfailover\n");
		Files.writeString(this.folder.resolve("pg_wal/" + HISTORY), "1\t0/300100\tfailover\n\n2\t0/500000\tfailover\n");
		for (String name : List.of(wal(1, 1), wal(1, 2), wal(1, 3), wal(2, 3), wal(2, 4), wal(2, 5), wal(3, 5))) {
			run("echo rmgr own >pg_wal/%1$s && truncate -s 1M pg_wal/%1$s".formatted(name));
		}
		run("pgbackrest archive-push pg_wal/" + wal(1, 1) + " && : >sent");
	}

	@Test
	void sendsOnlyTheCompleteFilesThatAreMissing() throws IOException {
		assertThat(archives(HISTORY)).isTrue();
		assertThat(sent()).containsExactly(HISTORY, "00000002.history", wal(1, 2), wal(2, 3), wal(2, 4));
		assertThat(this.folder.resolve("pg_wal/archive_status")).isEmptyDirectory();
		assertThat(this.folder.resolve("gap")).doesNotExist();
	}

	@Test
	void aHistoryFileOnlyWaitsWhileNothingElseDoes() throws IOException {
		run("touch offline");
		assertThat(archives(HISTORY)).isFalse();
		assertThat(archives(wal(3, 5))).isFalse();
		assertThat(archives(HISTORY)).isTrue();
		run("rm offline");
		assertThat(archives(wal(3, 5))).isTrue();
		assertThat(sent()).contains(HISTORY, wal(1, 2));
	}

	@Test
	void aBackupsHistoryFileDoesNotHoldAFullQueue() {
		String name = wal(3, 5) + ".00000028.backup";
		run("touch offline");
		assertThat(archives(name)).isFalse();
		run("touch $(seq -f pg_wal/archive_status/%g.ready 12)");
		assertThat(archives(name)).isTrue();
	}

	@Test
	void oldFilesGiveWayToNewOnesAndToAShutdown() throws IOException {
		run("touch $(seq -f pg_wal/archive_status/%g.ready 5)");
		assertThat(archives(HISTORY)).isTrue();
		run("rm pg_wal/archive_status/* && echo stopping >postmaster.pid");
		assertThat(archives(wal(3, 5))).isTrue();
		assertThat(sent()).containsExactly(HISTORY, "00000002.history", wal(3, 5));
	}

	@Test
	void anotherLeadersFilesAreMarkedAndKept() throws IOException {
		for (String name : List.of(wal(2, 4), wal(3, 5))) {
			run("echo rmgr other >%1$s && pgbackrest archive-push %1$s".formatted(name));
		}
		assertThat(List.of(HISTORY, wal(3, 5))).allMatch(this::archives);
		assertThat(sent()).contains(wal(2, 4) + ".clash", wal(3, 5) + ".clash");
		run("test -e gap -a -e switched && grep other archive/main/*/*/" + wal(3, 5) + "-*");
	}

	@Test
	void otherPaddingIsNoClash() {
		run("echo rmgr own >%1$s && pgbackrest archive-push %1$s".formatted(wal(2, 4)));
		assertThat(archives(HISTORY)).isTrue();
		assertThat(this.folder.resolve("gap")).doesNotExist();
	}

	/** Patroni passes an absolute path, and a crash leaves postmaster.pid unchanged. */
	@Test
	void aCrashedLeaderKeepsAnUnknownTimelineToItself() {
		run("sed -i '2i case $* in *--archive-async*) touch whole-queue ;; esac' pgbackrest");
		assertThat(List.of(HISTORY, wal(3, 5), wal(2, 4)))
			.map((name) -> this.host.passes("wrapper push $PWD/pg_wal/" + name))
			.containsExactly(false, false, true);
		assertThat(this.folder.resolve("whole-queue")).doesNotExist();
	}

	@Test
	void aCrashedLeaderMarksNoFileOfItsSuccessor() throws IOException {
		run("touch inherited.00000003 && echo rmgr other >%1$s && pgbackrest archive-push %1$s".formatted(wal(3, 5)));
		run("! wrapper push $PWD/pg_wal/" + wal(3, 5));
		assertThat(sent()).containsExactly(wal(3, 5));
	}

	@Test
	void aDroppedFileIsRecorded() throws IOException {
		this.host.add("pgbackrest", "#!/bin/sh\necho WARN: dropped WAL file");
		assertThat(archives(wal(3, 5))).isTrue();
		assertThat(this.folder.resolve("gap")).exists();
	}

	private static String wal(int timeline, int number) {
		return "%08X%016X".formatted(timeline, number);
	}

	private boolean archives(String name) {
		String ready = "pg_wal/archive_status/" + name + ".ready";
		return this.host.passes("touch %1$s && wrapper push pg_wal/%2$s && rm %1$s".formatted(ready, name));
	}

	private List<String> sent() throws IOException {
		return Files.readAllLines(this.folder.resolve("sent"));
	}

	private void run(String commands) {
		assertThat(this.host.passes(commands)).as(commands).isTrue();
	}

}
