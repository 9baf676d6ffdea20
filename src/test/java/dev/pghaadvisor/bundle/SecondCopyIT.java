package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Uses clones of a cluster's folder. A folder stands in for the first host's disk. */
@Requires({ Requirement.SHELL, Requirement.HOST_SHELL, Requirement.GIT })
@Exhaustive
class SecondCopyIT {

	private static final String FUNCTIONS = """
			. ../check.sh
			prepare() { sh prepare.sh "$@" >/dev/null; }
			refused() { if "$@" 2>&1; then exit 1; fi; }
			complain() { echo "$*"; exit 1; }
			install() ( check_secrets "$(describe_secrets hosts/pg1)"; cp -r hosts/pg1/etc ../host/ )
			clone() {
				git init -q; git add .; git -c user.name=test -c user.email=test@example.com commit -qm test
				git -c core.autocrlf=true clone -q . ../two
				cd ../two
			}
			fetch() { (cd ../one && git ls-files -oi --exclude-standard | grep hosts/ | grep -Ev "^hosts/($1)/" | tar -cT -) | tar -xm; }
			recover() {
				fetch none
				prepare --recover
				prepare
			}
			own_ca() {
				mkdir "../$1"
				openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -keyout "../$1/ca.key" \\
					-addext keyUsage=critical,keyCertSign -out "../$1/ca.crt" 2>/dev/null
			}
			""";

	private static final Sample WITH_A_ROLE = Sample.DEFAULT.with(Map.of(),
			Map.of("databaseRoles", List.of("billing billing=owner")));

	@TempDir
	private Path folder;

	@Test
	void aCloneNeedsEverySecretAndThenHasTheSameFiles() throws IOException {
		assertThat(run(WITH_A_ROLE, """
				prepare; clone
				cp -r ../one/secrets .
				for name in $(sed 1d secrets.list); do
					mv secrets/$name ../aside; refused prepare; test ! -e secrets/$name; mv ../aside secrets/$name
				done
				prepare
				diff -r hosts ../one/hosts
				test -z "$(git status --porcelain)"
				git check-attr linguist-generated answers.yaml hosts/pg1/install.sh
				""")).contains("  secrets/rewind", "  secrets/etcd-ca.pem", "  secrets/backup-passphrase",
				"  secrets/roles/billing", "  secrets/backup-database.pem",
				"answers.yaml: linguist-generated: unspecified", "install.sh: linguist-generated: set");
	}

	@Test
	void aHostNamesEverySecretOfAnotherCluster() throws IOException {
		assertThat(run(WITH_A_ROLE, """
				prepare; install; clone
				rm secrets.list; prepare; refused install
				rm -r ../host/var; install
				""")).contains("secrets/replication secrets/rewind secrets/restapi secrets/application "
				+ "secrets/roles/billing secrets/backup-passphrase secrets/ca.pem secrets/etcd-ca.pem secrets/backup-*.pem.");
	}

	@Test
	void aHostTakesSecretsThatAreReplacedOnPurposeAndThenRefusesTheOldOnes() throws IOException {
		assertThat(run(WITH_A_ROLE, """
				prepare; install; cp -r . ../stale
				rm secrets/roles/billing; refused prepare
				rm hosts/*/etc/pg-ha/role_passwords secrets/backup-*.pem; prepare; install
				for step in --renew --new-ca --use-ca --drop-ca; do prepare $step; install; done
				cd ../stale; refused install
				""")).contains("for secrets/roles/billing secrets/ca.pem secrets/etcd-ca.pem secrets/backup-*.pem.");
	}

	@Test
	void aHostRefusesToSkipAStepInReplacingTheCas() throws IOException {
		assertThat(run(WITH_A_ROLE, """
				prepare; install; prepare --new-ca; cp -r . ../new
				prepare --use-ca; refused install
				(cd ../new; install)
				prepare --drop-ca; refused install
				""").lines()).hasSize(2).allMatch((line) -> line.contains("skip a step"));
	}

	@Test
	void anOutdatedCopyBringsBackNoCaOrCertificate() throws IOException {
		assertThat(run(WITH_A_ROLE, """
				for step in '' --new-ca --use-ca; do prepare $step; install; done
				cp -r . ../stale; prepare --drop-ca; install
				(cd ../stale; refused install)
				cp -r secrets ../backup; rm secrets/backup-*.pem; prepare; install
				rm -r secrets; mv ../backup secrets; prepare; refused install
				""")).contains("has dropped a CA", "for secrets/backup-*.pem.");
	}

