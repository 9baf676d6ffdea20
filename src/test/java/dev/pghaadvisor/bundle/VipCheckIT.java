package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs Keepalived's check with stand-ins for curl and sleep. */
@Requires(Requirement.HOST_SHELL)
@Exhaustive
@TimeLimited
class VipCheckIT {

	/** The files own and peer have an HAProxy's answers before and after a wait. */
	private static final String CURL = """
			#!/bin/sh
			[ ! -e refusing ] || exit 7
			if [ -e slept ]; then answer=2; else answer=1; fi
			echo >>calls
			case $* in
			*/alive*) printf '200 '; cut -d' ' -f$answer own ;;
			*127.0.0.1*/writable) cut -d' ' -f$answer own ;;
			*/writable) cut -d' ' -f$answer peer ;;
			esac
			case $* in */liveness) echo "$*" | grep -qsf silent && exit 28 ;; esac
			exit 0
			""";

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource(textBlock = """
			a broken link,            no no,   yes yes,       false
			an ordinary day,          yes yes, yes yes,       true
			no leader,                no no,   no no,         true
			the leader has just died, no no,   yes no,        true
			a new leader,             no yes,  yes yes,       true
			peers with earlier files, no no,   <html> <html>, true
			not reloaded yet,         <html>,  yes yes,       true
			silent peers,             no no,   '',            true
			""")
	void onlyAStrandedHaproxyGivesUpTheVip(String situation, String own, String peer, boolean keeps)
			throws IOException {
		Files.writeString(this.folder.resolve("own"), own);
		Files.writeString(this.folder.resolve("peer"), peer);
		assertThat(install("full-3", "debian-13").passes("check.sh alive")).as(situation).isEqualTo(keeps);
		assertThat(install("full-5", "debian-13").passes("rm -f slept; check.sh")).as(situation).isEqualTo(keeps);
	}

	@ParameterizedTest
	@CsvSource({ "simple-3, leads, true", "simple-3, answers, true", "simple-3, '', false", "simple-3, lead, false",
			"simple-3, leads pool, false", "simple-3, alive, false", "full-3, together, true", "full-3, '', false",
			"full-3, leads, false", "full-5, '', true", "full-5, alvie, false" })
	void onlyTheCallsOfReleasedFilesPassAndEachCanFail(String size, String arguments, boolean known)
			throws IOException {
		StandIns host = install(size, "debian-13");
		assertThat(host.passes("check.sh " + arguments)).isEqualTo(known);
		assertThat(host.passes("touch refusing; check.sh " + arguments)).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "debian-12, 2", "ubuntu-24, 2", "debian-13, 1" })
	void overlappingChecksWaitLongerForPatroni(String platform, String seconds) throws IOException {
		assertThat(install("simple-3", platform).passes("touch refusing; check.sh leads")).isFalse();
		assertThat(this.folder.resolve("slept")).hasContent(seconds);
	}

	@ParameterizedTest
	@CsvSource({ "none, true, 1", "192.0.2.12, true, 2", "192.0.2.13, true, 1", "192.0.2, false, 4" })
	void aHealthyHostStartsCurlOnceAndAnIsolatedOneAsksEachMemberTwice(String silent, boolean keeps, int calls)
			throws IOException {
		Files.writeString(this.folder.resolve("own"), "yes");
		Files.writeString(this.folder.resolve("silent"), silent);
		assertThat(install("full-3", "debian-13").passes("check.sh alive")).isEqualTo(keeps);
		assertThat(Files.readAllLines(this.folder.resolve("calls"))).hasSize(calls);
	}

	private StandIns install(String size, String platform) throws IOException {
		Map<String, Object> layout = Map.of("design", size.split("-")[0], "size", size);
		Bundle bundle = Components.bundle(Reviews.ADVISOR.consult(Map.of("platform", platform), layout).plan(),
				Map.of());
		String check = bundle.file("hosts/" + (size.equals("full-5") ? "lb1" : "pg1") + "/etc/keepalived/check.sh")
			.text();
		StandIns host = new StandIns(this.folder);
		host.add("check.sh", check.replace("/usr/bin/", ""));
		host.add("curl", CURL);
		host.add("sleep", "#!/bin/sh\necho $1 >slept");
		return host;
	}

}
