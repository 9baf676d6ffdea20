package dev.pghaadvisor.lab.operation;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.SeaweedServer;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.OnRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/**
 * Changes the settings, design and hosts of running clusters while a client writes. Each
 * bundle comes from the previous one's answers.yaml, as a user's would. Records the
 * results in {@code src/test/resources/records/reshape.json}.
 */
@Lab
@OnTheApplication
@OnRequest("lab.reshape")
class ReshapeIT {

	private static final List<String> ALL_ROLES = List.of("postgresql", "etcd", "haproxy");

	private final Stopwatch stopwatch = new Stopwatch("changing shape");

	private ReshapeDrills drills;

	private Servers servers;

	@Autowired
	private MockMvcTester application;

	@TestFactory
	Stream<DynamicTest> growing() throws IOException {
		boot(ReshapeDrills.GROWING, 8);
		SeaweedServer.start(this.servers);
		this.servers
			.as("mkdir -p first/main-simple/secrets && cd first/main-simple/secrets && cp ~/s3-ca.crt . && echo lab-key >s3-key && echo lab/secret+1 >s3-secret")
			.run()
			.orThrow();
		Download earlier = new Download("main-simple",
				Files.readAllBytes(Path.of("src/test/resources/stored/bundle-with-backups.zip")));
		Deployment deployment = new Deployment(this.servers, earlier, this.stopwatch).with(earlier, "first");
		deployment.unpackAndPrepare();
		deployment.install();
		Download own = give("own", earlier,
				Map.of("postgresqlSettings",
						Map.of("work_mem", "32MB", "lock_timeout", "7s", "app.note", "it's {{ 1 + 1 }} $HOME #1"),
						"pgHba", List.of("hostssl postgres app 192.0.2.9/32 scram-sha-256"), "logicalSlots",
						List.of("feed app test_decoding")));
		give("typo", own, Map.of("postgresqlSettings", Map.of("timezone", "Europe/Berlinn")));
		List<Map<String, Object>> three = Stream.of("pg1", "pg2", "pg3").map((name) -> host(name, ALL_ROLES)).toList();
		Download full = give("full", own, Map.of("hosts", three, "postgresqlSettings", Map.of("work_mem", "32MB")));
		Download four = give("four", full,
				Map.of("hosts", Stream.concat(three.stream(), Stream.of(host("pg4", List.of("postgresql")))).toList()));
		for (String leaving : List.of("pg1", "pg2", "pg3")) {
			give("without-" + leaving, four,
					Map.of("logicalSlots", List.of(), "hosts",
							Stream.of("pg1", "pg2", "pg3", "pg4")
								.filter((name) -> !name.equals(leaving))
								.map((name) -> host(name, ALL_ROLES))
								.toList()));
		}
		return scripts();
	}

	@TestFactory
	Stream<DynamicTest> existingEtcd() throws IOException {
		boot(ReshapeDrills.EXISTING_ETCD, 4);
		List<Map<String, Object>> two = Stream.of("pg1", "pg2")
			.map((name) -> host(name, List.of("postgresql")))
			.toList();
		Download first = Download.of(this.application, Persona.MONITORING.answers(),
				Map.of("hosts", two, "etcdEndpoints", "https://192.0.2.51:2379", "etcdNamespace", "patroni"));
		this.servers.give("first.zip", first.zip());
		this.servers
			.as("unzip -q first.zip -d first && mkdir first/main-simple/secrets && : >first/main-simple/secrets/application")
			.run()
			.orThrow();
		Download full = give("full", first, hosts("pg1", "pg2", "lb1", "lb2"));
		Download more = give("more", full, hosts("pg1", "pg2", "pg3", "lb1", "lb3"));
		give("without-pg1", more, hosts("pg2", "pg3", "lb1", "lb3"));
		give("without-pg2", more, hosts("pg1", "pg3", "lb1", "lb3"));
		return scripts();
	}

	@AfterEach
	void end() {
		if (this.servers != null) {
			this.servers.close();
		}
	}

	private void boot(ReshapeDrills chosen, int diskGb) {
		this.drills = chosen;
		this.servers = Servers.boot(Platform.DEBIAN_13, chosen.addresses(), "eth0", diskGb);
		this.servers.give("writer.py", Deployment.resource("/lab/writer.py"));
		this.servers.as("ln -s first new").run().orThrow();
	}

	/** Database hosts and dedicated proxies, without etcd. */
	private Map<String, Object> hosts(String... names) {
		return Map.of("hosts",
				Stream.of(names)
					.map((name) -> host(name, List.of(name.startsWith("lb") ? "haproxy" : "postgresql")))
					.toList());
	}

	private Map<String, Object> host(String name, List<String> roles) {
		return Map.of("name", name, "address", this.drills.addresses().get(name), "roles", roles);
	}

	/**
	 * Changes fields of a bundle's inventory, and saves the resulting bundle as NAME.zip.
	 */
	private Download give(String name, Download from, Map<String, Object> changes) throws IOException {
		ClusterRequest saved;
		try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(from.zip()))) {
			String path = "";
			while (!path.equals(from.folder() + "/" + AnswersYaml.NAME)) {
				path = zip.getNextEntry().getName();
			}
			saved = AnswersYaml.read(AnswersYaml.NAME, zip.readAllBytes()).request();
		}
		Map<String, Object> inventory = new HashMap<>(saved.inventory());
		inventory.putAll(changes);
		Download next = Download.ofBody(this.application,
				Map.of("answers", saved.answers(), "inventory", inventory, "rulesVersion", saved.rulesVersion()));
		this.servers.give(name + ".zip", next.zip());
		return next;
	}

	private Stream<DynamicTest> scripts() throws IOException {
		return this.drills.names().stream().map((name) -> DynamicTest.dynamicTest(name, () -> {
			String script = this.drills.script(name);
			ScriptedDrill.give(this.servers, script, ReshapeDrills.checksum(script));
			Command drill = this.servers.as(Servers.ANSIBLE + " bash drill.sh").within(3600);
			ScriptedDrill.record(ReshapeDrills.RECORD, this.drills.id(), name, ScriptedDrill.run(this.servers,
					() -> this.stopwatch.part(name, drill::run), this.drills.addresses()::get));
		}));
	}

}
