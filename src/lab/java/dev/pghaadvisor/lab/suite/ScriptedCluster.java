package dev.pghaadvisor.lab.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import dev.pghaadvisor.AdvisorApplication;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.lab.LabOption;
import dev.pghaadvisor.lab.client.JdbcProbe;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.Ansible;
import dev.pghaadvisor.lab.machine.Image;
import dev.pghaadvisor.lab.machine.S3Server;
import dev.pghaadvisor.lab.machine.SeaweedServer;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.PlanChoices;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.web.Forms;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A suite's machines. Scripts run on the admin's machine, and ask this class for what SSH
 * can't do.
 */
final class ScriptedCluster implements AutoCloseable {

	/** A Spring Boot site with JDBC, in the versions that the advisor itself uses. */
	private static final Pattern JARS = Pattern
		.compile("(postgresql|HikariCP|slf4j-api|commons-logging|jspecify|jakarta.annotation-api"
				+ "|micrometer-(observation|commons)|tomcat-embed-(core|el)|spring-(core|beans|context|aop|expression|jdbc|tx|web|webmvc)"
				+ "|flyway-(core|database-postgresql)|spring-boot-flyway|jackson-(annotations|core|databind)"
				+ "|spring-boot(-(autoconfigure|jdbc|sql|transaction|persistence|webmvc|web-server|servlet|tomcat|http-converter))?)"
				+ "-\\d.*[.]jar");

	private static final Duration LONGEST_SCRIPT = Duration.ofHours(2);

	/** Leaves room for 1 GB of data, its WAL, a restored copy and the previous data. */
	private static final int LARGEST_DISK_GB = 16;

	private final Map<String, String> addresses = new LinkedHashMap<>();

	private final Suite suite;

	private final MockMvcTester application;

	private final Platform platform;

	private final Servers servers;

	/** Boots the hosts of both sites, and unpacks the bundle in {@code ~/new}. */
	ScriptedCluster(Suite suite, MockMvcTester application) throws IOException {
		this.suite = suite;
		this.application = application;
		ClusterRequest request = LabOption.ZIP.given() ? requestIn(LabOption.ZIP.value()) : suite.request();
		Map<String, String> answers = new LinkedHashMap<>(request.answers());
		Platform wanted = Platform.of(LabOption.PLATFORM.given() ? LabOption.PLATFORM.value()
				: answers.getOrDefault("platform", Platform.DEBIAN_13.id()));
		this.platform = Ansible.of(LabOption.ANSIBLE.value(), wanted).hostsFor(wanted);
		answers.put("platform", this.platform.id());
		ClusterPlan plan = Advised
			.of(Recommendations.ADVISOR,
					new ClusterRequest(answers, request.inventory().fields(), request.rulesVersion()))
			.recommendation()
			.plan();
		Stream.concat(Stream.of(plan), OtherSite.of(plan).map(OtherSite::plan).stream())
			.flatMap((site) -> site.allHosts().stream())
			.forEach((host) -> this.addresses.put(host.name().value(), host.address().value()));
		int walDiskGb = Integer
			.parseInt(request.inventory().fields().getOrDefault("walDiskGb", LARGEST_DISK_GB).toString());
		System.out.println("Booting " + this.addresses.keySet() + " with " + this.platform.title());
		this.servers = Servers.boot(this.platform, this.addresses, plan.inventory().networkInterface().value(),
				Math.min(LARGEST_DISK_GB, 4 * walDiskGb), recommendedDisks(plan));
		this.servers.enclosure()
			.script("mkdir \"$2\"; cd \"$1\"; cp -r suites scripts releases \"$2\"; chmod -R a+rX \"$2\"",
					Suite.FOLDER.toAbsolutePath().getParent().toString(), this.servers.place("resources"));
		this.servers.give(AnswersYaml.NAME, JsonMapper.shared()
			.writeValueAsBytes(Map.of("answers", answers, "inventory", request.inventory().fields())));
		this.servers.give("seed", LabOption.SEED.value().getBytes(StandardCharsets.UTF_8));
		if (LabOption.ZIP.given()) {
			this.servers.give("answers.zip", Files.readAllBytes(Path.of(LabOption.ZIP.value())));
		}
		else {
			generate("answers", "full");
		}
		this.servers
			.as("unzip -q answers.zip -d first && ln -s first new && cp resources/scripts/writer.py . && : >request")
			.run()
			.orThrow();
	}

	private static String[] recommendedDisks(ClusterPlan plan) {
		return plan.advice().settings().value(PlanChoices.OWN_ETCD_DISK)
				? new String[] { "/var/lib/pgbackrest", "/var/lib/etcd" } : new String[] { "/var/lib/pgbackrest" };
	}

	private static ClusterRequest requestIn(String zip) throws IOException {
		try (ZipFile files = new ZipFile(zip)) {
			ZipEntry answers = files.stream()
				.filter((entry) -> entry.getName().matches("[^/]+/" + AnswersYaml.NAME))
				.findFirst()
				.orElseThrow(() -> new IllegalArgumentException(zip + " has no " + AnswersYaml.NAME));
			return AnswersYaml.read(answers.getName(), files.getInputStream(answers).readAllBytes()).request();
		}
	}

