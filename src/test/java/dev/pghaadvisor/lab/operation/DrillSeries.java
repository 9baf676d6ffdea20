package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.support.Command;
import org.junit.jupiter.api.DynamicTest;

import org.springframework.test.web.servlet.assertj.MockMvcTester;

/**
 * Scripts that run in order on one cluster. A series has a folder in
 * {@code src/test/resources} and a record in {@code records}, both named after it.
 */
enum DrillSeries implements Named {

	IMPORT(Map.of("existing-data", "other", "backups", "host", "pooler", "transaction"),
			Map.of("walDiskGb", 4, "importedRoles", List.of("shop shop"), "postgresqlSettings",
					Map.of("timezone", "Europe/Berlin")),
			List.of("busy", "import"), ".*import[.]yml|hosts/pg1/.*/(import.*|servers)[.]py"),

	ONE_SERVER(Map.of("hosts", "one", "backups", "host", "pooler", "transaction", "monitoring", "prometheus"),
			Map.of("walDiskGb", 4), List.of(),
			"(drill|reshape|replace|update)[.]yml|plays/apply-patroni[.]yml|hosts/pg1/etc/pg-ha/firewall[.]nft"),

	SWITCHOVER(Map.of("read-scaling", "now", "hosts", "three", "pooler", "transaction"), Map.of("walDiskGb", 4),
			List.of("switchover"),
			"(tasks/)?switchover[.]yml|hosts/pg1/.*/((switchover|handover|pooler)[.]py|pg-ha-pooler|.*[.]ini|haproxy[.]cfg)");

	private static final Path RESOURCES = Path.of("src/test/resources");

	private final Map<String, String> changes;

	private final Map<String, Object> inventory;

	/** The scripts in {@code lab} whose functions the drills use. */
	private final List<String> functions;

	/** The bundle's files whose change makes the record stale. */
	private final Pattern tested;

	DrillSeries(Map<String, String> changes, Map<String, Object> inventory, List<String> functions, String tested) {
		this.changes = changes;
		this.inventory = inventory;
		this.functions = functions;
		this.tested = Pattern.compile(tested);
	}

	ClusterPlan plan() {
		return Persona.MONITORING.plan(this.changes, this.inventory);
	}

	Path record() {
		return RESOURCES.resolve("records/" + id() + ".json");
	}

	List<String> names() throws IOException {
		return ScriptedDrill.names(RESOURCES.resolve(id()));
	}

	String checksum(String name) throws IOException {
		return ScriptedDrill.checksum(script(name), plan(), this.tested);
	}

	private String script(String name) throws IOException {
		StringBuilder script = new StringBuilder();
		for (String file : this.functions) {
			script.append(Files.readString(RESOURCES.resolve("lab/" + file + ".sh")));
		}
		return script + Files.readString(RESOURCES.resolve(id() + "/" + name + ".sh"));
	}

	/** Downloads the bundle, with additional inventory fields. */
	Download download(MockMvcTester application, Map<String, Object> more) {
		Map<String, String> answers = new HashMap<>(Persona.MONITORING.answers());
		answers.putAll(this.changes);
		Map<String, Object> fields = new HashMap<>(this.inventory);
		fields.putAll(more);
		return Download.of(application, answers, fields);
	}

	/** Installs the cluster, and returns a test for each script. */
	Stream<DynamicTest> on(Servers servers, MockMvcTester application) throws IOException {
		Stopwatch stopwatch = new Stopwatch(id());
		Download download = download(application, Map.of());
		Deployment deployment = new Deployment(servers, download, stopwatch).with(download, "new");
		deployment.unpackAndPrepare();
		deployment.install();
		ClusterPlan plan = plan();
		return names().stream().map((name) -> DynamicTest.dynamicTest(name, () -> {
			ScriptedDrill.give(servers, script(name), checksum(name));
			Command drill = servers.as(Servers.ANSIBLE + " bash drill.sh").within(3600);
			ScriptedDrill.record(record(), plan.shape().id(), name, ScriptedDrill.run(servers,
					() -> stopwatch.part(name, drill::run), (host) -> plan.host(host).address().value()));
		}));
	}

}
