package dev.pghaadvisor.lab.record;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import dev.pghaadvisor.AdvisorApplication;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.LabOption;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.drill.Drill;
import dev.pghaadvisor.lab.drill.Stage;
import dev.pghaadvisor.lab.machine.Feed;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.support.Command;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs two advisor instances behind HAProxy, configured as in docs/run.md. Both instances
 * store reports in a cluster deployed from a bundle. The results are saved in
 * src/lab/records/own-advice.json.
 */
@Lab
@OnTheApplication
class OwnAdviceIT {

	private static final Path RECORD = Path.of("src/lab/records/own-advice.json");

	private static final String BALANCER = "192.0.2.50";

	private static final List<String> INSTANCES = List.of("192.0.2.51", "192.0.2.52");

	/**
	 * The name used for both the advisor's role and its database. The bundle creates
	 * both.
	 */
	private static final String ROLE = "advisor";

	private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

	@Autowired
	private MockMvcTester application;

	private final List<Creation> creations = new ArrayList<>();

	private final Map<String, Object> record = new LinkedHashMap<>();

	/**
	 * One attempt to create a report.
	 *
	 * @param status the HTTP status, or {@code none} if there was no response
	 * @param detail the report's token, if the report was created
	 */
	private record Creation(double began, double ended, String status, String detail) {

		static Creation parse(String line) {
			String[] words = line.split(" ");
			return new Creation(Double.parseDouble(words[0]), Double.parseDouble(words[1]), words[2], words[3]);
		}

		boolean acknowledged() {
			return this.status.equals("201");
		}

	}

	@Test
	void storedReportsSurviveEveryFailure() throws IOException {
		RecordedCluster cluster = RecordedCluster.of(LabOption.CLUSTER.value());
		ClusterPlan plan = cluster.plan();
		Stopwatch stopwatch = new Stopwatch("own advice");
		try (Servers servers = Servers.boot(plan)) {
			Deployment deployment = new Deployment(servers, Download.of(this.application, cluster.options(),
					Map.of("databaseRoles", List.of(ROLE + " " + ROLE + "=owner"))), stopwatch);
			deployment.unpackAndPrepare();
			deployment.install();
			List<Feed> instances = new ArrayList<>();
			for (String address : INSTANCES) {
				servers.network().plug(name(address), address + "/24");
				instances.add(instance(servers, deployment, address));
			}
			servers.network().plug("balancer", BALANCER + "/24");
			servers.give("advisor.cfg", documented("```haproxy\n", "```").getBytes(StandardCharsets.UTF_8));
			Feed balancer = Feed.start(
					servers.beside("balancer").command("haproxy", "-db", "-f", "/home/ops/advisor.cfg"), "",
					System.out::println);
			try (Stage stage = Stage.set(servers, plan, deployment.applicationPassword())) {
				Feed people = Feed.start(
						java(servers, "client", "-Xmx128m", ReportTraffic.class, "http://" + BALANCER + ":8080"), "",
						this::take);
				stage.cluster().mustBecome(this::warm, 600, "both instances are warm");
				double began = System.currentTimeMillis() / 1000.0;
				Stage.pause(20);

				Recording recording = new Recording(stage);
				recording.play(
						List.of(Drill.of(Scenario.LEADER_POWEROFF).atMost(1), Drill.of(Scenario.SWITCHOVER).atMost(1)),
						(each) -> {
						});
				double killed = System.currentTimeMillis() / 1000.0;
				instances.get(0).close();
				Stage.pause(10);
				instances.set(0, instance(servers, deployment, INSTANCES.get(0)));
				Stage.pause(30);
				double ended = System.currentTimeMillis() / 1000.0;
				people.close();

				Set<String> kept = kept(servers, stage);
				recording.runs()
					.forEach((name, runs) -> note(name, runs.get(0).observation().fault(),
							runs.get(0).observation().ended(), kept, plan));
				note("instance_kill", killed, ended, kept, plan);
				note("everything", began, ended, kept, plan);
			}
			finally {
				balancer.close();
				instances.forEach(Feed::close);
			}
		}
		write(cluster.name());
		assertThat(this.creations).allMatch((creation) -> creation.acknowledged()
				|| creation.status().equals("503") && creation.detail().equals("later"));
		assertThat(this.creations).filteredOn(Creation::acknowledged).hasSizeGreaterThan(this.creations.size() / 2);
		assertThat(this.record.toString()).contains("lost=0").doesNotContainPattern("lost=[1-9]");
	}

