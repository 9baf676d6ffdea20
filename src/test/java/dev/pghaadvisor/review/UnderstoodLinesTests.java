package dev.pghaadvisor.review;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Yes needs every line on the path to be understood, and a member that can be elected.
 */
class UnderstoodLinesTests {

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					NO | no mask | PROXY | config.yml | \\z | `  - host all all 10.4.9.4 md5~`
					UNKNOWN | no mask | PROXY | db2.*yml | \\z | `  - host all all 10.4.9.4 md5~`
					UNKNOWN | shared_buffers: 4G | PROXY | config.yml | \\z | `  parameters:~    shared_buffers: 4G~`
					YES | resume | PROXY | config.yml | \\z | `  parameters:~    wal_keep_segments: 8~    app.mode: x~`
					UNKNOWN | ttl: 30s | PROXY | config.yml | ttl: 30 | ttl: 30s
					UNKNOWN | etdc3 | PROXY | db2.*yml | etcd3 | etdc3
					UNKNOWN | line=8, text=. | PROXY | db2.*yml | bootstrap: | .~bootstrap:
					NO | line=8, text=. | PROXY | config.yml | bootstrap: | .~bootstrap:
					NO | listen URL | PROXY | etcd | (LISTEN_PEER_URLS=http://)[^:]* | $1db.example.net
					NO | five heartbeats | PROXY | etcd | \\z | ETCD_HEARTBEAT_INTERVAL=1000~ETCD_ELECTION_TIMEOUT=2000~
					YES | usable watchdog device | PROXY | config.yml | \\z | watchdog: {mode: required}~
					YES | pre_promote script | PROXY | config.yml | \\z | `  pre_promote: /bin/false~`
					YES | other login options | PROXY | config.yml | username: replicator | username: replicator~      channel_binding: require
					YES | resume | PROXY | etcd | \\z | ETCD_UNSUPPORTED_ARCH=arm64~
					NO | shutdown-session | PROXY | haproxy | 8008 | 8008 on-marked-down shutdown-session
					NO | weight 0 | PROXY | haproxy | (db[23] .*) | $1 weight 0
					NO | timeout server 30 | PROXY | haproxy | \\z | `  timeout server 30~`
					UNKNOWN | tcp-request connection reject | PROXY | haproxy | \\z | `  tcp-request connection reject~`
					YES | resume | PROXY | haproxy | mode http | mode http~  compression algo gzip
					NO | own server | PROXY | config.yml | listen: 0.0.0.0:5432(\\s+connect_address: (.*)) | listen: $2$1
					NO | No local rule | PROXY | config.yml | \\z | `  use_unix_socket: true~`
					YES | resume | PROXY | config.yml | \\z | `  - local all postgres peer~  use_unix_socket: true~`
					UNKNOWN | logins differ | PROXY | config.yml | (?s)name: (db.).*authentication: | $0~    superuser: {username: postgres, password: Blue-77$1}
					NO | no WAL | PROXY | db[23].*yml | \\z | tags: {nostream: true}~
					YES | resume | PROXY | db3.*yml | \\z | tags: {nostream: true}~
					NO | excludes | VIP_ON_LEADER | db[23].*yml | \\z | tags: {failover_priority: 0}~
					NO | synchronous replica | PROXY | config.yml | ttl: 30 | ttl: 30~    synchronous_mode: true~tags: {nosync: true}
					YES | resume | PROXY | config.yml | \\z | tags: {nosync: true}~
					NO | different virtual | VIP_ON_LEADER | db1.*keepalived | 2.100 | 2.101
					NO | different virtual | VIP_MANAGER | db1.*manager | 2.100 | 2.101
					NO | Only replicas pass | VIP_ON_LEADER | db3.*keepalived | primary | replica
					NO | Nothing listens | VIP_MANAGER | config.yml | 0.0.0.0:5432(\\s+connect_address: (.*)) | 127.0.0.1,$2$1
					YES | resume | PROXIES_AND_POOLERS | pgbouncer | port=5432 | password=Blue-77 port=5432
					NO | ports differ | PROXIES_AND_POOLERS | pgbouncer | port=5432 | password=Blue-77 port=5433
					NO | logins differ | PROXY | db1.*yml | Zq7wXk93 | Blue-77
					""")
	@Exhaustive
	@TimeLimited
	void answersForTheFilesAndNeverTheOppositeForCollectedOnes(Reply reply, String reason, Tutorial cluster,
			String paths, String from, String to) throws IOException {
		Map<String, String> files = cluster.with(paths, from, to.replace('~', '\n'));
		QuestionVerdict answer = Reviews.failover(files);
		assertThat(answer.toString()).contains(reason);
		assertThat(answer.reply()).isEqualTo(reply);
		// Hidden passwords alone would leave every answer open.
		files
			.replaceAll((path, text) -> from.equals("Zq7wXk93") ? text : text.replaceAll(".*password: Zq7wXk93\n", ""));
		assertThat(Reviews.failover(Reviews.collected(files, this.folder)).reply())
			.isEqualTo(to.contains("Blue-77") ? Reply.UNKNOWN : reply);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '^', quoteCharacter = '`', textBlock = """
			true ^ set -euo pipefail~curl -sf @ >/dev/null 2>&1
			true ^ URL="@"~curl --fail --max-time 2 "${URL}" || exit 1~exit 0
			true ^ if curl -fs @; then~  exit 0~else~  echo "no leader" >&2~  exit 1~fi
			true ^ code=$(curl -s -o /dev/null -w '%{http_code}' @)~if [ "$code" -ne 200 ]; then exit 1; fi
			true ^ [[ "$(curl -s -o /dev/null -w "%{http_code}" @)" == "200" ]] && exit 0 || exit 1
			true ^ curl -sf @~if [ $? -eq 0 ]~then~exit 0~fi~exit 1
			true ^ curl -s http://localhost:8008/patroni | grep -q '"role": "primary"'
			true ^ wget -q -O /dev/null @~exit $?
			false ^ if curl -fs @; then exit 1; else exit 0; fi
			false ^ ! curl -fs @
			false ^ curl -fs @~exit 1
			false ^ curl -fs @~echo done
			false ^ curl -fs @ | head -1
			false ^ curl -fs --max-tim 2 @
			false ^ [ "$(curl -s -w '%{http_code}' @)" = 200 ]
			false ^ [ "$(curl -s -o /dev/null -w '%{http_code}' @)" = 503 ]
			false ^ PORT=8009~curl -fs http://localhost:$PORT/primary
			false ^ login Blue-77~curl -fs @
			false ^ [ "$(psql -U postgres -Atc "select pg_is_in_recovery()")" = "t" ]
			""")
	void aScriptGetsYesOrIsQuoted(boolean sound, String script) {
		Map<String, String> files = Tutorial.VIP_ON_LEADER.with("keepalived", "/usr/bin/curl[^\"]*", "/etc/check.sh");
		files.put("check.sh",
				"#!/bin/bash\n" + script.replace("@", "http://127.0.0.1:8008/primary").replace('~', '\n'));
		QuestionVerdict answer = Reviews.failover(files);
		assertThat(answer.isGood()).as(answer.toString()).isEqualTo(sound);
		assertThat(answer.lines().stream().anyMatch((line) -> line.file().equals("check.sh"))).isNotEqualTo(sound);
		assertThat(answer.toString()).doesNotContain("Blue-77", "typos");
		assertThat(Reviews.read(files).verdicts()).noneMatch((one) -> one.missing().contains(Need.SCRIPT));
	}

	@ParameterizedTest
	@EnumSource(names = { "SHOP", "WIKI", "BRANCH_OFFICE", "MARKETPLACE", "OFFICE", "MONITORING" })
	@Exhaustive
	@TimeLimited
	void ourOwnFilesKeepTheirYesWhenCollected(Persona persona) throws IOException {
		QuestionVerdict answer = Reviews.failover(Reviews.collected(BrokenLinkTests.bundle(persona), this.folder));
		assertThat(answer.reply()).as(answer.toString()).isEqualTo(Reply.YES);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			PROXY | config.yml | 127.0.0.1/32 | 127.0.0.1
			PROXY | config.yml | data_dir: .* | $0~  parameters:~    shared_buffers: 4G
			PROXY | etcd | ETCD_NAME | ETCD_ELECTION_TIMEOUT=200~ETCD_NAME
			PROXY | haproxy | 8008 | 8008 weight 0
			PROXY | db[23].*yml | \\z | tags:~  nostream: true~
			PROXY | db1.*yml | scope: orders | scope: order
			VIP_ON_LEADER | db1.*keepalived | 2.100 | 2.101
			VIP_ON_LEADER | db1.*keepalived | id 51 | id 52
			VIP_MANAGER | db1.*manager | 2.100 | 2.101
			""")
	void theFirstFindingNamesOnlyBrokenFilesAndItsCorrectionWorks(Tutorial cluster, String paths, String from,
			String to) {
		Map<String, String> files = cluster.with(paths, from, to.replace('~', '\n'));
		assertThat(Reviews.failover(files).isGood()).isFalse();
		for (Verdict.Place place : Reviews.read(files).verdicts().get(0).places()) {
			assertThat(place.file()).containsPattern(paths);
			files.computeIfPresent(place.file(), (path, text) -> text.replace(place.text(), place.corrected()));
		}
		assertThat(Reviews.failover(files).reply()).isEqualTo(Reply.YES);
	}

