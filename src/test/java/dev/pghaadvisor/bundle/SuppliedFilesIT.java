package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Gives {@code prepare.sh} files as Windows, a company's CA or a password manager saves
 * them, and the folders of other clusters.
 */
@Requires({ Requirement.SHELL, Requirement.HOST_SHELL })
@Exhaustive
class SuppliedFilesIT {

	/** The function converted runs the command that a refusal prints. */
	private static final String FUNCTIONS = """
			prepare() { sh prepare.sh "$@" >/dev/null; }
			refused() { if "$@" 2>&1 >/dev/null; then exit 1; fi; }
			converted() { refused prepare "$@" >../said; head -n 1 ../said; eval "$(tail -n 1 ../said)"; }
			own_ca() {
				mkdir -p "../$1"
				openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -keyout "../$1/ca.key" \\
					-addext "keyUsage=critical,${2:-keyCertSign}" -out "../$1/ca.crt" 2>/dev/null
			}
			windows() { for file; do { printf '\\357\\273\\277'; printf %s "$(sed 's/$/ \\r/' "$file")"; } >../saved; mv ../saved "$file"; done; }
			utf16() { iconv -t UTF-16 "$1" >../saved; mv ../saved "$1"; }
			""";

	private static final Sample ONE_SERVER = Sample.DEFAULT_SCRIPT.with(Map.of("hosts", "one"), Map.of());

	@TempDir
	private Path folder;

	@Test
	void aSignedCertificateIsOnlyStoredAsPem() throws IOException {
		assertThat(run(ONE_SERVER,
				"""
						own_ca far; prepare --csr; cd requests
						sign() { openssl x509 -req -in pg1.csr -CA ../../far/ca.crt -CAkey ../../far/ca.key -copy_extensions copy "$@" 2>/dev/null; }
						sign -sha1 -out weak; sign -out good; sign -outform DER -out pg1.crt
						openssl x509 -in ../../far/ca.crt -outform DER -out ca.crt; cd ..
						converted --csr; converted --csr
						openssl crl2pkcs7 -nocrl -certfile requests/good | sed s/PKCS7/CERTIFICATE/ >requests/pg1.crt; converted --csr
						for wrong in pg1.csr weak; do cp requests/$wrong requests/pg1.crt; refused prepare --csr; done
						sed 3d requests/good >requests/pg1.crt; refused prepare --csr
						test -z "$(find hosts secrets -name '*host.pem*')"
						cp requests/good requests/pg1.crt; windows requests/pg1.crt; utf16 requests/ca.crt; prepare --csr
						sed -n '/BEGIN CERT/,$p' hosts/pg1/etc/pg-ha/tls/host.pem | cmp - requests/good
						cmp hosts/pg1/etc/pg-ha/tls/ca.crt ../far/ca.crt
						"""))
			.contains("requests/ca.crt is a certificate in the binary DER format",
					"requests/pg1.crt is a certificate in the binary DER format", "is a PKCS #7 bundle",
					"is a signing request", "too weak", "or a damaged one");
	}

	@Test
	void anOwnCaIsCheckedBeforeItIsStoredAndACorrectedOneTakesEffect() throws IOException {
		assertThat(run(ONE_SERVER,
				"""
						own_ca own digitalSignature; refused prepare --ca ../own
						own_ca own; cp -r ../own ../good
						openssl pkey -in ../good/ca.key -outform DER -out ../own/ca.key; converted --ca ../own
						openssl pkey -in ../good/ca.key -aes256 -passout pass:secret -out ../own/ca.key; refused prepare --ca ../own
						openssl pkcs12 -export -in ../good/ca.crt -inkey ../good/ca.key -passout pass:secret -out ../own/ca.key
						refused prepare --ca ../own
						test ! -e secrets/ca.pem
						cp ../good/ca.key ../own/; windows ../own/ca.key ../own/ca.crt; prepare --ca ../own
						cat ../good/ca.key ../good/ca.crt | cmp - secrets/ca.pem
						own_ca wrong; own_ca right; prepare --ca ../wrong; prepare --ca ../right
						cat ../good/ca.crt ../right/ca.crt | cmp - hosts/pg1/etc/pg-ha/tls/ca.crt
						"""))
			.contains("key usage keyCertSign", "is a key in the binary DER format", "has a passphrase",
					"openssl pkcs12 -nocerts -nodes");
	}

	@Test
	void thePrintedCommandsOpenAnOlderWindowsArchiveAndAnEncryptedBinaryKey() throws IOException {
		assertThat(run(ONE_SERVER,
				"""
						opened() { refused prepare --ca ../own >../said; eval "$(tail -n 1 ../said | sed 's/ -in / -passin pass:secret&/')"; }
						own_ca good; mkdir ../own
						openssl pkcs12 -export -legacy -in ../good/ca.crt -inkey ../good/ca.key -passout pass:secret -out ../own/ca.pfx
						refused prepare --ca ../own
						cp ../own/ca.pfx ../own/ca.key; cp ../own/ca.pfx ../own/ca.crt; opened; opened
						openssl pkcs8 -topk8 -in ../own/ca.key -outform DER -passout pass:secret -out ../binary
						mv ../binary ../own/ca.key; opened
						prepare --ca ../own; cat ../good/ca.key ../good/ca.crt | cmp - secrets/ca.pem
						"""))
			.contains("copy it to both names");
	}

