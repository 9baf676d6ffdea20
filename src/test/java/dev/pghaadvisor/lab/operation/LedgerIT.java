package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.support.OnRequest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests strict synchronous mode, the reporting replica and preloaded libraries on one
 * cluster.
 */
@Lab
@OnTheApplication
@OnRequest("lab.ledger")
class LedgerIT {

	@Autowired
	private MockMvcTester application;

	@Test
	void strictModeReportingReplicaAndPreloadedLibrariesWork() throws IOException {
		try (Servers servers = Servers.boot(Persona.LEDGER.plan())) {
			Deployment deployment = new Deployment(servers,
					Download.of(this.application, Persona.LEDGER.answers(),
							Map.of("preloadLibraries", List.of("pg_stat_statements", "auto_explain"))),
					new Stopwatch(Persona.LEDGER.shape()));
			deployment.unpackAndPrepare();
			deployment.install();
			deployment.verify();
			servers.give("writer.py", Deployment.resource("/lab/writer.py"));
			servers.give("ledger.sh",
					(Files.readString(Path.of("src/test/resources/lab/add-ons.sh"))
							+ Files.readString(Path.of("src/test/resources/lab/ledger.sh")))
						.getBytes(StandardCharsets.UTF_8));

			String said = servers
				.as("ln -s . new && cp main-*/secrets/ca.crt . && " + Servers.ANSIBLE + " bash ledger.sh")
				.within(900)
				.run()
				.orThrow();

			System.out.println(said);
			assertThat(said).contains("= done");
		}
	}

}
