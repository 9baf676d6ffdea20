package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.machine.Servers;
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

	private Servers servers;

	@Autowired
	private MockMvcTester application;

	@TestFactory
	Stream<DynamicTest> drills() throws IOException {
		this.servers = Servers.boot(DrillSeries.ONE_SERVER.plan(), 6);
		this.servers.give("changed.zip",
				DrillSeries.ONE_SERVER
					.download(this.application,
							Map.of("postgresqlSettings", Map.of("max_locks_per_transaction", "128")))
					.zip());
		this.servers.give("writer.py", Deployment.resource("/lab/writer.py"));
		return DrillSeries.ONE_SERVER.on(this.servers, this.application);
	}

	@AfterEach
	void end() {
		if (this.servers != null) {
			this.servers.close();
		}
	}

}
