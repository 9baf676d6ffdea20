package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the script zip's daily backup on a Sunday, with stand-ins for its programs. */
@Requires(Requirement.HOST_SHELL)
class DailyBackupTests {

	private static final String PGBACKREST = """
			#!/bin/sh
			label=$(cat newest)
			case $* in
			*--type=%s*) exit 106 ;;
			*backup) echo "$2" >taken; echo %s >newest ;;
			*expire) echo "$(cat taken) expire" >taken ;;
			*--set=damaged) echo '    error list: base/5/16390' ;;
			*--set=uneven) echo '    error list: base/5/16391' ;;
			*backup.manifest) echo 'pg_data/base/5/16390={"checksum-page":false,"checksum-page-error":[3]}'
				echo 'pg_data/base/5/16391={"checksum-page":false}' ;;
			*--output=json) echo '[{"error":false,"stop":5},{"stop":%d},{"stop":7}]'; [ $label = clean ] || echo '"error":true' ;;
			*info) echo "    full backup: clean"; echo "    diff backup: $label" ;;
			esac
			""";

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource(textBlock = """
			clean,   clean,   none, 1000,  --type=full expire,
			clean,   damaged, none, 1000,  --type=full,        damaged pages in base/5/16390
			damaged, damaged, none, 1000,  --type=full,        damaged pages in base/5/16390
			clean,   uneven,  none, 1000,  --type=full,        check base/5/16391.*half a page
			damaged, clean,   none, 1000,  --type=full expire,
			clean,   clean,   full, 90000, --type=diff expire, dated in the future
			""")
	void reportsItsProblemsAndKeepsTheLastCleanBackup(String before, String after, String refused, long latestEnd,
			String taken, String problem) throws IOException {
		StandIns host = backupHost();
		host.add("pgbackrest", PGBACKREST.formatted(refused, after, latestEnd));
		host.add("date", "#!/bin/sh\ncase $1 in +%u) echo 7 ;; *) echo 1000 ;; esac");
		Files.writeString(this.folder.resolve("newest"), before);
		assertThat(host.passes("daily 2>said")).isEqualTo(problem == null);
		assertThat(this.folder.resolve("taken")).hasContent(taken);
		assertThat(this.folder.resolve("said")).content().matches((problem != null) ? ".*" + problem + ".*\n" : "");
	}

