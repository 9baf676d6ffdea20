package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.ExamplePlan;
import dev.pghaadvisor.lab.Requirement;
import dev.pghaadvisor.lab.Requires;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

@Requires(Requirement.SHELL)
class PrepareScriptIT {

	@TempDir
	private Path folder;

	@Test
	void addsFilesOnlyUnderSecretsAndHosts() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		Map<String, String> before = content(bundle);
		assertThat(run(bundle, "prepare.sh")).isZero();
		Map<String, String> after = content(bundle);
		assertThat(after).containsAllEntriesOf(before);
		Set<String> added = new TreeSet<>(after.keySet());
		added.removeAll(before.keySet());
		Set<String> expected = new TreeSet<>(Set.of("secrets/application", "secrets/replication", "secrets/restapi",
				"secrets/rewind", "secrets/ca.pem", "secrets/ca.crt", "secrets/etcd-ca.pem", "secrets/etcd-ca.crt"));
		for (String host : List.of("pg1", "pg2", "pg3")) {
			for (String path : List.of("patroni_env.conf", "patroni/application_password", "pg-ha/tls/ca.crt",
					"pg-ha/tls/host.pem", "pg-ha/tls/etcd-ca.crt", "pg-ha/tls/etcd.pem")) {
				expected.add("hosts/" + host + "/etc/" + path);
			}
		}
		assertThat(added).isEqualTo(expected);
		for (String path : added) {
			assertThat(mode(bundle.resolve(path))).isEqualTo("rw-------");
		}
		assertThat(mode(bundle.resolve("secrets"))).isEqualTo("rwx------");
	}

	@Test
	void aSecondRunChangesNothing() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		assertThat(run(bundle, "prepare.sh")).isZero();
		Map<String, String> once = content(bundle);
		assertThat(run(bundle, "prepare.sh")).isZero();
		assertThat(content(bundle)).isEqualTo(once);
	}

	/**
	 * In a world-writable folder, Ansible would find no hosts and still report success.
	 */
	@Test
	void rejectsAWorldWritableFolder() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		Map<String, String> before = content(bundle);
		Files.setPosixFilePermissions(bundle, PosixFilePermissions.fromString("rwxrwxrwx"));
		assertThat(run(bundle, "prepare.sh")).isNotZero();
		assertThat(content(bundle)).isEqualTo(before);
	}

	@Test
	void twoBundlesGetDifferentPasswordsUnlessOneImportsThem() throws Exception {
		Path old = unpack("old", Design.SIMPLE);
		Path other = unpack("other", Design.FULL);
		Path heir = unpack("heir", Design.FULL);
		assertThat(run(old, "prepare.sh")).isZero();
		assertThat(run(other, "prepare.sh")).isZero();
		assertThat(run(this.folder, "heir/prepare.sh", "--from", "old")).isZero();
		String secret = Files.readString(old.resolve("secrets/rewind"));
		assertThat(Files.readString(other.resolve("secrets/rewind"))).isNotEqualTo(secret);
		assertThat(Files.readString(heir.resolve("secrets/rewind"))).isEqualTo(secret);
	}

	/** Warn before site.yml runs, because a running cluster can't change its design. */
	@Test
	void secretsFromAnotherDesignAreCopiedWithANote() throws Exception {
		assertThat(run(unpack("old", Design.SIMPLE), "prepare.sh")).isZero();
		unpack("same", Design.SIMPLE);
		unpack("other", Design.FULL);
		for (String name : List.of("same", "other")) {
			assertThat(start(this.folder, "sh", "-c", "sh %1$s/prepare.sh --from old 2>%1$s.notes".formatted(name)))
				.isZero();
		}
		assertThat(this.folder.resolve("same.notes")).isEmptyFile();
		assertThat(this.folder.resolve("other.notes")).content()
			.contains("uses the simple design, but this bundle uses the full design");
	}

	/**
	 * If you follow the README's steps in order, a host that is one step behind still
	 * trusts the others.
	 */
	@Test
	void casAreReplacedInThreeCompatibleSteps() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		assertThat(run(bundle, "prepare.sh")).isZero();
		String first = Files.readString(bundle.resolve("secrets/ca.crt"));
		List<String> trusted = new ArrayList<>();
		for (String step : List.of("--new-ca", "--renew", "--use-ca", "--drop-ca", "--renew")) {
			Files.copy(bundle.resolve("secrets/ca.crt"), bundle.resolve("secrets/before"),
					StandardCopyOption.REPLACE_EXISTING);
			assertThat(run(bundle, "prepare.sh", step)).isZero();
			String now = Files.readString(bundle.resolve("secrets/ca.crt"));
			trusted.add((now.contains(first) ? "old" : "") + (now.replace(first, "").isBlank() ? "" : "new"));
			for (String authority : List.of("ca.crt", "before")) {
				assertThat(openssl(bundle, "verify", "-x509_strict", "-purpose", "sslserver", "-CAfile",
						"secrets/" + authority, "hosts/pg2/etc/pg-ha/tls/host.pem"))
					.as(step)
					.isZero();
			}
		}
		assertThat(trusted).containsExactly("oldnew", "oldnew", "oldnew", "new", "new");
	}

	/**
	 * A root CA signs an intermediate CA for databases, which signs the host
	 * certificates.
	 */
	@Test
	void aCustomCaSignsHostCertificatesWithItsChain() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		Path own = Files.createDirectory(this.folder.resolve("own"));
		assertThat(start(own, "sh", "-ec",
				"""
						openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=root -addext keyUsage=critical,keyCertSign -keyout root.key -out root.crt
						openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=databases -keyout ca.key -out request
						printf 'basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign\nsubjectKeyIdentifier=hash\n' >extensions
						openssl x509 -req -in request -CA root.crt -CAkey root.key -set_serial 2 -extfile extensions -out ca.crt
						cat root.crt >>ca.crt
						"""))
			.isZero();
		assertThat(run(this.folder, "one/prepare.sh", "--ca", "own")).isZero();
		assertThat(bundle.resolve("secrets/ca.crt")).hasSameTextualContentAs(own.resolve("root.crt"));
		String host = "hosts/pg1/etc/pg-ha/tls/host.pem";
		assertThat(Files.readString(bundle.resolve(host)).split("BEGIN CERTIFICATE")).hasSize(3);
		assertThat(openssl(bundle, "verify", "-untrusted", host, "-CAfile", "secrets/ca.crt", host)).isZero();
		Map<String, String> once = content(bundle);
		assertThat(run(bundle, "prepare.sh")).isZero();
		assertThat(content(bundle)).isEqualTo(once);
		Files.delete(own.resolve("ca.key"));
		assertThat(run(this.folder, "one/prepare.sh", "--ca", "own")).isNotZero();
	}

	@Test
	void rejectsACaThatHostsWouldNotAccept() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		Path own = Files.createDirectory(this.folder.resolve("own"));
		assertThat(start(own, "sh", "-ec",
				"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=strict -keyout ca.key -out ca.crt"))
			.isZero();
		assertThat(run(this.folder, "one/prepare.sh", "--ca", "own")).as("no keyUsage").isNotZero();
		assertThat(bundle.resolve("hosts/pg1/etc/pg-ha/tls/host.pem")).doesNotExist();
	}

	/**
	 * The CA key was moved to a safe. A new CA wouldn't help, because no host would trust
	 * it.
	 */
	@Test
	void aMissingCaKeyIsReportedAndNotReplaced() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		assertThat(run(bundle, "prepare.sh")).isZero();
		Path key = bundle.resolve("secrets/etcd-ca.pem");
		String kept = Files.readString(key);
		Files.delete(key);
		assertThat(run(bundle, "prepare.sh", "--renew")).isNotZero();
		unpack("two", Design.SIMPLE);
		assertThat(run(this.folder, "two/prepare.sh", "--from", "one")).isNotZero();
		assertThat(key).doesNotExist();
		Files.writeString(key, kept);
		assertThat(run(bundle, "prepare.sh", "--renew")).isZero();
	}

	@Test
	void reimportingACaDoesNotDuplicateIt() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		Path own = Files.createDirectory(this.folder.resolve("own"));
		assertThat(start(own, "sh", "-ec",
				"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=company -addext keyUsage=critical,keyCertSign "
						+ "-keyout ca.key -out ca.crt"))
			.isZero();
		assertThat(run(this.folder, "one/prepare.sh", "--ca", "own")).isZero();
		assertThat(run(this.folder, "one/prepare.sh", "--ca", "own")).isZero();
		assertThat(bundle.resolve("secrets/ca.next.pem")).doesNotExist();
	}

	@Test
	void caReplacementStepsMustRunInOrder() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		assertThat(run(bundle, "prepare.sh")).isZero();
		assertThat(run(bundle, "prepare.sh", "--use-ca")).isNotZero();
		assertThat(run(bundle, "prepare.sh", "--new-ca")).isZero();
		assertThat(run(bundle, "prepare.sh", "--drop-ca")).isNotZero();
	}

	@Test
	void anInterruptedCaReplacementStepCanBeRepeated() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		Path certificate = bundle.resolve("hosts/pg3/etc/pg-ha/tls/host.pem");
		Path trusted = bundle.resolve("hosts/pg3/etc/pg-ha/tls/ca.crt");
		assertThat(run(bundle, "prepare.sh")).isZero();
		String first = Files.readString(certificate);
		assertThat(run(bundle, "prepare.sh", "--new-ca")).isZero();
		String both = Files.readString(trusted);
		assertThat(run(bundle, "prepare.sh", "--use-ca")).isZero();
		Files.writeString(certificate, first);
		assertThat(run(bundle, "prepare.sh", "--drop-ca")).as("one host still has the first CA").isNotZero();
		assertThat(run(bundle, "prepare.sh", "--use-ca")).isZero();
		assertThat(run(bundle, "prepare.sh", "--drop-ca")).isZero();
		Files.writeString(trusted, both);
		assertThat(run(bundle, "prepare.sh", "--drop-ca")).isZero();
		assertThat(trusted).hasSameTextualContentAs(bundle.resolve("secrets/ca.crt"));
	}

	/** The old CA is used until the first externally signed certificates arrive. */
	@Test
	void aClusterMovesFromItsOwnCaToAnExternalSigner() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		String host = "hosts/pg2/etc/pg-ha/tls/host.pem";
		assertThat(run(bundle, "prepare.sh")).isZero();
		Path requests = Files.createDirectory(bundle.resolve("requests"));
		assertThat(start(requests, "sh", "-ec",
				"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=root -addext keyUsage=critical,keyCertSign -keyout ca.key -out ca.crt"))
			.isZero();
		String before = Files.readString(bundle.resolve(host));
		assertThat(run(bundle, "prepare.sh", "--renew")).isZero();
		assertThat(Files.readString(bundle.resolve(host))).isNotEqualTo(before);
		assertThat(run(bundle, "prepare.sh", "--csr")).isZero();
		assertThat(start(requests, "sh", "-ec",
				"""
						for host in pg1 pg2 pg3; do
							openssl x509 -req -in $host.csr -CA ca.crt -CAkey ca.key -set_serial 3 -copy_extensions copy -out $host.crt
						done
						"""))
			.isZero();
		assertThat(run(bundle, "prepare.sh", "--csr")).isZero();
		String signed = Files.readString(bundle.resolve(host));
		assertThat(openssl(bundle, "verify", "-CAfile", "requests/ca.crt", host)).isZero();
		Files.delete(bundle.resolve("secrets/ca.pem"));
		assertThat(run(bundle, "prepare.sh", "--renew")).isZero();
		assertThat(bundle.resolve(host)).hasContent(signed);
		assertThat(bundle.resolve("secrets/ca.crt")).hasSameTextualContentAs(requests.resolve("ca.crt"));
	}

	@Test
	void waitsForAndValidatesExternallySignedCertificates() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		Path requests = bundle.resolve("requests");
		assertThat(run(bundle, "prepare.sh", "--csr")).isZero();
		assertThat(run(bundle, "prepare.sh")).as("while the certificates are pending").isNotZero();
		assertThat(start(requests, "sh", "-ec",
				"""
						openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=root -addext keyUsage=critical,keyCertSign -keyout ca.key -out ca.crt
						for host in pg1 pg2 pg3; do
							openssl x509 -req -in $host.csr -CA ca.crt -CAkey ca.key -set_serial 3 -copy_extensions copy -out $host.crt
						done
						cp pg3.crt good
						cp pg2.crt pg3.crt
						"""))
			.isZero();
		assertThat(run(bundle, "prepare.sh", "--csr")).as("one certificate belongs to another host").isNotZero();
		Files.move(requests.resolve("good"), requests.resolve("pg3.crt"), StandardCopyOption.REPLACE_EXISTING);
		assertThat(run(bundle, "prepare.sh", "--csr")).isZero();
		for (String host : List.of("pg1", "pg2", "pg3")) {
			String file = "hosts/" + host + "/etc/pg-ha/tls/host.pem";
			assertThat(openssl(bundle, "verify", "-CAfile", "hosts/pg1/etc/pg-ha/tls/ca.crt", file)).isZero();
		}
		assertThat(bundle.resolve("secrets/ca.pem")).doesNotExist();
		Map<String, String> once = content(bundle);
		assertThat(run(bundle, "prepare.sh")).isZero();
		assertThat(content(bundle)).isEqualTo(once);
		Path heir = unpack("heir", Design.SIMPLE);
		assertThat(run(this.folder, "heir/prepare.sh", "--from", "one")).isZero();
		assertThat(heir.resolve("hosts/pg2/etc/pg-ha/tls/host.pem"))
			.hasSameTextualContentAs(bundle.resolve("hosts/pg2/etc/pg-ha/tls/host.pem"));
	}

	@Test
	void aCertificateForAnotherHostIsRegeneratedAndAValidOneIsKept() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		assertThat(run(bundle, "prepare.sh")).isZero();
		Path tls = bundle.resolve("hosts/pg1/etc/pg-ha/tls");
		byte[] kept = Files.readAllBytes(tls.resolve("etcd.pem"));
		Files.copy(bundle.resolve("hosts/pg2/etc/pg-ha/tls/host.pem"), tls.resolve("host.pem"),
				StandardCopyOption.REPLACE_EXISTING);
		assertThat(run(bundle, "prepare.sh")).isZero();
		assertThat(tls.resolve("etcd.pem")).hasBinaryContent(kept);
		assertThat(Files.readString(tls.resolve("host.pem")))
			.isNotEqualTo(Files.readString(bundle.resolve("hosts/pg2/etc/pg-ha/tls/host.pem")));
	}

	@Test
	void newRoleGetsAPasswordAndExistingPasswordsAreKept() throws Exception {
		Path old = unpack("old", Design.SIMPLE, "analyst app");
		Path heir = unpack("heir", Design.SIMPLE, "analyst app", "worker app=write");
		assertThat(run(old, "prepare.sh")).isZero();
		assertThat(run(this.folder, "heir/prepare.sh", "--from", "old")).isZero();
		String analyst = Files.readString(old.resolve("secrets/roles/analyst"));
		String worker = Files.readString(heir.resolve("secrets/roles/worker"));
		assertThat(worker).isNotEqualTo(analyst);
		assertThat(Files.readString(heir.resolve("hosts/pg3/etc/pg-ha/role_passwords")))
			.isEqualTo("analyst " + analyst + "worker " + worker);
		assertThat(mode(heir.resolve("hosts/pg3/etc/pg-ha/role_passwords"))).isEqualTo("rw-------");
	}

	@Test
	void detectsAChangedFileBeforeGeneratingAnything() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		Files.writeString(bundle.resolve("site.yml"), "- hosts: all\n");
		assertThat(run(bundle, "prepare.sh")).isNotZero();
		assertThat(bundle.resolve("secrets")).doesNotExist();
	}

	@Test
	void rejectsAPasswordThatWouldCorruptAConfigLine() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		Files.createDirectory(bundle.resolve("secrets"));
		Files.writeString(bundle.resolve("secrets/rewind"), "abcdefghijklmnopqrst\nPATRONI_NAME=x\n");
		assertThat(run(bundle, "prepare.sh")).isNotZero();
		assertThat(bundle.resolve("hosts/pg1/etc/patroni_env.conf")).doesNotExist();
	}

	@Test
	void generatesNewPasswordsOnceAndKeepsTheOldOnes() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		assertThat(run(bundle, "prepare.sh")).isZero();
		Map<String, String> before = content(bundle);
		assertThat(run(bundle, "prepare.sh", "--rotate", "rewind")).isZero();
		Map<String, String> one = content(bundle);
		assertThat(run(bundle, "prepare.sh", "--rotate")).isZero();
		Map<String, String> all = content(bundle);
		assertThat(all).containsAllEntriesOf(before).containsAllEntriesOf(one);
		assertThat(one).hasSize(before.size() + 1).containsKey("secrets/rewind.next");
		assertThat(all).hasSize(before.size() + 4);
		assertThat(all.get("secrets/rewind.next")).isNotEqualTo(all.get("secrets/rewind"));
		assertThat(mode(bundle.resolve("secrets/rewind.next"))).isEqualTo("rw-------");
		assertThat(run(bundle, "prepare.sh")).isZero();
		assertThat(content(bundle)).isEqualTo(all);
	}

	@Test
	void anUnknownPasswordNameGeneratesNothing() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		assertThat(run(bundle, "prepare.sh", "--rotate")).isNotZero();
		assertThat(run(bundle, "prepare.sh")).isZero();
		Map<String, String> before = content(bundle);
		assertThat(run(bundle, "prepare.sh", "--rotate", "rewind", "../rewind")).isNotZero();
		assertThat(content(bundle)).isEqualTo(before);
	}

	/**
	 * Simulates an edited bundle whose rotation was interrupted after the first password.
	 */
	@Test
	void anInterruptedPasswordSwapIsCompleted() throws Exception {
		Path bundle = unpack("one", Design.SIMPLE);
		assertThat(run(bundle, "prepare.sh")).isZero();
		Files.writeString(bundle.resolve("hosts/pg1/etc/patroni/config.yml"), "edited: true\n");
		Map<String, String> old = content(bundle);
		assertThat(run(bundle, "prepare.sh", "--rotate")).isZero();
		Map<String, String> made = content(bundle);
		Files.move(bundle.resolve("secrets/replication"), bundle.resolve("secrets/replication.old"));
		Files.move(bundle.resolve("secrets/replication.next"), bundle.resolve("secrets/replication"));
		assertThat(run(bundle, "prepare.sh", "--take")).isZero();
		Map<String, String> taken = content(bundle);
		for (String name : new String[] { "replication", "rewind", "restapi", "application" }) {
			assertThat(taken.get("secrets/" + name)).isEqualTo(made.get("secrets/" + name + ".next"));
			assertThat(taken.get("secrets/" + name + ".old")).isEqualTo(old.get("secrets/" + name));
			assertThat(taken).doesNotContainKey("secrets/" + name + ".next");
		}
		assertThat(taken.get("hosts/pg2/etc/patroni_env.conf")).contains(taken.get("secrets/replication"),
				taken.get("secrets/rewind"), taken.get("secrets/restapi"));
		assertThat(taken.get("hosts/pg3/etc/patroni/application_password")).isEqualTo(taken.get("secrets/application"));
		assertThat(taken.get("secrets/former"))
			.contains(Sha256.hex(old.get("hosts/pg1/etc/patroni_env.conf").getBytes(StandardCharsets.UTF_8)));
		assertThat(run(bundle, "prepare.sh", "--rotate")).as("before the cluster has the new passwords").isNotZero();
		assertThat(content(bundle)).isEqualTo(taken);
	}

	private Path unpack(String name, Design design, String... roles) throws IOException {
		Path bundle = this.folder.resolve(name);
		for (BundleFile file : Components
			.bundle(ExamplePlan.of(design, Map.of(), Map.of("databaseRoles", List.of(roles))), Map.of())
			.files()
			.values()) {
			Path path = bundle.resolve(file.path());
			Files.createDirectories(path.getParent());
			Files.write(path, file.bytes());
		}
		return bundle;
	}

	private static int openssl(Path folder, String... words) throws Exception {
		return start(folder, Stream.concat(Stream.of("openssl"), Stream.of(words)).toArray(String[]::new));
	}

	private static int run(Path folder, String... words) throws Exception {
		return start(folder, Stream.concat(Stream.of("sh"), Stream.of(words)).toArray(String[]::new));
	}

	private static int start(Path folder, String... command) throws Exception {
		// Java searches the parent's PATH, but env searches the child's PATH.
		ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("env"), Stream.of(command)).toList())
			.directory(folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.DISCARD);
		Requirement.SHELL.addTo(builder.environment());
		Process process = builder.start();
		assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
		return process.exitValue();
	}

	private static Map<String, String> content(Path folder) throws IOException {
		Map<String, String> content = new TreeMap<>();
		try (Stream<Path> paths = Files.walk(folder)) {
			for (Path path : paths.filter(Files::isRegularFile).toList()) {
				content.put(folder.relativize(path).toString(),
						new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
			}
		}
		return content;
	}

	private static String mode(Path path) throws IOException {
		return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
	}

}
