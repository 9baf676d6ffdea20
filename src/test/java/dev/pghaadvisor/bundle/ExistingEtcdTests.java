package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.sun.net.httpserver.HttpServer;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Patroni's version must fit an existing etcd that has a password. */
class ExistingEtcdTests {

	private static final Sample PLAIN = Persona.BRANCH_OFFICE.sample()
		.with(Map.of("etcd", "existing"), Map.of("etcdEndpoints", List.of("http://etcd1.example.org:2379")));

	/** The third column has the requests that etcd refuses without a login. */
	@ParameterizedTest
	@CsvSource({ "4.0.7-3~deb13u1, 3.5.28, range list, complain", "4.1.0-1, 3.6.9, range, complain",
			"4.0.7-3, 3.4.42, range, complain", "4.0.7-3, 3.7.0, range, complain",
			"4.0.7-3, 3.5.16, range list, complain", "4.0.7-3, 3.5.27, range, note", "4.0.7-3, 3.6.8, range, note",
			"4.0.7-3, 3.6.9, nothing, ''", "4.0.8-1, 3.6.9, range list, ''", "4.0.10-1, 3.6.9, range list, ''",
			"4.1.1-1, 3.6.9, range list, ''" })
	@Requires({ Requirement.HOST_SHELL, Requirement.PYTHON })
	@Exhaustive
	@TimeLimited
	void thePreflightCheckJudgesThePair(String patroni, String version, String refused, String expected,
			@TempDir Path folder) throws IOException {
		HttpServer etcd = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		etcd.createContext("/", (exchange) -> {
			boolean refuses = refused.contains(exchange.getRequestURI().getPath().replaceAll(".*/", ""));
			byte[] body = (refuses ? "{\"error\":\"etcdserver: user name is empty\"}"
					: "{\"etcdserver\":\"" + version + "\"}")
				.getBytes(StandardCharsets.UTF_8);
			exchange.sendResponseHeaders(refuses ? 400 : 200, body.length);
			exchange.getResponseBody().write(body);
			exchange.close();
		});
		etcd.start();
		try {
			String preflight = PLAIN.bundle().files().get("hosts/pg1/preflight.sh").text();
			int start = preflight.indexOf("answering=\n");
			String check = preflight.substring(start, preflight.indexOf("\nesac\n", start) + "\nesac\n".length())
				.replace("etcd1.example.org:2379", "127.0.0.1:" + etcd.getAddress().getPort());
			Path aptCache = Files.writeString(folder.resolve("apt-cache"),
					"#!/bin/sh\necho 'Installed: (none)'; echo 'Candidate: " + patroni + "'\n");
			assertThat(aptCache.toFile().setExecutable(true)).isTrue();
			String said = Command
				.of("sh", "-euc",
						"claim=none; note() { echo \"note $*\"; }; complain() { echo \"complain $*\"; }\n" + check)
				.with("PATH", folder + ":" + System.getenv("PATH"))
				.in(folder)
				.run()
				.orThrow();
			assertThat(said.strip()).matches(expected.isEmpty() ? "" : expected + " Patroni .*packages: pgdg.*");
		}
		finally {
			etcd.stop(0);
		}
	}

	@Test
	void theAdviceWarnsUnlessPatroniIsCurrent() {
		String warning = "existing-etcd-password-needs-newer-patroni";
		assertThat(warnings("distribution")).contains(warning);
		assertThat(warnings("pgdg")).doesNotContain(warning);
	}

	private static List<String> warnings(String packages) {
		return Reviews.ADVISOR
			.consult(Map.of("etcd", "existing", "packages", packages), PLAIN.request().inventory().fields())
			.warnings()
			.stream()
			.map(Finding::rule)
			.toList();
	}

}
