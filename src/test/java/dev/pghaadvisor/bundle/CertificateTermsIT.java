package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.ExamplePlan;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Heavy;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests certificate lifetimes and the host scripts that use the certificates. */
@Requires(Requirement.SHELL)
@Exhaustive
class CertificateTermsIT {

	private static final String HOST = "hosts/pg1/etc/pg-ha/tls/host.pem";

	/** Creates a CA as {@code prepare.sh} does, but with a different lifetime. */
	private static final String AUTHORITY = """
			mkdir -p secrets
			for name in ca etcd-ca; do
				openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/O=main/CN=main $name 1234abcd" -days %d \\
					-addext keyUsage=critical,keyCertSign,cRLSign -keyout key -out crt
				cat key crt >secrets/$name.pem
				rm key crt
			done
			""";

	/**
	 * Re-signs one of the first host's certificates: {@code sign NAME AUTHORITY DAYS}.
	 */
	private static final String SIGN = """
			sign() {
				file=hosts/pg1/etc/pg-ha/tls/$1.pem
				openssl pkey -in $file -out key
				openssl x509 -in $file -x509toreq -signkey key -copy_extensions copy -out request
				printf 'subjectKeyIdentifier=hash\\nauthorityKeyIdentifier=keyid\\n' >extensions
				openssl x509 -req -in request -CA secrets/$2.pem -CAkey secrets/$2.pem -set_serial 5 -days $3 \\
					-copy_extensions copy -extfile extensions -out new
				cat key new >$file
				rm key request extensions new
			}
			""";

	@TempDir
	private Path folder;

	private Path bundle;

	@BeforeEach
	void unpack() throws IOException {
		this.bundle = unpack("one");
	}

	@Test
	void certificatesLastAsLongAsTheirCa() throws Exception {
		run(this.bundle, "sh prepare.sh");
		assertThat(term(HOST)).isEqualTo(term("secrets/ca.pem"));
		assertThat(term("hosts/pg1/etc/pg-ha/tls/etcd.pem")).isEqualTo(term("secrets/etcd-ca.pem"));
		run(this.bundle, "openssl x509 -in " + HOST + " -noout -checkend $((3640 * 86400))");
	}

	@Test
	void certificatesFromACustomCaLastThirteenMonths() throws Exception {
		run(this.folder,
				"""
						mkdir own
						openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=company -days 3650 -addext keyUsage=critical,keyCertSign \\
							-keyout own/ca.key -out own/ca.crt
						sh one/prepare.sh --ca own
						openssl x509 -in one/%1$s -noout -checkend $((396 * 86400))
						! openssl x509 -in one/%1$s -noout -checkend $((398 * 86400))
						"""
					.formatted(HOST));
		byte[] made = Files.readAllBytes(this.bundle.resolve(HOST));
		run(this.bundle, "sh prepare.sh");
		assertThat(this.bundle.resolve(HOST)).hasBinaryContent(made);
	}

	/** A running cluster receives the new certificates with its next bundle. */
	@Test
	void shortLivedCertificatesFromAnEarlierReleaseAreReplacedOnce() throws Exception {
		run(this.bundle, "sh prepare.sh\n" + SIGN + "sign host ca 397\nsign etcd etcd-ca 397\n");
		assertThat(term(HOST)).isNotEqualTo(term("secrets/ca.pem"));
		Path heir = unpack("heir");
		run(this.folder, "sh heir/prepare.sh --from one");
		assertThat(heir.resolve("secrets/ca.pem")).hasSameBinaryContentAs(this.bundle.resolve("secrets/ca.pem"));
		String made = Files.readString(heir.resolve(HOST));
		assertThat(run(heir, "openssl x509 -in " + HOST + " -noout -enddate")).isEqualTo(term("secrets/ca.pem"));
		run(heir, "sh prepare.sh");
		assertThat(heir.resolve(HOST)).hasContent(made);
	}

	@Test
	void hostReportsExpiringCertificatesAndTheCommandToRun() throws Exception {
		run(this.bundle, AUTHORITY.formatted(20) + "sh prepare.sh");
		assertThat(term(HOST)).isEqualTo(term("secrets/ca.pem"));
		assertThat(look("soon")).contains("the CA that signed ", "\"Replace the CAs\" in OPERATIONS.md", "exit 1")
			.doesNotContain("run renew.yml");
		assertThat(look("")).endsWith("exit 0\n");
		run(this.bundle, "rm -r secrets\n" + AUTHORITY.formatted(3650) + SIGN
				+ "sign host ca 20\nopenssl x509 -in secrets/ca.pem -out hosts/pg1/etc/pg-ha/tls/ca.crt\n");
		assertThat(look("soon")).containsPattern("host.pem expires on .*: run renew.yml");
	}

	/** etcdctl fails if an environment variable and a flag set the same option. */
	@Test
	void variablesForAnotherEtcdDoNotReachEtcdctl() throws Exception {
		String said = run(this.bundle, """
				printf '#!/bin/sh\\necho "$@"\\nenv | grep ETCDCTL | sort\\n' >etcdctl
				chmod 755 etcdctl
				ETCDCTL_ENDPOINTS=other:2379 ETCDCTL_COMMAND_TIMEOUT=1s PATH="$PWD:$PATH" \\
					sh hosts/pg1/usr/local/sbin/pg-ha-etcdctl member list
				""");
		assertThat(said).startsWith("--endpoints=https://127.0.0.1:2379 member list\n")
			.contains("ETCDCTL_CERT=/etc/pg-ha/tls/etcd.pem")
			.doesNotContain("ETCDCTL_ENDPOINTS", "ETCDCTL_COMMAND_TIMEOUT");
	}

	/** Runs the host's check on the files in this folder and returns the output. */
	private String look(String verb) throws Exception {
		return run(this.bundle, """
				sed "s|/etc/pg-ha/tls|$PWD/hosts/pg1/etc/pg-ha/tls|g" hosts/pg1/usr/local/sbin/pg-ha-certificates >look
				status=0; sh look %s 2>&1 || status=$?
				echo "exit $status"
				""".formatted(verb));
	}

	private String term(String file) throws Exception {
		return run(this.bundle, "openssl x509 -in " + file + " -noout -enddate");
	}

	private Path unpack(String name) throws IOException {
		Path target = this.folder.resolve(name);
		for (BundleFile file : Components.bundle(ExamplePlan.of(Design.SIMPLE), Map.of()).files().values()) {
			Path path = target.resolve(file.path());
			Files.createDirectories(path.getParent());
			Files.write(path, file.bytes());
		}
		return target;
	}

	private static String run(Path folder, String script) throws Exception {
		Path said = Files.createTempFile("said", ".txt");
		Process process = new ProcessBuilder("sh", "-ec", script).directory(folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(said.toFile())
			.start();
		assertThat(process.waitFor(Heavy.HANG_MINUTES, TimeUnit.MINUTES)).isTrue();
		String text = Files.readString(said, StandardCharsets.UTF_8);
		Files.delete(said);
		assertThat(process.exitValue()).as(text).isZero();
		return text;
	}

}
