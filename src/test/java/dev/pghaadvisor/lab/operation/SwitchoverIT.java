package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.support.OnRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/**
 * Switches over under pgbench in the full design with the transaction pooler. Also
 * interrupts switchovers and cuts the power during them.
 */
@Lab
@OnTheApplication
@OnRequest("lab.switchover")
class SwitchoverIT {

	@AutoClose
	private Servers servers;

	@Autowired
	private MockMvcTester application;

	@TestFactory
	Stream<DynamicTest> drills() throws IOException {
		this.servers = Servers.boot(DrillSeries.SWITCHOVER.plan(), 6);
		this.servers.give("changed.zip",
				DrillSeries.SWITCHOVER
					.download(this.application,
							Map.of("postgresqlSettings", Map.of("max_locks_per_transaction", "128")))
					.zip());
		return DrillSeries.SWITCHOVER.on(this.servers, this.application);
	}

}