	@Test
	void aScriptThatIsNotUnderstoodGetsATest() {
		Map<String, String> files = Tutorial.VIP_ON_LEADER.with("keepalived", "/usr/bin/curl[^\"]*", "/etc/check.sh");
		files.put("check.sh", "#!/bin/sh\ncurl -fs http://127.0.0.1:8008/primary | head -1\n");
		assertThat(Reviews.failover(files).toString()).contains("must exit with 0 only where");
	}

	@Test
	void aSoundMemberIsNotBlamedForAnothersFile() {
		Map<String, String> files = Tutorial.PROXY.files();
		List.of("db1", "db2", "db3")
			.forEach((host) -> files.put(host + "/etc/postgresql/postgresql.conf",
					"work_mem = 4MB\nwal_level = replica\nshared_buffers = " + (host.equals("db2") ? "4G" : "4GB")
							+ "\n"));
		assertThat(Reviews.read(files).first().wiring().links()).filteredOn(Link::isFaulty)
			.extracting(Link::to)
			.containsOnly("db2");
	}

	@Test
	void aVeryLongCommandIsNotUnderstood() {
		assertThat(Reviews.failover(Tutorial.VIP_ON_LEADER.with("keepalived", "-f ", "-f ".repeat(600))).reply())
			.isEqualTo(Reply.UNKNOWN);
	}

