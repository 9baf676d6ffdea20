package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.Image;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.lab.record.EvidenceIT;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.support.OnRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/**
 * Runs the scripts in {@code src/test/resources/upgrades} on clusters with add-ons, and
 * records the measurements in {@code src/test/resources/records/upgrades.json}.
 */
@Lab
@OnTheApplication
@OnRequest("lab.upgrades")
class UpgradeIT {

	/** Leaves room for both versions' data, the WAL and a restored copy. */
	private static final int DISK_GB = 16;

	@Autowired
	private MockMvcTester application;

	static Stream<UpgradeDrill> upgrade() {
		return EvidenceIT.words("lab.upgrades").stream().map((name) -> Named.of(UpgradeDrill.class, name));
	}

	@ParameterizedTest
	@MethodSource
	void upgrade(UpgradeDrill upgrade) throws IOException {
		Map<String, String> answers = new HashMap<>(Persona.WIKI.answers());
		answers.putAll(upgrade.changes);
		ClusterPlan plan = upgrade.plan();
		byte[] extra = upgrade.packages.isEmpty() ? new byte[0] : Files.readAllBytes(
				Image.server(plan.shape().platform().distribution().standard()).extra(upgrade.suite, upgrade.packages));
		try (Servers servers = Servers.boot(plan, DISK_GB)) {
			Deployment deployment = new Deployment(servers, Download.of(this.application, answers),
					new Stopwatch(upgrade.id()));
			deployment.unpackAndPrepare();
			answers.put("postgresql", upgrade.target);
			servers.give("new.zip", Download.of(this.application, answers).zip());
			servers.as("unzip -q new.zip -d new").run().orThrow();
			servers.give("extra.tar", extra);
			servers.give("writer.py", Deployment.resource("/lab/writer.py"));
			ScriptedDrill.give(servers, upgrade.script(), upgrade.checksum());
			System.out.println("Follow ~/played.log here: " + String.join(" ", servers.person()));
			ScriptedDrill.record(UpgradeDrill.RECORD, plan.shape().id(), upgrade.id(),
					servers.as(Servers.ANSIBLE + " bash drill.sh").within(7200).run());
		}
	}

}
