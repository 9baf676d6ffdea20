package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.OnRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/**
 * Switches between two sites or servers while a client writes, and loses one of them.
 * Records the results in {@code src/test/resources/records/standby.json}.
 */
@Lab
@OnTheApplication
@OnRequest("lab.standby")
class StandbyIT {

	private final StandbyDrills drills = StandbyDrills
		.valueOf(System.getProperty("lab.standby").toUpperCase(Locale.ROOT));

	private final Stopwatch stopwatch = new Stopwatch(this.drills.id());

	private Servers servers;

	@Autowired
	private MockMvcTester application;

	@TestFactory
	Stream<DynamicTest> drills() throws IOException {
		ClusterPlan first = this.drills.plan();
		Map<String, String> addresses = new LinkedHashMap<>();
		Stream.of(first, OtherSite.of(first).orElseThrow().plan())
			.flatMap((plan) -> plan.allHosts().stream())
			.forEach((host) -> addresses.put(host.name().value(), host.address().value()));
		this.servers = Servers.boot(first.shape().platform(), addresses, first.inventory().networkInterface().value(),
				10);
		Download download = Download.of(this.application, this.drills.answers(), StandbyDrills.INVENTORY);
		Deployment deployment = new Deployment(this.servers, download, this.stopwatch).with(download, "new");
		deployment.unpackAndPrepare();
		deployment.install();
		this.servers.give("writer.py", Deployment.resource("/lab/writer.py"));
		return this.drills.names().stream().map((name) -> DynamicTest.dynamicTest(name, () -> {
			String script = StandbyDrills.script(name);
			ScriptedDrill.give(this.servers, script, this.drills.checksum(script));
			Command drill = this.servers.as(Servers.ANSIBLE + " bash drill.sh").within(3600);
			ScriptedDrill.record(StandbyDrills.RECORD, this.drills.id(), name,
					ScriptedDrill.run(this.servers, () -> this.stopwatch.part(name, drill::run), addresses::get));
		}));
	}

	@AfterEach
	void end() {
		if (this.servers != null) {
			this.servers.close();
		}
	}

}
