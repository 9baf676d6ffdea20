package dev.pghaadvisor.review;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.config.Versions;
import dev.pghaadvisor.review.paste.Collected;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Requirement;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs reviews for the tests. */
public final class Reviews {

	public static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.of(Map.of()));

	/** A member's file that works, with weak defaults. */
	static final String PATRONI = """
			scope: orders
			name: db1
			restapi:
			  listen: 0.0.0.0:8008
			  connect_address: 10.4.0.1:8008
			etcd3:
			  hosts: 10.4.0.1:2379,10.4.0.2:2379,10.4.0.3:2379
			bootstrap:
			  dcs:
			    ttl: 30
			    postgresql:
			      parameters:
			        wal_level: replica
			postgresql:
			  listen: 0.0.0.0:5432
			  connect_address: 10.4.0.1:5432
			  data_dir: /srv/pg
			  authentication:
			    replication: {username: repl, password: Zq7wXk93}
			  pg_hba:
			  - host replication repl 10.4.0.0/24 scram-sha-256
			  - host shop web 10.4.0.0/16 scram-sha-256
			  - host postgres postgres 127.0.0.1/32 scram-sha-256
			""";

	static final String HAPROXY = """
			listen writes
			  bind :5000
			  option httpchk GET /primary
			  default-server inter 1s fall 2 rise 1 on-marked-down shutdown-sessions
			  server db1 10.4.0.1:5432 check port 8008
			  server db2 10.4.0.2:5432 check port 8008
			  server db3 10.4.0.3:5432 check port 8008
			""";

	private Reviews() {
	}

	public static Review of(String paste) {
		return of(List.of(new Upload("paste", paste)), Map.of());
	}

	public static Review of(List<Upload> uploads, Map<String, String> versions) {
		return Review.of(ADVISOR, uploads, new Versions(versions), Set.of());
	}

	static Reading read(Map<String, String> files) {
		return Reading.of(
				Collected.unpack(
						files.entrySet().stream().map((file) -> new Upload(file.getKey(), file.getValue())).toList()),
				new Versions(Map.of()), List.of());
	}

	/** The first answer. Also asserts that the first finding is the cause of a No. */
	static QuestionVerdict failover(Map<String, String> files) {
		Reading reading = read(files);
		QuestionVerdict answer = reading.first().answers().get(0);
		if (answer.isBad()) {
			Verdict first = reading.verdicts().get(0);
			assertThat(first.places()).as(answer.toString())
				.anyMatch((place) -> answer.lines().isEmpty() || (place.file().equals(answer.lines().get(0).file())
						&& place.line() == answer.lines().get(0).line()));
		}
		return answer;
	}

	/** Each file as collect.sh prints it, without its heading. */
	static Map<String, String> collected(Map<String, String> files, Path folder) throws IOException {
		Requirement.HOST_SHELL.assume();
		List<String> command = new ArrayList<>(
				List.of("sh", Path.of("src/main/resources/review/collect.sh").toAbsolutePath().toString()));
		for (Map.Entry<String, String> file : files.entrySet()) {
			Path path = folder.resolve(file.getKey());
			Files.createDirectories(path.getParent());
			command.add(Files.writeString(path, file.getValue()).toString());
		}
		Iterator<Upload> printed = Collected.unpack(List.of(new Upload("output", Command.of(command).run().orThrow())))
			.iterator();
		Map<String, String> masked = new TreeMap<>();
		files.keySet().forEach((name) -> masked.put(name, printed.next().text()));
		return masked;
	}

	public static List<String> found(Review review) {
		return review.findings().stream().map((one) -> one.check().id()).toList();
	}

	public static String example() {
		try {
			return Files.readString(Path.of("src/main/resources/review/example.txt"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Everything that a review shows. */
	public static String output(Review review) {
		return JsonMapper.shared().writeValueAsString(ReviewDocument.of(review)) + review.markdown()
				+ review.clusters();
	}

	/** The same file for three members. */
	static String members(String file) {
		return IntStream.rangeClosed(1, 3)
			.mapToObj((member) -> file.replace("name: db1", "name: db" + member)
				.replace("address: 10.4.0.1", "address: 10.4.0." + member))
			.collect(Collectors.joining());
	}

	static String withShared(String... settings) {
		return PATRONI.replace("ttl: 30", "ttl: 30\n    " + String.join("\n    ", settings));
	}

	static String withParameters(String... parameters) {
		return PATRONI.replace("wal_level: replica", String.join("\n        ", parameters));
	}

}