	@Test
	void aHostFollowsToAnOwnCaAndAnExternalSigner() throws IOException {
		assertThat(run(WITH_A_ROLE,
				"""
						own_ca near; own_ca far
						for step in '' '--ca ../near' --use-ca --drop-ca; do prepare $step; install; done
						mkdir requests; cp ../far/ca.crt requests/; prepare --renew; install
						prepare --csr
						for host in pg1 pg2 pg3; do
							openssl x509 -req -in requests/$host.csr -CA ../far/ca.crt -CAkey ../far/ca.key -copy_extensions copy -out requests/$host.crt
						done
						prepare --csr; install
						rm secrets/ca.pem; prepare --renew; install
						clone; recover; prepare --new-ca; install
						openssl x509 -noout -issuer -nameopt RFC2253 -in ../host/etc/pg-ha/tls/host.pem
						"""))
			.contains("issuer=CN=far");
	}

	@Test
	void twoSitesAreRecoveredInTheMiddleOfReplacingTheirCas() throws IOException {
		assertThat(run(Sample.STANDBY, """
				prepare; prepare --new-ca; rm second/uninstalled; install; clone; recover
				diff -r hosts ../one/hosts; diff -r second/hosts ../one/second/hosts
				refused prepare --renew; grep -qx etcd-ca-second.pem secrets.list
				for step in --new-ca --use-ca --drop-ca; do prepare $step; install; rm second/uninstalled; done
				grep -c BEGIN secrets/ca.crt secrets/etcd-ca-second.crt
				""")).contains("has no key", "secrets/ca.crt:1", "secrets/etcd-ca-second.crt:1");
	}

	@Test
	void suppliedCredentialsAreRecoveredAndASurvivingCaKeyIsKept() throws IOException {
		assertThat(run(Sample.EXISTING_ETCD.with(Map.of("backups", "s3"), Map.of()), """
				own_ca own; mkdir -p secrets/etcd
				for name in s3-key s3-secret etcd/username; do echo "$name+=" >secrets/$name; done
				printf '%s\\n' 'a "b" $c \\d' >secrets/etcd/password
				cp ../own/ca.key secrets/etcd/client.key
				for name in s3-ca.crt etcd/ca.crt etcd/client.crt; do cp ../own/ca.crt secrets/$name; done
				prepare; clone
				mkdir secrets; cp ../one/secrets/ca.pem secrets/; echo from-another-cluster >secrets/backup-passphrase
				recover
				diff -r -x unused secrets ../one/secrets
				cat secrets/unused/*
				""")).isEqualTo("from-another-cluster\n");
	}

	/** The folder has another cluster's files for the dead host. */
	@Test
	void aDeadHostsReplacementGetsCertificatesThatTheOthersTrust() throws IOException {
		assertThat(run(WITH_A_ROLE,
				"""
						install() ( check_secrets "$(describe_secrets hosts/pg2)"; cp -r hosts/pg2/etc ../host/ )
						prepare; install; clone
						rm secrets.list; prepare
						fetch pg1; sh prepare.sh --recover | grep 'has no'
						for name in $(grep -v -e '^#' -e 'ca.pem$' secrets.list); do cmp secrets/$name ../one/secrets/$name; done
						refused prepare
						prepare --new-ca; install; prepare
						for pair in host:ca etcd:etcd-ca; do
							for host in pg1 pg3; do
								openssl verify -CAfile ../host/etc/pg-ha/tls/${pair#*:}.crt hosts/$host/etc/pg-ha/tls/${pair%:*}.pem
							done
						done
						cmp hosts/pg1/etc/patroni_env.conf ../one/hosts/pg1/etc/patroni_env.conf
						for step in --use-ca --drop-ca; do prepare $step; install; done
						"""))
			.contains("pg1 has no host.pem. If that host is dead", "pg1 needs a new certificate",
					"pg1/etc/pg-ha/tls/etcd.pem: OK");
	}

	@Test
	void aDeadHostsReplacementStaysWithAnOwnCa() throws IOException {
		assertThat(run(WITH_A_ROLE, """
				own_ca near; prepare --ca ../near; install; clone
				fetch pg3; prepare --recover
				prepare --new-ca; prepare --ca ../near; install
				openssl verify -CAfile ../near/ca.crt hosts/pg3/etc/pg-ha/tls/host.pem
				for step in --use-ca --drop-ca; do prepare $step; install; done
				cmp secrets/ca.crt ../near/ca.crt
				""")).contains("host.pem: OK");
	}

