package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.OnRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/**
 * Imports standalone servers while a client writes to them. Records the results in
 * {@code src/test/resources/records/import.json}.
 */
@Lab
@OnTheApplication
@OnRequest("lab.import")
class ImportIT {

	private final ClusterPlan plan = ImportDrills.plan();

	private final Stopwatch stopwatch = new Stopwatch("import");

	private Servers servers;

	@Autowired
	private MockMvcTester application;

	@TestFactory
	Stream<DynamicTest> drills() throws IOException {
		this.servers = Servers.boot(this.plan, 10);
		this.servers.add("old12", "192.0.2.62", Platform.DEBIAN_12);
		this.servers.add("old13", "192.0.2.63", Platform.DEBIAN_13);
		Map<String, String> answers = new HashMap<>(Persona.MONITORING.answers());
		answers.putAll(ImportDrills.CHANGES);
		Download download = Download.of(this.application, answers, ImportDrills.INVENTORY);
		Deployment deployment = new Deployment(this.servers, download, this.stopwatch).with(download, "new");
		deployment.unpackAndPrepare();
		deployment.install();
		this.servers.give("counting.py", Deployment.resource("/lab/writer.py"));
		this.servers.give("writer.py", Deployment.resource("/lab/either.py"));
		return ImportDrills.names().stream().map((name) -> DynamicTest.dynamicTest(name, () -> {
			String script = ImportDrills.script(name);
			ScriptedDrill.give(this.servers, script, ImportDrills.checksum(script));
			Command drill = this.servers.as(Servers.ANSIBLE + " bash drill.sh").within(3600);
			ScriptedDrill.record(ImportDrills.RECORD, this.plan.shape().id(), name, ScriptedDrill.run(this.servers,
					() -> this.stopwatch.part(name, drill::run), (host) -> this.plan.host(host).address().value()));
		}));
	}

	@AfterEach
	void end() {
		if (this.servers != null) {
			this.servers.close();
		}
	}

}
