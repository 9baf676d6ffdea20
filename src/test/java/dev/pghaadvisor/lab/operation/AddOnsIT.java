package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.S3Server;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.lab.record.EvidenceIT;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.OnRequest;
import dev.pghaadvisor.support.Output;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/**
 * Runs the scripts in {@code src/test/resources/add-ons} on a cluster with a pooler,
 * backups and monitoring. Records the results in
 * {@code src/test/resources/records/add-ons.json}.
 */
@Lab
@OnTheApplication
@OnRequest("lab.add-ons")
class AddOnsIT {

	private static final Path SCRIPTS = Path.of("src/test/resources/add-ons");

	private static final Path RECORD = Path.of("src/test/resources/records/add-ons.json");

	private final Persona persona = Persona.of(System.getProperty("lab.add-ons"));

	private final ClusterPlan plan = this.persona.plan();

	private final Stopwatch stopwatch = new Stopwatch(this.persona.shape());

	private Servers servers;

	@Autowired
	private MockMvcTester application;

	@TestFactory
	Stream<DynamicTest> drills() throws IOException {
		this.servers = Servers.boot(this.plan);
		Map<String, String> without = new HashMap<>(this.persona.answers());
		without.keySet().removeAll(List.of("pooler", "backups", "monitoring"));
		// The WAL queue is limited to half of this space, and one drill exceeds that
		// limit.
		Map<String, Object> inventory = Map.of("walDiskGb", 1, "s3Endpoint", S3Server.ENDPOINT, "s3Bucket", "backups");
		Deployment deployment = new Deployment(this.servers, Download.of(this.application, without, inventory),
				this.stopwatch);
		deployment.unpackAndPrepare();
		deployment.install();
		if (this.plan.shape().addOns().s3()) {
			S3Server.start(this.servers);
		}
		this.servers.give("add-ons.zip", Download.of(this.application, this.persona.answers(), inventory).zip());
		this.servers.give("writer.py", Deployment.resource("/lab/writer.py"));
		this.servers.as("unzip -q add-ons.zip -d new").run().orThrow();
		return Files.list(SCRIPTS)
			.map((script) -> script.getFileName().toString().replace(".sh", ""))
			.filter((name) -> name.startsWith("01-") || EvidenceIT.DRILLS.isEmpty() || EvidenceIT.DRILLS.contains(name))
			.sorted()
			.map((name) -> DynamicTest.dynamicTest(name,
					() -> ScriptedDrill.record(RECORD, this.persona.shape(), name, run(name))));
	}

	@AfterEach
	void end() {
		if (this.servers != null) {
			this.servers.close();
		}
	}

	private Output run(String name) throws IOException {
		ScriptedDrill.give(this.servers, Files.readString(SCRIPTS.resolve(name + ".sh")));
		Command script = this.servers.as(Servers.ANSIBLE + " DIRECT=" + this.plan.unpooled().port() + " bash drill.sh")
			.within(1500);
		return ScriptedDrill.run(this.servers, () -> this.stopwatch.part(name, script::run),
				(host) -> this.plan.host(host).address().value());
	}

}