	@Test
	void aDeadHostsReplacementStaysWithAnExternalSigner() throws IOException {
		assertThat(run(WITH_A_ROLE,
				"""
						sign() {
							for request in requests/*.csr; do
								openssl x509 -req -in $request -CA ../far/ca.crt -CAkey ../far/ca.key -copy_extensions copy -out ${request%csr}crt
							done
							prepare --csr
						}
						own_ca far; prepare --csr; cp ../far/ca.crt requests/; sign; install; clone
						fetch pg3; refused prepare --recover; refused prepare --new-ca
						ls requests/*.csr; sign; install
						for step in --use-ca --drop-ca; do prepare $step; install; done
						openssl verify -CAfile ../far/ca.crt hosts/pg3/etc/pg-ha/tls/host.pem
						"""))
			.contains("requests/pg3.csr", "host.pem: OK")
			.doesNotContain("requests/pg1.csr");
	}

	@Test
	void theDatabaseHostsAcceptANewCertificateForADeadBackupHost() throws IOException {
		assertThat(run(Sample.DEFAULT_SCRIPT, """
				prepare; install; clone
				fetch backup1; prepare --recover; install
				cmp secrets/backup-database.pem ../one/secrets/backup-database.pem
				refused cmp secrets/backup-repository.pem ../one/secrets/backup-repository.pem
				""")).contains("differ");
	}

	@Test
	void theBackupHostAloneReturnsThePassphraseAndAcceptsNewDatabaseHosts() throws IOException {
		assertThat(run(Sample.DEFAULT_SCRIPT, """
				install() ( check_secrets "$(describe_secrets hosts/backup1)"; cp -r hosts/backup1/etc ../host/ )
				prepare; install; clone
				fetch 'pg.'; refused prepare --recover; test ! -e secrets/replication
				rm secrets.list; prepare; install
				cmp secrets/backup-passphrase ../one/secrets/backup-passphrase
				""")).contains("If every database host is lost");
	}

	@Test
	void theSecondSiteReturnsTheSharedSecretsOfADeadFirstSite() throws IOException {
		assertThat(run(Sample.STANDBY, """
				prepare; clone
				fetch '.*'; sh prepare.sh --recover
				for name in replication application; do cmp secrets/$name ../one/secrets/$name; done
				cmp secrets/ca.crt ../one/secrets/ca.crt
				""")).contains("If that host is dead");
	}

	@Test
	void aHostRefusesACertificateThatIsNotInPemFormat() throws IOException {
		assertThat(run(Sample.DEFAULT_SCRIPT, """
				prepare
				file=hosts/pg1/etc/pg-ha/tls/host.pem
				{ openssl pkey -in $file; openssl x509 -in $file -outform DER; } >../mixed; mv ../mixed $file
				refused install; prepare; install
				""")).contains("host.pem has no certificate in PEM format");
	}

	/** Folders from before 2027.1.4 have no list of addresses. */
	@Test
	void secretsOnlyMoveToOtherAddressesIfTheClusterHasMoved() throws IOException {
		List<Map<String, String>> hosts = IntStream.rangeClosed(1, 3)
			.mapToObj((number) -> Map.of("name", "pg" + number, "address", "192.0.2.7" + number))
			.toList();
		BundleFolders.unpack(this.folder.resolve("moved"),
				Sample.DEFAULT_SCRIPT
					.with(Map.of(), Map.of("hosts", hosts, "vip", "192.0.2.100/24", "backupHostAddress", "192.0.2.41"))
					.bundle());
		String refused = "made for other hosts";
		assertThat(run(Sample.DEFAULT_SCRIPT,
				"""
						try() { if sh prepare.sh "$@" >/dev/null 2>said; then echo ready; else grep -o 'made for other hosts' said; fi; }
						try; try
						cp -r . ../earlier; cp -r ../moved ../next
						(cd ../next; try --from ../one; test ! -e secrets; try --moved --from ../one; cmp secrets/replication ../one/secrets/replication)
						cp -r ../moved/. .; try; try; try --moved; try
						cd ../earlier; rm secrets/addresses; cp -r ../moved/. .; try
						""")
			.lines()).containsExactly("ready", "ready", refused, "ready", refused, refused, "ready", "ready", refused);
	}

	private String run(Sample sample, String script) throws IOException {
		Path host = this.folder.resolve("host");
		Files.createDirectories(host.resolve("etc"));
		Files.createDirectories(host.resolve("var/lib/etcd/main/member"));
		Files.writeString(this.folder.resolve("check.sh"), Templates.render("system/secrets/check", Map.of("tls", true))
			.replaceAll("(?<=[\\s\"=])/(etc|var)\\b", host + "$0"));
		Map<String, String> environment = new HashMap<>(
				Map.of("PATH", System.getenv().getOrDefault("PATH", ""), "GIT_CONFIG_GLOBAL", "/dev/null"));
		Requirement.SHELL.addTo(environment);
		Path cluster = BundleFolders.unpack(this.folder.resolve("one"), sample.bundle());
		return new Command(List.of("sh", "-euc", FUNCTIONS + script), environment, cluster, 900).run().orThrow();
	}

}