	@Test
	void aChainWithABinaryCertificateIsRefusedWithItsCause() throws IOException {
		assertThat(run(ONE_SERVER,
				"""
						own_ca own; cp ../own/ca.crt ../pem; openssl x509 -in ../pem -outform DER -out ../der
						for parts in "der pem" "pem der" "der der"; do (cd ..; cat $parts >own/ca.crt); refused prepare --ca ../own; done
						""")
			.lines()
			.filter((line) -> line.contains("at least one is in the binary DER format"))).hasSize(3);
	}

	@Test
	void certificatesOfEarlierRequestsDoNotStopANewRound() throws IOException {
		assertThat(run(Sample.DEFAULT_SCRIPT,
				"""
						own_ca far; prepare --csr; cp ../far/ca.crt requests/
						for host in pg1 pg2 pg3; do
							openssl x509 -req -in requests/$host.csr -CA ../far/ca.crt -CAkey ../far/ca.key -copy_extensions copy \\
								-out ../$host.crt 2>/dev/null
						done
						cp ../pg?.crt requests/; prepare --csr; cp -r hosts ..
						cp ../pg?.crt requests/; sh prepare.sh --csr
						for host in pg1 pg2 pg3; do test -s requests/$host.csr; cmp ../$host.crt requests/$host.crt.old; done
						diff -r hosts ../hosts
						"""))
			.contains("it was signed for an earlier request");
	}

	@Test
	void restoredSecretsGiveTheSameFilesUnlessTheyAreDamaged() throws IOException {
		assertThat(run(ONE_SERVER, """
				prepare; cp -r hosts secrets ..
				windows $(find secrets -type f); printf %s "$(cat ../secrets/rewind)" >secrets/rewind
				cp ../secrets/restapi secrets/; utf16 secrets/restapi
				prepare; diff -r hosts ../hosts; diff -r secrets ../secrets
				for name in ca.pem backup-database.pem; do
					sed 3d ../secrets/$name >secrets/$name; refused prepare; cp ../secrets/$name secrets/
				done
				echo "password: $(cat ../secrets/rewind)" >secrets/rewind; refused prepare
				diff -r hosts ../hosts
				""")).contains("secrets/ca.pem is damaged", "secrets/backup-database.pem is damaged",
				"save only the password");
	}

	@Test
	void theCredentialsOfEtcdAndABucketAreCheckedToo() throws IOException {
		assertThat(run(Sample.EXISTING_ETCD.with(Map.of("backups", "s3"), Map.of()),
				"""
						own_ca own; mkdir -p secrets/etcd
						for name in s3-key s3-secret etcd/username etcd/password; do echo value >secrets/$name; done
						for name in s3-ca.crt etcd/ca.crt etcd/client.crt; do openssl x509 -in ../own/ca.crt -outform DER -out secrets/$name; done
						cp ../own/ca.key secrets/etcd/client.key; windows secrets/etcd/client.key; utf16 secrets/etcd/password
						for file in 1 2 3 4; do converted; done
						prepare; cd hosts/pg1/etc
						cmp pgbackrest/trusted.crt ../../../../own/ca.crt
						sed 1d patroni/etcd/client.pem >../../../../client; cat patroni/etcd/environment; cd ../../../..
						cat own/ca.key own/ca.crt | cmp - client
						"""))
			.contains("secrets/s3-ca.crt is a", "secrets/etcd/ca.crt is a", "secrets/etcd/client.crt is a", "UTF-16",
					"PATRONI_ETCD3_PASSWORD=\"value\"");
	}

	@Test
	void anotherClusterGetsItsOwnSecrets() throws IOException {
		BundleFolders.unpack(this.folder.resolve("staging"),
				ONE_SERVER.with(Map.of(), Map.of("cluster", "staging")).bundle());
		assertThat(run(ONE_SERVER, """
				prepare; cp -r . ../copy; cp -r ../staging/. ../copy; cd ../copy
				refused prepare; rm secrets.list; refused prepare --renew
				rm -r secrets; prepare
				for name in $(sed 1d secrets.list); do refused cmp secrets/$name ../one/secrets/$name; done
				refused openssl verify -CAfile ../one/secrets/etcd-ca.crt hosts/pg1/etc/pg-ha/tls/etcd.pem >/dev/null
				cd ../staging; rm ../one/secrets/cluster ../one/secrets.list
				refused prepare --from ../one; test ! -e secrets
				""").lines().filter((line) -> line.contains("belongs to the cluster main"))).hasSize(3);
	}

	@Test
	void aZipThatWasUnpackedOverTheOldFolderHasAWayOn() throws IOException {
		assertThat(run(ONE_SERVER, """
				prepare; cp -r secrets ..; ln -s one ../link
				refused prepare --from ../link; prepare; diff -r secrets ../secrets
				""")).contains("run sh prepare.sh without --from");
	}

	@Test
	void theFoldersOfAnotherZipsHostsAreNamed() throws IOException {
		BundleFolders.unpack(this.folder.resolve("smaller"), ONE_SERVER.bundle());
		assertThat(run(Sample.DEFAULT_SCRIPT, """
				test -z "$(prepare 2>&1)"
				cp -r ../smaller/. .; prepare 2>&1
				""")).contains("left from earlier files", "hosts/pg2/", "hosts/pg3/").doesNotContain("hosts/pg1/");
	}

	private String run(Sample sample, String script) throws IOException {
		Map<String, String> environment = new HashMap<>(Map.of("PATH", System.getenv().getOrDefault("PATH", "")));
		Requirement.SHELL.addTo(environment);
		Path cluster = BundleFolders.unpack(this.folder.resolve("one"), sample.bundle());
		return new Command(List.of("sh", "-euc", FUNCTIONS + script), environment, cluster, 300).run().orThrow();
	}

}