	@Test
	void aSinglePoolerThatNamesAMemberLeavesTheAnswerOpen() {
		Map<String, String> files = Tutorial.PROXY.with("haproxy", "5432", "6432");
		files.put("pgbouncer.ini", "[databases]\n* = host=192.0.2.11\n[pgbouncer]\nlisten_addr = *\n");
		assertThat(Reviews.failover(files).toString()).contains("UNKNOWN", "* = host=192.0.2.11");
	}

	@Test
	void rulesThatNeedTlsGetOneFindingThatTurnsItOn() {
		List<Verdict> verdicts = Reviews.read(Tutorial.PROXY.with("db[23].*yml", "- host ", "- hostssl ")).verdicts();
		assertThat(verdicts.get(0).corrections().keySet()).singleElement().asString().contains("ssl: \"on\"");
		assertThat(verdicts).flatMap(Verdict::places).noneMatch((place) -> place.corrected().contains("- host "));
	}

	@Test
	void findsAScriptThatReadsTheRoleFromTheHealthDocument() {
		assertThat(Reviews.found(Reviews.of("""
				#!/bin/sh
				body=$(curl -s http://192.0.2.11:8008/health)
				echo "$body" | jq -e '.state == "running" and .role == "primary"'
				"""))).contains("vip-check-reads-json");
	}

	@ParameterizedTest
	@CsvSource({ "criticality, business", "criticality, internal", "failover-errors, not-tolerated",
			"platform, debian-12", "hosts, two-and-witness" })
	void aGeneratedCheckIsOnlyUnderstoodWithItsOwnArgument(String question, String answer) {
		Map<String, String> files = generated(Map.of(question, answer));
		assertThat(Reviews.failover(files).reply()).isEqualTo(Reply.YES);
		files.replaceAll((path, text) -> text.replaceAll("check[.]sh[a-z ]*\"", "check.sh typo\""));
		assertThat(Reviews.failover(files).reply()).isNotEqualTo(Reply.YES);
	}

	private static Map<String, String> generated(Map<String, String> answers) {
		Map<String, String> files = new TreeMap<>();
		Components.forHosts(Reviews.ADVISOR.consult(answers, Map.of()).plan())
			.stream()
			.filter((file) -> file.path().matches(".*/(config.yml|haproxy.cfg|default/etcd|keepalived/.*)"))
			.forEach((file) -> files.put(file.path(), file.text()));
		return files;
	}

	@Test
	void aCheckThatAsksTheOtherMembersOnAWrongPortIsQuoted() {
		Map<String, String> files = generated(Map.of());
		assertThat(Reviews.failover(files).reply()).isEqualTo(Reply.YES);
		files.replaceAll((path, text) -> text.replace(":8008/liveness", ":8009/liveness"));
		QuestionVerdict answer = Reviews.failover(files);
		assertThat(answer.reply()).isEqualTo(Reply.UNKNOWN);
		assertThat(answer.lines()).anyMatch((line) -> line.file().endsWith("check.sh"));
	}

}
