package dev.pghaadvisor.review;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.review.ReviewDocument.ReviewFinding;
import dev.pghaadvisor.review.paste.Upload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Reads each file as its own program does, and names the one cause that was found. */
class FoundCausesTests {

	private static final String UNIT = """
			[Unit]
			Description=Patroni # harmless
			[Service]
			User=postgres
			KillMode=process
			ExecStart=/usr/bin/patroni /etc/patroni/config.yml
			""";

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					NO      | default/etcd | ETCD_NAME=.* | $0   # this host | config-rejected | 1 | systemd reads | ETCD_NAME=e
					NO      | default/etcd | (ETCD_NAME=)(.*) | $1"$2" # this host | config-rejected | 1 | systemd reads | ETCD_NAME=
					NO      | service | User=postgres | $0  # owner | config-rejected | 4 | systemd reads | User=postgres
					NO      | service | config.yml | $0 # ours | config-rejected | 6 | systemd reads | ExecStart=
					YES     | service | KillMode=process | $0 # gently | unit-unsafe | 5 | line of its own | KillMode=process
					YES     | service | KillMode=process | Restart=no | unit-unsafe | 3 | Without KillMode | KillMode=process
					NO      | service | \\z | Environment=PGPASSWORD=Other-77 | replication-login-fails | 7 | inherits PGPASSWORD | ``
					NO      | config.yml | Zq7wXk93 | !Xq7abc | yaml-invalid | 18 | doesn’t start | <setting>
					NO      | config.yml | Zq7wXk93 | *Xq7abc | yaml-invalid | 18 | doesn’t start | <setting>
					UNKNOWN | db2.*config.yml | name: db | name:db | yaml-invalid | 2 | doesn’t start | <setting>
					UNKNOWN | db2.*config.yml | `scope: ` | scope: | yaml-invalid | 1 | doesn’t start | <setting>
					NO      | config.yml | etcd3: | etcd: | etcd-api-mismatch | 6 | v2 API | etcd3:
					NO      | config.yml | :2379 | :2380 | dcs-unreachable | 7 | ports differ | 192.0.2.11:2379
					YES     | config.yml | ttl: 30 | $0~    syncronous_mode: true~    synchronous_mode_strict: true | setting-misplaced | 11 | ignores | synchronous_mode:
					YES     | config.yml | ttl: 30 | $0~    synchronous_mode: true~    postgresql: {parameters: {synchronous_commit: off}} | durability-off | 12 | neither the disk | synchronous_commit
					UNKNOWN | haproxy | db1 .* | $0 inter 3 | config-rejected | 9 | milliseconds | inter 3s
					""")
	void oneMistakeGetsOneFinding(Reply reply, String paths, String from, String to, String check, int line,
			String cause, String corrected) {
		Map<String, String> files = withUnits();
		List<String> usual = Reviews.found(review(files));
		files.replaceAll((path, text) -> path.matches(".*" + paths + ".*")
				? text.replaceAll(from, to.replace('~', '\n')) : text);
		Review review = review(files);
		assertThat(ReviewDocument.of(review).findings()).filteredOn((one) -> !usual.contains(one.check()))
			.isNotEmpty()
			.allSatisfy((finding) -> {
				assertThat(finding).extracting(ReviewFinding::check, ReviewFinding::line).containsExactly(check, line);
				assertThat(finding.consequence()).contains(cause).doesNotContain("Requires=", "this host", "Other-77");
				assertThat(finding.corrected()).contains(corrected);
			});
		assertThat(failover(review).reply()).isEqualTo(reply);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			default/etcd | (?m)^ETCD_.* | export $0 # for a shell
			default/etcd | ETCD_NAME | # this host~ETCD_NAME
			service | \\z | Environment=PGPASSWORD=Zq7wXk93
			service | \\z | Environment=LANG=C # ignored
			config.yml | Zq7wXk93 | !!str $0
			config.yml | Zq7wXk93 | &shared $0~    rewind: {username: other, password: *shared}
			""")
	void whatItsProgramAcceptsKeepsTheYes(String paths, String from, String to) {
		Map<String, String> files = withUnits();
		files.replaceAll((path, text) -> path.contains(paths) ? text.replaceAll(from, to.replace('~', '\n')) : text);
		assertThat(files).isNotEqualTo(withUnits());
		assertThat(failover(review(files)).reply()).isEqualTo(Reply.YES);
	}

	@ParameterizedTest
	@CsvSource({ "patroni/environment, NO", "default/patroni, NO", "backup.env, YES" })
	void onlyPatronisEnvironmentCanOverrideThePassword(String path, Reply reply) {
		Map<String, String> files = Tutorial.PROXY.files();
		List.of("db1", "db2", "db3").forEach((host) -> files.put(host + "/etc/" + path, "PGPASSWORD=Other-77\n"));
		assertThat(failover(review(files)).reply()).isEqualTo(reply);
	}

	@Test
	void anEtcdWithTheOldApiStillWorks() {
		Map<String, String> files = Tutorial.PROXY.with("config.yml", "etcd3:", "etcd:");
		assertThat(failover(Reviews.of(uploads(files), Map.of("etcd", "3.3.25"))).reply()).isEqualTo(Reply.YES);
		files.replaceAll((path, text) -> path.endsWith("/etcd") ? text + "ETCD_ENABLE_V2=true\n" : text);
		assertThat(failover(review(files)).reply()).isEqualTo(Reply.YES);
	}

	@ParameterizedTest
	@ValueSource(strings = { "db%s/", "site/host-%s/", "%s-" })
	void eachHostsCheckAsksItsOwnApi(String prefix) {
		Map<String, String> files = withScripts(prefix, "127.0.0.1", "192.0.2.12", "192.0.2.13");
		assertThat(failover(review(files)).reply()).isEqualTo(Reply.YES);
	}

	@ParameterizedTest
	@ValueSource(strings = { "192.0.2.11", "127.0.0.1" })
	void onlyTheWrongScriptIsBlamed(String asked) {
		Review review = review(withScripts("db%s/", "192.0.2.11", "192.0.2.12", asked));
		assertThat(failover(review).reply()).isEqualTo(Reply.NO);
		assertThat(ReviewDocument.of(review).findings()).filteredOn(ReviewFinding::check, "vip-check-cannot-pass")
			.extracting(ReviewFinding::file)
			.containsExactly("db3/leader.sh");
	}

	@Test
	void listenAddressesIsNamedAsIgnored() {
		Review review = review(Tutorial.VIP_ON_LEADER.with("db1.*config.yml", "0.0.0.0:5432",
				"192.0.2.11:5432\n  parameters: {listen_addresses: \"*\"}"));
		assertThat(ReviewDocument.of(review).findings()).filteredOn(ReviewFinding::check, "vip-unreachable")
			.singleElement()
			.satisfies((finding) -> assertThat(finding.consequence()).startsWith("Patroni ignores listen_addresses")
				.doesNotContain("Keepalived"))
			.satisfies((finding) -> assertThat(finding.corrected()).contains("listen: 0.0.0.0:5432"));
	}

	private static Map<String, String> withUnits() {
		Map<String, String> files = Tutorial.PROXY.files();
		List.of("db1", "db2", "db3").forEach((host) -> files.put(host + "/etc/systemd/patroni.service", UNIT));
		return files;
	}

	/** Only the first member's API listens on all addresses. */
	private static Map<String, String> withScripts(String prefix, String... asked) {
		Map<String, String> files = new TreeMap<>();
		Tutorial.VIP_ON_LEADER.with("keepalived", "/usr/bin/curl[^\"]*", "/etc/keepalived/leader.sh")
			.forEach((path, text) -> {
				int host = path.charAt(2) - '0';
				files.put(prefix.formatted(host) + path.substring(path.lastIndexOf('/') + 1),
						(host == 1) ? text : text.replace("0.0.0.0:8008", "192.0.2.1" + host + ":8008"));
				files.put(prefix.formatted(host) + "leader.sh",
						"#!/bin/sh\nexec curl -fs http://" + asked[host - 1] + ":8008/primary\n");
			});
		return files;
	}

	private static Review review(Map<String, String> files) {
		return Reviews.of(uploads(files), Map.of());
	}

	private static List<Upload> uploads(Map<String, String> files) {
		return files.entrySet().stream().map((file) -> new Upload(file.getKey(), file.getValue())).toList();
	}

	private static QuestionVerdict failover(Review review) {
		return review.clusters().getFirst().answers().getFirst();
	}

}