	private static String name(String address) {
		return "advisor-" + address.substring(address.lastIndexOf('.') + 1);
	}

	/** Starts an instance as described in docs/run.md. */
	private static Feed instance(Servers servers, Deployment deployment, String address) throws IOException {
		String url = documented("SPRING_DATASOURCE_URL='", "'").replace("/etc/advisor/ca.crt",
				servers.place(Deployment.AUTHORITY));
		Command command = java(servers, name(address), "-Xmx400m", AdvisorApplication.class,
				"--advisor.limits.enabled=false")
			.with("SPRING_PROFILES_ACTIVE", "postgres")
			.with("SPRING_DATASOURCE_URL", url)
			.with("SPRING_DATASOURCE_USERNAME", ROLE)
			.with("SPRING_DATASOURCE_PASSWORD", deployment.passwordOf(ROLE))
			.with("ADVISOR_PUBLIC_URL", "http://" + BALANCER + ":8080")
			.with("SERVER_FORWARD_HEADERS_STRATEGY", "native");
		Path log = Path.of("target", name(address) + ".log");
		return Feed.start(command, "", (line) -> append(log, line));
	}

	private static void append(Path log, String line) {
		try {
			Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot write " + log, ex);
		}
	}

	private static Command java(Servers servers, String host, String heap, Class<?> program, String argument) {
		List<String> words = new ArrayList<>(servers.enclosure().enter());
		words.addAll(List.of("ip", "netns", "exec", host, JAVA, heap, "-XX:+UseSerialGC", "-cp",
				System.getProperty("java.class.path"), program.getName(), argument));
		return Command.of(words);
	}

	/** Returns what the user documentation has between two marks. */
	private static String documented(String begin, String end) throws IOException {
		String page = Files.readString(Path.of("docs/run.md"));
		int at = page.indexOf(begin) + begin.length();
		return page.substring(at, page.indexOf(end, at));
	}

	private void take(String line) {
		synchronized (this.creations) {
			this.creations.add(Creation.parse(line));
		}
	}

	private boolean warm() {
		synchronized (this.creations) {
			return this.creations.removeIf((creation) -> ReportTraffic.WARM.startsWith(creation.status()));
		}
	}

	private static Set<String> kept(Servers servers, Stage stage) {
		return new HashSet<>(servers.machine(stage.cluster().leader())
			.inside("sh", "-c",
					"cd / && runuser -u postgres -- psql -XAtqc 'SELECT token FROM report WHERE pages IS NOT NULL' "
							+ ROLE)
			.run()
			.orThrow()
			.lines()
			.toList());
	}

	private void note(String name, double from, double until, Set<String> kept, ClusterPlan plan) {
		Map<String, Integer> answers = new TreeMap<>();
		double last = from;
		double longest = 0;
		int lost = 0;
		for (Creation creation : this.creations) {
			if (creation.ended() < from || creation.ended() > until) {
				continue;
			}
			answers.merge(creation.acknowledged() ? creation.status() : creation.status() + " " + creation.detail(), 1,
					Integer::sum);
			if (creation.acknowledged()) {
				longest = Math.max(longest, creation.ended() - last);
				last = creation.ended();
				lost += kept.contains(creation.detail()) ? 0 : 1;
			}
		}
		Map<String, Object> note = new LinkedHashMap<>();
		note.put("answers", answers);
		note.put("lost", lost);
		note.put("longestSecondsWithoutAReport", Math.round(longest * 10) / 10.0);
		Forecasts.of(plan)
			.stream()
			.filter((forecast) -> forecast.scenario().id().equals(name))
			.findFirst()
			.map((Forecast forecast) -> List.of(forecast.best(), forecast.expected(), forecast.worst()))
			.ifPresent((forecast) -> note.put("forecastForTheDatabase", forecast));
		this.record.put(name, note);
	}

	private void write(String cluster) throws IOException {
		Map<String, Object> all = new LinkedHashMap<>();
		all.put("recorded", LocalDate.now(ZoneOffset.UTC).toString());
		all.put("cluster", cluster);
		all.put("instances", INSTANCES.size());
		all.put("reportsASecond", ReportTraffic.EACH_SECOND);
		all.putAll(this.record);
		Files.writeString(RECORD,
				JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build().writeValueAsString(all) + "\n");
		System.out.println("own advice: " + all);
	}

}
