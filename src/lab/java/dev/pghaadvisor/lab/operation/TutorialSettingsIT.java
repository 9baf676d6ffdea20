package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.function.Function;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.review.Outlook;
import dev.pghaadvisor.review.Patch;
import dev.pghaadvisor.review.Review;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Gives three clusters a setting that tutorials use, and checks that each fails as the
 * review predicts and does better with the review's corrected lines. Records the results
 * in {@code src/lab/records/review.json}.
 */
@Lab
@OnTheApplication
class TutorialSettingsIT {

	private static final Path RECORD = Path.of("src/lab/records/review.json");

	/**
	 * The faults last 30 s or more. Only a cluster that waits for the repair is down for
	 * this long.
	 */
	private static final double UNTIL_REPAIRED = 25;

	@Autowired
	private MockMvcTester application;

	private Servers servers;

	enum Tutorial {

		SLOW_CHECKS("debian-13-full-3", "haproxy-slow-checks", Outlook::switchover),
		WEIGHTED_CHECK("debian-13-simple-3", "vip-not-tied-to-leader", Outlook::switchover),
		FAILSAFE("debian-13-simple-3", "failsafe-off", Outlook::quorumLoss);

		private final String shape;

		private final String check;

		private final Function<Outlook, Message> predicted;

		Tutorial(String shape, String check, Function<Outlook, Message> predicted) {
			this.shape = shape;
			this.check = check;
			this.predicted = predicted;
		}

	}

	@ParameterizedTest
	@EnumSource
	void failsAsPredictedAndImprovesWithTheFix(Tutorial tutorial) throws IOException {
		Persona persona = Persona.of(tutorial.shape);
		String name = tutorial.name().toLowerCase(Locale.ROOT);
		try (Servers booted = Servers.boot(persona.plan())) {
			this.servers = booted;
			Deployment deployment = new Deployment(booted, Download.of(this.application, persona.answers()),
					new Stopwatch(name));
			deployment.unpackAndPrepare();
			deployment.install();
			booted.as("mkdir new && ln -s ~/main-*/ new/").run().orThrow();
			booted.give("writer.py", Deployment.script("writer.py"));
			run(name + "_set");
			Review before = Reviews.of(run("paste"));
			Verdict finding = before.findings()
				.stream()
				.filter((one) -> one.check().id().equals(tutorial.check))
				.findFirst()
				.orElseThrow();
			ObjectNode failed = measure(name, tutorial.predicted.apply(before.outlook()));
			booted.give("corrected", finding.places().get(0).corrected().getBytes(StandardCharsets.UTF_8));
			Patch.Fix fix = before.fix(finding);
			if (fix != null) {
				booted.give("fix.diff", fix.diff().getBytes(StandardCharsets.UTF_8));
			}
			run(name + "_fix");
			Review after = Reviews.of(run("paste"));
			ObjectNode fixed = measure(name, tutorial.predicted.apply(after.outlook()));
			assertThat(Reviews.found(after)).doesNotContain(tutorial.check);
			assertThat(fixed.path("outageSeconds").asDouble()).isLessThan(failed.path("outageSeconds").asDouble());
			record(tutorial, failed, fixed);
		}
	}

	private ObjectNode measure(String name, Message predicted) throws IOException {
		String output = run("measure " + name + "_fault");
		ObjectNode seen = (ObjectNode) JsonMapper.shared()
			.readTree(output.substring(output.lastIndexOf("{\"acknowledged")));
		seen.put("predicted", predicted.english());
		System.out.println("drill " + name + ": " + seen);
		double outage = seen.path("outageSeconds").asDouble();
		switch (predicted.key()) {
			case "outlook.seconds" ->
				assertThat(outage).isLessThanOrEqualTo(((Number) predicted.arguments().get(1)).doubleValue());
			case "outlook.none", "outlook.failsafe" -> assertThat(outage).isLessThan(UNTIL_REPAIRED / 5);
			default -> assertThat(outage).isGreaterThan(UNTIL_REPAIRED);
		}
		assertThat(seen.path("lost").asInt()).isZero();
		return seen;
	}

	private String run(String step) throws IOException {
		this.servers.give("drill.sh",
				(Files.readString(Path.of("src/lab/suites/common.sh"))
						+ Files.readString(Path.of("src/lab/scripts/tutorials.sh")) + step + "\n")
					.getBytes(StandardCharsets.UTF_8));
		Output output = this.servers.as("bash drill.sh").within(600).run();
		output.orThrow();
		return output.text();
	}

	private static void record(Tutorial tutorial, ObjectNode before, ObjectNode after) throws IOException {
		JsonMapper json = JsonMapper.shared();
		ObjectNode all = Files.exists(RECORD) ? (ObjectNode) json.readTree(RECORD) : json.createObjectNode();
		all.putObject(tutorial.check)
			.put("date", LocalDate.now(ZoneOffset.UTC).toString())
			.put("cluster", tutorial.shape)
			.set("before", before)
			.set("after", after);
		Files.writeString(RECORD, all.toPrettyString() + "\n");
	}

}
