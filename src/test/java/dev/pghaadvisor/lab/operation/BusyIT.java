package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.SeaweedServer;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.lab.record.EvidenceIT;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.OnRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/**
 * Runs the scripts in {@code src/test/resources/busy} on a cluster with 1 GB of random
 * data and backups in S3. Records the results in
 * {@code src/test/resources/records/busy.json}.
 */
@Lab
@OnTheApplication
@OnRequest("lab.busy")
class BusyIT {

	/** The bundle that commit c7441740 generates for the same answers. */
	private static final Path EARLIER = Path.of("src/test/resources/stored/bundle-with-backups.zip");

	/** Leaves room for the WAL, the restored copy and the previous data. */
	private static final int DISK_GB = 16;

	private final ClusterPlan plan = BusyDrills.plan();

	private final Stopwatch stopwatch = new Stopwatch("busy database");

	private Servers servers;

	@Autowired
	private MockMvcTester application;

	@TestFactory
	Stream<DynamicTest> drills() throws IOException {
		this.servers = Servers.boot(this.plan, DISK_GB);
		SeaweedServer.start(this.servers);
		this.servers
			.as("mkdir -p main-simple/secrets && cd main-simple/secrets && cp ~/s3-ca.crt ."
					+ " && echo lab-key >s3-key && echo lab/secret+1 >s3-secret")
			.run()
			.orThrow();
		Deployment earlier = new Deployment(this.servers, new Download("main-simple", Files.readAllBytes(EARLIER)),
				this.stopwatch);
		earlier.unpackAndPrepare();
		earlier.install();
		this.servers.give("new.zip", Download.of(this.application, BusyDrills.answers(), BusyDrills.INVENTORY).zip());
		this.servers.give("writer.py", Deployment.resource("/lab/writer.py"));
		this.servers.as("unzip -q new.zip -d new").run().orThrow();
		return BusyDrills.names()
			.stream()
			.filter((name) -> name.startsWith("01-") || EvidenceIT.DRILLS.isEmpty() || EvidenceIT.DRILLS.contains(name))
			.map((name) -> DynamicTest.dynamicTest(name, () -> run(name)));
	}

	@AfterEach
	void end() {
		if (this.servers != null) {
			this.servers.close();
		}
	}

	private void run(String name) throws IOException {
		String script = BusyDrills.script(name);
		ScriptedDrill.give(this.servers, script, BusyDrills.checksum(script));
		Command drill = this.servers.as(Servers.ANSIBLE + " DIRECT=" + this.plan.unpooled().port() + " bash drill.sh")
			.within(3600);
		ScriptedDrill.record(BusyDrills.RECORD, this.plan.shape().id(), name, this.stopwatch.part(name, drill::run));
	}

}
