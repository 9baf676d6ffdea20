package dev.pghaadvisor.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/**
 * Runs the scripts in {@code src/test/resources/upgrades} on clusters with add-ons, and
 * records the measurements in {@code docs/upgrades.json}.
 */
@Lab
@OnTheApplication
@OnRequest("lab.upgrades")
class UpgradeIT {

	@Autowired
	private MockMvcTester application;

	enum Upgrade implements Named {

		/**
		 * Upgrades from the version in Debian 12's main archive to the one in its
		 * security archive.
		 */
		MINOR,

		/**
		 * Upgrades from PostgreSQL 17 on Debian 13 to 18 on Debian 14, rolls back, and
		 * upgrades again.
		 */
		MAJOR,

		/**
		 * Updates an extension whose package only contains the latest library, and breaks
		 * what verify.yml must notice.
		 */
		EXTENSIONS

	}

	static Stream<Upgrade> upgrade() {
		return EvidenceIT.words("lab.upgrades").stream().map((name) -> Named.of(Upgrade.class, name));
	}

	@ParameterizedTest
	@MethodSource
	void upgrade(Upgrade upgrade) throws IOException {
		if (upgrade == Upgrade.MINOR) {
			run(upgrade, Map.of("platform", "debian-12", "read-scaling", "now", "hosts", "three"), "15",
					"bookworm-security", List.of("postgresql-15", "libpq5", "haproxy", "pgbouncer"));
		}
		else if (upgrade == Upgrade.EXTENSIONS) {
			run(upgrade, Map.of(), "17", "trixie", List.of());
		}
		else {
			run(upgrade, Map.of("platform", "debian-14", "packages", "mirror", "postgresql", "17"), "18", "trixie",
					List.of("postgresql-17"));
		}
	}

	private void run(Upgrade upgrade, Map<String, String> changes, String target, String suite, List<String> packages)
			throws IOException {
		Map<String, String> answers = new HashMap<>(Persona.WIKI.answers());
		answers.putAll(changes);
		ClusterPlan plan = Persona.WIKI.plan(changes, Map.of());
		byte[] extra = packages.isEmpty() ? new byte[0] : Files
			.readAllBytes(Image.server(plan.shape().platform().distribution().standard()).extra(suite, packages));
		try (Servers servers = Servers.boot(plan)) {
			Deployment deployment = new Deployment(servers, Download.of(this.application, answers),
					new Stopwatch(upgrade.id()));
			deployment.unpackAndPrepare();
			answers.put("postgresql", target);
			servers.give("new.zip", Download.of(this.application, answers).zip());
			servers.as("unzip -q new.zip -d new").run().orThrow();
			servers.give("extra.tar", extra);
			servers.give("writer.py", Deployment.resource("/lab/writer.py"));
			servers.give("upgrades.sh", Deployment.resource("/lab/upgrades.sh"));
			ScriptedDrill.give(servers, Path.of("src/test/resources/upgrades", upgrade.id() + ".sh"));
			System.out.println("Follow ~/played.log here: " + String.join(" ", servers.person()));
			ScriptedDrill.record(Path.of("docs/upgrades.json"), plan.shape().id(), upgrade.id(),
					servers.as(Servers.ANSIBLE + " bash drill.sh").within(7200).run());
		}
	}

}