	/**
	 * The last backup starts at segment 1/FE, and timeline 2 forks inside segment 2/00.
	 */
	@ParameterizedTest
	@CsvSource(textBlock = """
			nothing,
			000000010000000200000000,
			0000000100000001000000FD,
			0000000100000001000000FF, 0000000100000001000000FF
			000000020000000200000000, 000000020000000200000000
			history,                  00000002.history
			""")
	void reportsAGapSinceTheLastBackupAndClosesIt(String removed, String gap) throws IOException {
		StandIns host = backupHost();
		host.add("pgbackrest",
				"""
						#!/bin/sh
						case $* in
						*backup) touch taken ;;
						*--output=json) echo '[{"archive":{"start":"0000000100000001000000FE"},"error":false,"timestamp":{"start":900,"stop":901}}]' ;;
						*info) echo '    full backup: new' ;;
						*--recurse*) printf '%%s\\n' 00000002.history a/0000000100000001000000FD-1.zst a/0000000100000001000000FE-1.zst \\
							a/0000000100000001000000FF-1.zst a/000000010000000200000000-1.zst b/000000020000000200000000-1.zst \\
							b/000000020000000200000001-1.zst | grep -v %s ;;
						*repo-ls*) echo 17-1 ;;
						*repo-get*) printf '1\\t2/A0\\tno recovery target specified\\n' ;;
						esac
						"""
					.formatted(removed));
		host.add("date", "#!/bin/sh\necho 1000");
		assertThat(host.passes("daily check-archive")).isEqualTo(gap == null);
		assertThat(this.folder.resolve("taken")).doesNotExist();
		assertThat(host.passes("daily 2>said")).isEqualTo(gap == null);
		assertThat(this.folder.resolve("taken")).exists();
		assertThat(this.folder.resolve("said")).content().matches((gap != null) ? "(?s).*gap at " + gap + ".*" : "");
		assertThat(host.passes("daily close-gap")).isTrue();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			                                                               | 1 | true  |
			WARNING:  checksum verification failed in file "./base/5/7", b | 1 | false | base/5/7
			ERROR:  could not read file                                    | 1 | false | earlier
			                                                               | 2 | false | earlier
			""")
	void aMemberRecordsOnlyACompleteCheckAndFailsWhileItIsDamaged(String said, int status, boolean passes,
			String recorded) throws IOException {
		StandIns host = member();
		host.add("pg_isready", "#!/bin/sh");
		host.add("psql", "#!/bin/sh\ncase $* in *BASE_BACKUP*) echo '%s' >&2; exit %d ;; *) cat */pg_ha_damaged ;; esac"
			.formatted(Objects.toString(said, ""), status));
		host.add("date", "#!/bin/sh\necho 7");
		Path record = Files.createDirectory(this.folder.resolve("pg_stat_tmp")).resolve("pg_ha_damaged");
		Files.writeString(record, "earlier");
		assertThat(host.passes("daily")).isEqualTo(passes);
		assertThat(record).hasContent(Objects.toString(recorded, ""));
	}

	@ParameterizedTest
	@CsvSource(
			textBlock = """
					oldest retained backup 20270101-020000F contains invalid page checksum(s), true,  the damaged 20270101-020000F
					unable to remove path,                                                     false, unable to remove path
					""")
	void expiryOnlyWaitsForADamagedBackupWithoutFailing(String error, boolean passes, String said) throws IOException {
		StandIns host = backupHost();
		host.add("pgbackrest", PGBACKREST.formatted("none", "clean", 1000)
			.replace("*expire)", "*expire) echo 'ERROR: [026]: %s' >&2; exit 104;".formatted(error)));
		Files.writeString(this.folder.resolve("newest"), "clean");
		assertThat(host.passes("daily 2>said")).isEqualTo(passes);
		assertThat(this.folder.resolve("said")).content().contains(said);
		assertThat(script("backup1")).doesNotContain("checksum-page-error ", "--no-checksum-page-error");
	}

	/** PostgreSQL refuses the first connections, or drops the first check. */
	@ParameterizedTest
	@CsvSource({ "3, 0, true", "0, 1, true", "999, 0, false" })
	void aCheckThatCannotRunYetIsNoFailure(int refusals, int interruptions, boolean checked) throws IOException {
		StandIns host = member();
		host.add("sleep", "#!/bin/sh\necho >>waited");
		host.add("pg_isready", "#!/bin/sh\n[ $(wc -l <waited) -ge %d ]".formatted(refusals));
		host.add("psql", """
				#!/bin/sh
				pg_isready || exit 2
				case $* in *BASE_BACKUP*) echo >>tries; [ $(wc -l <tries) -gt %d ] || exit 2 ;; esac
				""".formatted(interruptions));
		Files.createFile(this.folder.resolve("waited"));
		Path record = Files.createDirectory(this.folder.resolve("pg_stat_tmp")).resolve("pg_ha_damaged");
		assertThat(host.passes("daily")).isTrue();
		assertThat(Files.exists(record)).isEqualTo(checked);
	}

	private StandIns backupHost() throws IOException {
		return running(script("backup1"));
	}

	private StandIns member() throws IOException {
		return running(
				script("pg1").replaceFirst("(?m)^data=.*", "data=.").replaceAll("/usr/\\S*/(psql|pg_isready)", "$1"));
	}

	private StandIns running(String script) throws IOException {
		StandIns host = new StandIns(this.folder);
		host.add("daily", script);
		return host;
	}

	private static String script(String host) {
		return Sample.DEFAULT_SCRIPT.bundle().file("hosts/" + host + "/usr/local/sbin/pg-ha-daily-backup").text();
	}

}
