package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Searches everything that git would add for passwords and keys. */
@Requires({ Requirement.SHELL, Requirement.GIT })
@Exhaustive
class SecretsInGitIT {

	private static final String OWN_CA = """
			mkdir ca
			openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=own -keyout ca/ca.key \\
				-addext keyUsage=critical,keyCertSign -out ca/ca.crt
			""";

	@TempDir
	private Path folder;

	@Test
	void twoSitesWithAnOlderBundleAndNewPasswords() throws IOException {
		Bundle bundle = Sample.STANDBY.bundle();
		BundleFolders.unpack(this.folder.resolve("old"), bundle);
		check(bundle,
				"sh ../old/prepare.sh; sh prepare.sh --from ../old; sh prepare.sh --rotate; sh prepare.sh --take");
	}

	@Test
	void credentialsThatUsersSupply() throws IOException {
		check(Persona.BRANCH_OFFICE.sample()
			.with(Map.of("backups", "s3", "existing-data", "other"),
					Sample.EXISTING_ETCD.request().inventory().fields())
			.bundle(),
				OWN_CA + """
						mkdir -p secrets/etcd
						for name in s3-key s3-secret source etcd/username etcd/password; do openssl rand -hex 24 >secrets/$name; done
						cp ca/ca.key secrets/etcd/client.key
						cp ca/ca.crt secrets/etcd/client.crt
						git add .
						sh prepare.sh --ca ca
						grep -rqFf secrets/etcd/password hosts
						""");
	}

	@Test
	void signingRequestsOnRhelWithTheUsersOwnIgnoreFile() throws IOException {
		check(Sample.RHEL.bundle(), "printf mine >.gitignore; sh prepare.sh --csr; grep -x mine .gitignore");
	}

	@Test
	void warnsAboutTrackedSecrets() throws IOException {
		BundleFolders.unpack(this.folder.resolve("cluster"), Sample.RHEL.bundle());
		assertThat(shell("git init -q ..; git add .; sh prepare.sh")).doesNotContain("git tracks");
		String said = shell("git add -f .; sh prepare.sh");
		assertThat(said).contains("git tracks");
		shell(said.lines().filter((line) -> line.startsWith("  cd ")).findFirst().orElseThrow());
		assertThat(shell("test -s secrets/application; git ls-files")).doesNotContain("secrets/", ".pem",
				"patroni_env");
	}

	@Test
	void ignoresEverySecretThatAComponentDeclares() throws IOException {
		List<String> secrets = Sample.all()
			.stream()
			.flatMap(
					(sample) -> Cluster.of(sample.plan(), Components.all().stream().map(Component.class::cast).toList())
						.hosts()
						.stream())
			.flatMap((host) -> host.secrets().stream())
			.map((file) -> "hosts/any" + file.path())
			.distinct()
			.toList();
		BundleFolders.unpack(this.folder.resolve("cluster"), Sample.RHEL.bundle());
		assertThat(shell("git init -q; git check-ignore " + String.join(" ", secrets)).lines()).containsAll(secrets);
	}

	private void check(Bundle bundle, String script) throws IOException {
		Path cluster = BundleFolders.unpack(this.folder.resolve("cluster"), bundle);
		shell("git init -q\n" + script + "\ngit add .");
		assertThat(shell("git ls-files").lines()).containsAll(bundle.files().keySet());
		List<String> passwords = BundleFolders.content(cluster.resolve("secrets"))
			.values()
			.stream()
			.map(String::strip)
			.filter((text) -> text.matches("[0-9a-f]{48}"))
			.toList();
		assertThat(passwords).hasSizeGreaterThanOrEqualTo(4);
		Files.writeString(this.folder.resolve("wanted"), "PRIVATE KEY-----\n" + String.join("\n", passwords));
		assertThat(shell("git grep --cached -lF -f ../wanted || test $? = 1")).isEmpty();
	}

	private String shell(String script) {
		Map<String, String> environment = new HashMap<>(
				Map.of("PATH", System.getenv().getOrDefault("PATH", ""), "GIT_CONFIG_GLOBAL", "/dev/null"));
		Requirement.SHELL.addTo(environment);
		return new Command(List.of("sh", "-ec", script), environment, this.folder.resolve("cluster"), 300).run()
			.orThrow();
	}

}
