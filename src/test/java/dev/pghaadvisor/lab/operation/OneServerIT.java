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
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.OnRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/**
 * Installs one server, then restarts, updates and restores it while a client writes.
 * Records the results in {@code src/test/resources/records/one-server.json}.
 */
@Lab
@OnTheApplication
@OnRequest("lab.one-server")
class OneServerIT {

	private final ClusterPlan plan = OneServerDrills.plan();

	private final Stopwatch stopwatch = new Stopwatch("one server");

	private Servers servers;

	@Autowired
	private MockMvcTester application;

	@TestFactory
	Stream<DynamicTest> drills() throws IOException {
		this.servers = Servers.boot(this.plan, 6);
		Map<String, String> answers = new HashMap<>(Persona.MONITORING.answers());
		answers.putAll(OneServerDrills.CHANGES);
		Download download = Download.of(this.application, answers, OneServerDrills.INVENTORY);
		Deployment deployment = new Deployment(this.servers, download, this.stopwatch).with(download, "new");
		deployment.unpackAndPrepare();
		deployment.install();
		Map<String, Object> changed = new HashMap<>(OneServerDrills.INVENTORY);
		changed.put("postgresqlSettings", Map.of("max_locks_per_transaction", "128"));
		this.servers.give("changed.zip", Download.of(this.application, answers, changed).zip());
		this.servers.give("writer.py", Deployment.resource("/lab/writer.py"));
		return OneServerDrills.names().stream().map((name) -> DynamicTest.dynamicTest(name, () -> {
			String script = OneServerDrills.script(name);
			ScriptedDrill.give(this.servers, script, OneServerDrills.checksum(script));
			Command drill = this.servers.as(Servers.ANSIBLE + " bash drill.sh").within(1800);
			ScriptedDrill.record(OneServerDrills.RECORD, this.plan.shape().id(), name, ScriptedDrill.run(this.servers,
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
