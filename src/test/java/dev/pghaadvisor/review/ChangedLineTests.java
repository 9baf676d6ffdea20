package dev.pghaadvisor.review;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Changes one line of the generated files at a time, and expects one finding there. */
@Exhaustive
class ChangedLineTests {

	static final List<Persona> PERSONAS = List.of(Persona.MONITORING, Persona.BRANCH_OFFICE, Persona.KIOSK,
			Persona.WIKI, Persona.MARKETPLACE);

	private static final Pattern CONFIG = Pattern
		.compile("hosts/.*/etc/(patroni/config.yml|default/etcd|haproxy/haproxy.cfg|keepalived/.*|pgbouncer/.*ini)");

	/** A line of a cluster's file. */
	private record Spot(Persona cluster, String path, int line) {
	}

	/** A row of changed-lines.txt, which explains the columns. */
	private record Mistake(String where, Pattern after, Pattern from, String to, Pattern blamed) {

		static Mistake of(String row) {
			List<String> cells = Stream.of((row + " ¦ ¦ ").split("¦", -1)).map(String::strip).toList();
			return new Mistake(cells.get(0), Pattern.compile(cells.get(1)), Pattern.compile(cells.get(2)), cells.get(3),
					Pattern.compile(cells.get(4)));
		}

		Stream<Spot> spots(Persona cluster, String path, String text) {
			List<String> lines = text.lines().map((line) -> line.matches(" *[#;].*") ? "" : line).toList();
			return IntStream.range(0, lines.size())
				.filter((place) -> (cluster + "/" + path).matches(".*(" + this.where + ")"))
				.dropWhile((place) -> !this.after.matcher(lines.get(place)).find())
				.filter((place) -> this.from.matcher(lines.get(place)).find())
				.limit(1)
				.mapToObj((place) -> new Spot(cluster, path, place + 1));
		}

		Map<String, String> madeIn(Map<String, String> sound, Spot spot) {
			List<String> lines = new ArrayList<>(sound.get(spot.path()).lines().toList());
			lines.set(spot.line() - 1, this.from.matcher(lines.get(spot.line() - 1)).replaceFirst(this.to));
			Map<String, String> files = new TreeMap<>(sound);
			files.put(spot.path(), String.join("\n", lines) + "\n");
			return files;
		}

		/** What is wrong with the review of this mistake, or empty. */
		String misjudged(Map<String, String> sound, Spot spot) {
			Map<String, String> files = madeIn(sound, spot);
			List<String> lines = files.get(spot.path()).lines().toList();
			Reading reading = Reviews.read(files);
			QuestionVerdict answer = reading.first().answers().get(0);
			List<String> found = findings(reading);
			int line = spot.line();
			while (!this.blamed.matcher(lines.get(line - 1)).find()) {
				line--;
			}
			String place = " " + spot.path() + ":" + line;
			boolean right = !answer.isGood() && found.size() == 1 && found.get(0).endsWith(place)
					&& answer.lines()
						.stream()
						.limit(1)
						.anyMatch((one) -> place.equals(" " + one.file() + ":" + one.line()));
			return right ? "" : "%s: %s → %s: %s %s".formatted(spot, this.from, this.to, answer.reply(), found);
		}

	}

	@Test
	void eachMistakeGetsOneFindingAtItsLineAndNoYes() throws IOException {
		Map<Persona, Map<String, String>> clusters = new TreeMap<>();
		PERSONAS.forEach((persona) -> clusters.put(persona, files(persona)));
		clusters.values().forEach((files) -> {
			assertThat(findings(Reviews.read(files))).isEmpty();
			assertThat(Reviews.failover(files).reply()).isEqualTo(Reply.YES);
		});
		Random random = new Random(Long.getLong("advisor.seed", 162));
		List<String> wrong = new ArrayList<>();
		for (String row : rows()) {
			Mistake mistake = Mistake.of(row);
			List<Spot> spots = new ArrayList<>();
			clusters.forEach((cluster, files) -> files
				.forEach((path, text) -> mistake.spots(cluster, path, text).forEach(spots::add)));
			assertThat(spots).as(row).isNotEmpty();
			Collections.shuffle(spots, random);
			spots.stream()
				.limit(Sweep.cases(2, Integer.MAX_VALUE))
				.map((spot) -> mistake.misjudged(clusters.get(spot.cluster()), spot))
				.filter((complaint) -> !complaint.isEmpty())
				.limit(1)
				.forEach(wrong::add);
		}
		assertThat(String.join("\n", wrong)).isEmpty();
	}

	/** A cluster's files with the mistake of this row. */
	static Map<String, String> changed(String row) {
		Mistake mistake = Mistake.of(row);
		return PERSONAS.stream().flatMap((persona) -> {
			Map<String, String> sound = files(persona);
			return sound.keySet()
				.stream()
				.flatMap((path) -> mistake.spots(persona, path, sound.get(path)))
				.map((spot) -> mistake.madeIn(sound, spot));
		}).findFirst().orElseThrow();
	}

	static List<String> rows() throws IOException {
		return Files.readAllLines(Path.of("src/test/resources/changed-lines.txt"))
			.stream()
			.filter((row) -> !row.isEmpty() && !row.startsWith("#"))
			.toList();
	}

	static Map<String, String> files(Persona persona) {
		return persona.sample()
			.with(Map.of("backups", "host"), Map.of())
			.bundle()
			.files()
			.values()
			.stream()
			.filter((file) -> CONFIG.matcher(file.path()).matches())
			.collect(Collectors.toMap(BundleFile::path, BundleFile::text, (one, other) -> one, TreeMap::new));
	}

	private static List<String> findings(Reading reading) {
		return reading.verdicts().stream().flatMap(ChangedLineTests::places).toList();
	}

	private static Stream<String> places(Verdict verdict) {
		return verdict.places().stream().map((place) -> verdict.check().id() + " " + place.file() + ":" + place.line());
	}

}