	Output run(String script, Path log) throws IOException, InterruptedException {
		Command command = this.servers
			.as(Servers.ANSIBLE + " bash resources/suites/run.sh " + this.suite.name() + " " + script);
		Process process = command.start(ProcessBuilder.Redirect.to(log.toFile()));
		try {
			serve(LONGEST_SCRIPT, process::isAlive);
		}
		finally {
			process.destroyForcibly();
		}
		return new Output(command, process.waitFor(), new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
	}

	/** Answers the requests of the shell function {@code lab}. */
	void serve(Duration limit, BooleanSupplier needed) throws IOException, InterruptedException {
		Instant end = Instant.now().plus(limit);
		while (needed.getAsBoolean() && Instant.now().isBefore(end)) {
			String request = new String(this.servers.take("request"), StandardCharsets.UTF_8);
			if (request.endsWith("\n")) {
				perform(List.of(request.strip().split(" ")));
				this.servers.give("request", new byte[0]);
			}
			Thread.sleep(200);
		}
	}

	private void perform(List<String> words) throws IOException {
		String name = (words.size() > 1) ? words.get(1) : "";
		switch (words.get(0)) {
			case "power-off" -> {
				List<String> hosts = words.subList(1, words.size());
				// Killing a host takes a moment, in which the next one must not answer.
				hosts.stream().skip(1).forEach(this.servers.network()::cut);
				hosts.forEach(this.servers::powerOff);
			}
			case "power-on" -> {
				this.servers.powerOn(name, this.addresses.get(name));
				if (words.contains("offline")) {
					this.servers.network().unconfigure(name);
				}
			}
			case "connect" -> this.servers.network().configure(name, this.addresses.get(name) + "/24");
			case "freeze" -> this.servers.machine(name).pause();
			case "thaw" -> this.servers.machine(name).resume();
			case "replace" -> this.servers.replace(name, this.addresses.get(name));
			case "cut" -> this.servers.network().cut(name);
			case "heal" -> this.servers.network().heal(name);
			case "add" -> {
				this.addresses.put(name, words.get(2));
				this.servers.add(name, words.get(2), (words.size() > 3) ? Platform.of(words.get(3)) : this.platform);
			}
			case "jdbc" -> this.servers.give("connected",
					this.servers.enclosure()
						.command("sh", "-c", "cd \"$0\" && xargs -a urls ip netns exec client \"$@\" 2>&1",
								this.servers.place(""), System.getProperty("java.home") + "/bin/java", "-cp",
								origin(JdbcProbe.class) + ":"
										+ origin(ClassUtils.resolveClassName("org.postgresql.Driver", null)),
								JdbcProbe.class.getName())
						.run()
						.text()
						.getBytes(StandardCharsets.UTF_8));
			case "jars" -> {
				for (String entry : System.getProperty("java.class.path").split(":")) {
					Path jar = Path.of(entry);
					if (JARS.matcher(jar.getFileName().toString()).matches()) {
						this.servers.give(jar.getFileName().toString(), Files.readAllBytes(jar));
					}
				}
			}
			case "update" -> update(name.isEmpty() ? "new" : name);
			case "bundle" -> generate(name, (words.size() > 2) ? words.get(2) : "full");
			case "change" -> change(name);
			case "packages" -> this.servers.give("extra.tar",
					Files.readAllBytes(Image.server(this.platform).extra(name, words.subList(2, words.size()))));
			case "collector" -> ReviewStep.giveTools(this.servers);
			case "review" -> ReviewStep.review(this.servers, words.subList(1, words.size()));
			case "s3proxy" -> S3Server.start(this.servers);
			case "seaweedfs" -> SeaweedServer.start(this.servers);
			default -> throw new IllegalArgumentException(
					"The lab can't " + words.get(0) + ". src/lab/README.md lists its verbs.");
		}
	}

	/** Turns the admin's NAME.yaml into NAME.zip. */
	private void generate(String name, String files) {
		ClusterRequest request = AnswersYaml.read(name + ".yaml", this.servers.take(name + ".yaml")).request();
		Map<String, Object> body = new HashMap<>(
				Map.of("answers", request.answers(), "inventory", request.inventory().fields()));
		if (request.rulesVersion() != null) {
			body.put("rulesVersion", request.rulesVersion());
		}
		this.servers.give(name + ".zip", Download.ofBody(this.application, body, files).zip());
	}

	/** Downloads the change from the admin's running.yaml to NAME.yaml as NAME.zip. */
	private void change(String name) {
		MvcTestResult result = Forms.post(this.application, "/change", "download", "yes", "running",
				new String(this.servers.take("running.yaml"), StandardCharsets.UTF_8), "wanted",
				new String(this.servers.take(name + ".yaml"), StandardCharsets.UTF_8));
		assertThat(result).hasStatusOk().hasContentType("application/zip");
		this.servers.give(name + ".zip", result.getResponse().getContentAsByteArray());
	}

	/**
	 * Runs the command line's bundle in one of the admin's folders, and leaves its output
	 * in ~/preview.
	 */
	private void update(String folder) {
		String said = this.servers.enclosure()
			.command("sh", "-c", """
					cd "$0"/main-* && "$@" bundle 2>&1
					echo "exit $?"
					chown -hR --reference=. .
					""", this.servers.place(folder), System.getProperty("java.home") + "/bin/java",
					"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
					AdvisorApplication.class.getName())
			.within(300)
			.run()
			.text();
		this.servers.give("preview", said.getBytes(StandardCharsets.UTF_8));
	}

	private static String origin(Class<?> type) {
		return type.getProtectionDomain().getCodeSource().getLocation().getPath();
	}

	void saveJournals(Path folder) throws IOException {
		for (String name : this.addresses.keySet()) {
			Files.writeString(folder.resolve(name + ".journal.log"), this.servers.journal(name));
		}
	}

	String shell() {
		return String.join(" ", this.servers.person());
	}

	@Override
	public void close() {
		this.servers.close();
	}

}
