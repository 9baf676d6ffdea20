package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.util.stream.Stream;

import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.shape.Platform;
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

	private Servers servers;

	@Autowired
	private MockMvcTester application;

	@TestFactory
	Stream<DynamicTest> drills() throws IOException {
		this.servers = Servers.boot(DrillSeries.IMPORT.plan(), 10);
		this.servers.add("old12", "192.0.2.62", Platform.DEBIAN_12);
		this.servers.add("old13", "192.0.2.63", Platform.DEBIAN_13);

		this.servers.give("counting.py", Deployment.resource("/lab/writer.py"));
		this.servers.give("writer.py", Deployment.resource("/lab/either.py"));
		return DrillSeries.IMPORT.on(this.servers, this.application);
	}

	@AfterEach
	void end() {
		if (this.servers != null) {
			this.servers.close();
		}
	}

}
