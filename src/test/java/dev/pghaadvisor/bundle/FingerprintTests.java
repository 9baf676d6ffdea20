package dev.pghaadvisor.bundle;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Fingerprint}. */
class FingerprintTests {

	private static final List<BundleFile> FILES = List.copyOf(Persona.MARKETPLACE.bundle().files().values());

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			patroni/config.yml             | ttl: 20                 | ttl: 21
			patroni/config.yml             | wal_sender_timeout      | wal_timeout
			default/etcd                   | ETCD_NAME               | ETCD_TITLE
			haproxy.cfg                    | fall 4                  | fall 5
			keepalived.conf                | advert_int              | advert
			keepalived/check.sh            | curl                    | wget
			pgbouncer.ini                  | server_login_retry = 1  | server_login_retry = 15
			pg_ha/pooler_watch.py          | sleep(0.2)              | sleep(9)
			patroni.service.d/pg-ha.conf   | Restart=                | Restarts=
			pg-ha-order.conf               | Before=                 | After=
			firewall.nft                   | accept                  | drop
			""")
	void changesWithAnythingThatAffectsAFailover(String file, String from, String to) {
		assertThat(Fingerprint.of(edited(file, from, to))).isNotEqualTo(Fingerprint.of(FILES));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			haproxy.cfg            | '# '            | '# Reworded. '
			pgbouncer.ini          | '; '            | '; Reworded. '
			patroni/config.yml     | 'work_mem: "'   | 'work_mem: "1'
			patroni/config.yml     | log_lock_waits  | log_checkpoints
			pg_ha/restore.py       | 'def '          | 'def _'
			pgbackrest.conf        | retention       | keep
			install.sh             | apt-get         | apt
			site.yml               | import_playbook | include
			""")
	void ignoresCommentsAndUnrelatedFiles(String file, String from, String to) {
		assertThat(Fingerprint.of(edited(file, from, to))).isEqualTo(Fingerprint.of(FILES));
	}

	@Test
	void ignoresTheOrderOfPatronisSections() {
		assertThat(Fingerprint.of(edited("patroni/config.yml", "namespace: /service/\nname: \"pg1\"",
				"name: \"pg1\"\nnamespace: /service/")))
			.isEqualTo(Fingerprint.of(FILES));
	}

	private static List<BundleFile> edited(String name, String from, String to) {
		assertThat(FILES).anyMatch((file) -> file.path().endsWith(name) && file.text().contains(from));
		return FILES.stream()
			.map((file) -> file.path().endsWith(name) ? BundleFile.plain(file.path(), file.text().replace(from, to))
					: file)
			.toList();
	}

}
