package dev.pghaadvisor.lab.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.Pairwise;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.bundle.Sample;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.Lanes;
import dev.pghaadvisor.lab.machine.Enclosure;
import dev.pghaadvisor.lab.machine.Image;
import dev.pghaadvisor.lab.machine.Network;
import dev.pghaadvisor.lab.machine.Root;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.support.Took;
import dev.pghaadvisor.support.Work;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Validates the generated files for every pair of answers and every persona, using the
 * platform's own programs. Identical hosts and files are checked only once. A
 * {@link Sweep}'s sample has every persona and a few pairs.
 */
@Lab
@Order(Lanes.LONGEST)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PairwiseIT {

	/** One host of each kind, with its example address. */
	private static final Map<String, String> HOSTS = Map.of("pg1", "192.0.2.11", "etcd1", "192.0.2.21", "lb1",
			"192.0.2.31", "backup1", "192.0.2.41");

	/** Files that only differ in their comments are checked once. */
	private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*# (?!shellcheck).*\\n");

	private static final String BUNDLE = "/root/bundle/";

	/** Makes PostgreSQL parse the settings without starting a server. */
	private static final String SETTINGS = "runuser -u postgres -- /usr/lib/postgresql/*/bin/postgres -D /srv "
			+ "-c config_file=/srv/postgresql.conf -C min_wal_size";

	private static final Map<Platform, Enclosure> ENCLOSURES = new LinkedHashMap<>();

	private static final Map<Platform, Map<String, Root>> ROOTS = new LinkedHashMap<>();

	private static final List<LoadedPatroni> PATRONIS = new ArrayList<>();

	private final Map<String, Double> seconds = new TreeMap<>();

	private final Set<Platform> broken = new HashSet<>();

	private final Set<String> read = new HashSet<>();

	private final Set<String> linePairs = new HashSet<>();

	private final Set<String> shapes = new TreeSet<>();

	private final List<String> complaints = new ArrayList<>();

	@BeforeAll
	static void open() {
		for (Platform platform : Image.platforms()) {
			Enclosure enclosure = Enclosure.open();
			ENCLOSURES.put(platform, enclosure);
			Network.alone(enclosure, "person", "192.0.2.9/24", "eth0");
			HOSTS.forEach((name, address) -> Network.alone(enclosure, name, address + "/24", "eth0"));
			ROOTS.put(platform, roots(platform, enclosure));
		}
	}

	@AfterAll
	static void close() {
		PATRONIS.forEach(LoadedPatroni::close);
		ENCLOSURES.values().forEach(Enclosure::close);
	}

	@Test
	@Order(1)
	void filesAreValidForEveryPairOfAnswers() throws IOException {
		for (Sample sample : samples()) {
			Shape shape = sample.plan().shape();
			this.shapes.add(shape.id());
			Map<String, Root> mine = ROOTS.get(shape.platform());
			assertThat(mine).isNotNull();
			Work.HEAVY.during(() -> {
				check(shape.platform(), sample, mine);
				if (ScriptZip.of(sample.recommendation()).offered()) {
					check(shape.platform(), sample.asScriptZip(), mine);
				}
				return mine;
			});
		}
		this.seconds.forEach((what, seconds) -> Took.part("every pair of answers: " + what, seconds));
		assertThat(this.complaints).isEmpty();
		assertThat(this.shapes)
			.containsAll(Arrays.stream(Persona.values())
				.filter((persona) -> ENCLOSURES.containsKey(persona.plan().shape().platform()))
				.map(Persona::shape)
				.toList())
			.anyMatch((shape) -> shape.contains("-external-lb"));
		System.out.println("Pairwise: " + this.read.size() + " files and plays read, of shapes " + this.shapes);
	}

	static List<Sample> samples() {
		List<Map<String, String>> sets = Pairwise.of(RuleBook.bundled().questionnaire());
		List<Sample> pairs = Pairwise
			.samples(IntStream.range(0, sets.size()).mapToObj((index) -> onAnImage(sets.get(index), index)).toList());
		List<Sample> samples = new ArrayList<>(Sweep.of(4, pairs));
		List<Sample> named = new ArrayList<>(List.of(Sample.DEFAULT));
		named.addAll(Persona.samples());
		// This entry point needs several answers, so pairs don't guarantee it.
		named.add(Sample.of("external-lb", Map.of("load-balancer", "existing")));
		for (Sample sample : named) {
			ClusterRequest request = sample.request();
			samples.add(Sample.of(sample.toString(), onAnImage(request.answers(), samples.size()))
				.with(Map.of(), request.inventory().fields()));
		}
		if (Sweep.WHOLE) {
			List.copyOf(samples).forEach((sample) -> runningInTheRulesSize(sample).ifPresent(samples::add));
		}
		return samples;
	}

	/**
	 * The planner can improve on the size that the rules name, but a running cluster
	 * keeps it.
	 */
	private static Optional<Sample> runningInTheRulesSize(Sample sample) {
		RuleBook book = RuleBook.bundled();
		Map<String, String> answers = sample.request().answers();
		return Optional.of(book.advise(Answers.of(book.questionnaire(), answers)))
			.filter((advice) -> advice.design() != null)
			.map(Shape::of)
			.filter((shape) -> !shape.id().equals(sample.plan().shape().id()))
			.map((shape) -> Sample.of(shape.id(), answers).with(Map.of(), Built.of(shape).toMap()));
	}

	/**
	 * Substitutes a platform that the lab supports, so that the other answer pairs are
	 * still checked.
	 */
	private static Map<String, String> onAnImage(Map<String, String> answers, int index) {
		List<String> images = Image.platforms().stream().map(Platform::id).toList();
		Map<String, String> moved = new LinkedHashMap<>(answers);
		moved.keySet().removeAll(List.of("postgresql", "packages"));
		String platform = moved.getOrDefault("platform", Platform.DEBIAN_13.id());
		if (!images.contains(platform) && Platform.CHOICE.values().read(platform).isPresent()) {
			moved.put("platform", images.get(index % images.size()));
		}
		return moved;
	}

	/**
	 * Checks the files that depend on the inventory, and EL's files with Debian's builds
	 * of the programs.
	 */
	@Test
	@Order(2)
	void ownLayoutsAreValid() throws IOException {
		Map<String, Root> mine = ROOTS.get(Platform.DEBIAN_13);
		Assumptions.assumeTrue(mine != null);
		Sample plain = Sample.of("own layout", Map.of());
		Map<String, Object> own = Map.of("postgresqlSettings",
				Map.of("work_mem", "32MB", "log_line_prefix", "%m '$HOME' `id` {{ x }}"), "pgHba",
				List.of("hostssl all +staff 10.0.0.0/8 ldap ldapserver=ldap ldapprefix=\"uid=\""), "logicalSlots",
				List.of("feed app"), "size", "full-2db_haproxy", "formerDesign", "simple", "etcdEndpoints",
				"192.0.2.51");
		check(Platform.DEBIAN_13, plain.with(Map.of("pooler", "transaction"), own), mine);
		for (Root root : mine.values()) {
			root.script("getent group nobody || groupadd nobody; mkdir -p /var/lib/haproxy").run().orThrow();
		}
		for (String platform : List.of("rhel-9", "rhel-10")) {
			for (String size : List.of("simple-3", "full-8")) {
				Map<String, String> answers = Map.of("platform", platform, "pooler",
						size.equals("full-8") ? "transaction" : "session", "backups",
						platform.equals("rhel-9") ? "host" : "s3");
				check(Platform.DEBIAN_13, plain.with(answers, Map.of("size", size)), mine);
			}
		}
		assertThat(this.complaints).isEmpty();
	}

	private static Map<String, Root> roots(Platform platform, Enclosure enclosure) {
		Image tools = Image.tools(platform);
		Root database = enclosure.root("pg1", tools);
		PATRONIS.add(LoadedPatroni.in(database));
		Map<String, Root> roots = Map.of("person", enclosure.root("person", tools), "pg1", database, "etcd1",
				enclosure.root("etcd1", tools), "lb1", enclosure.root("lb1", tools), "backup1",
				enclosure.root("backup1", tools));
		roots.values().forEach(SelfSigned::in);
		return roots;
	}

	private void check(Platform platform, Sample sample, Map<String, Root> roots) throws IOException {
		Bundle bundle = sample.bundle();
		Root person = roots.get("person");
		assertThat(person).isNotNull();
		person.script("rm -rf " + BUNDLE).run().orThrow();
		for (BundleFile file : bundle.files().values()) {
			write(person.file(BUNDLE + file.path()), file);
			String[] parts = file.path().split("/", 3);
			Root host = (parts.length == 3) ? roots.get(parts[1]) : null;
			if (host != null) {
				write(host.file("/" + parts[2]), file);
			}
		}
		Map<Check, List<String>> together = new EnumMap<>(Check.class);
		for (BundleFile file : bundle.files().values()) {
			String[] parts = file.path().split("/", 3);
			Root host = (parts.length == 3) ? roots.get(parts[1]) : person;
			for (Check check : Check.values()) {
				if (host != null && check.reads(file.path()) && this.read
					.add(platform + " " + check + " " + file.path() + COMMENT.matcher(file.text()).replaceAll(""))) {
					String path = (parts.length == 3) ? "/" + parts[2] : BUNDLE + file.path();
					if (check == Check.PLAYBOOK && !hasNewPlay(platform, bundle, file)) {
						continue;
					}
					if (check == Check.SHELL && !Sweep.WHOLE && !hasNewLines(file)) {
						continue;
					}
					if (host == person && check.takesSeveral()) {
						together.computeIfAbsent(check, (first) -> new ArrayList<>()).add(path);
					}
					else {
						note(timed(check.name(), () -> check.of(host, path)), check + " about " + file.path(), sample);
					}
				}
			}
			if (host != null && file.path().endsWith("/patroni/config.yml")
					&& this.read.add(platform + " settings " + file.text())) {
				Files.writeString(host.file("/srv/postgresql.conf"), settings(file.text()));
				note(timed("SETTINGS", () -> host.script(SETTINGS).run()), "PostgreSQL about " + file.path(), sample);
				if (this.broken.add(platform)) {
					assertThat(noticed(host, file)).as("a broken file").isTrue();
				}
			}
		}
		together
			.forEach((check, paths) -> note(timed(check.name(), () -> check.of(person, paths.toArray(String[]::new))),
					check + " about " + paths, sample));
	}

	/**
	 * Ansible checks each play by itself, against the inventory's groups. Generated
	 * playbooks mostly combine the same plays.
	 */
	private boolean hasNewPlay(Platform platform, Bundle bundle, BundleFile playbook) {
		Map<?, ?> inventory = new Yaml().load(bundle.file("inventory.yml").text());
		Set<?> groups = map(map(inventory, "all"), "children").keySet();
		List<?> plays = new Yaml().load(playbook.text());
		return this.read.addAll(plays.stream().map((play) -> platform + " " + groups + " " + play).toList());
	}

	/**
	 * ShellCheck is slow, and most scripts only differ in numbers or combine the same
	 * blocks. This looks for a new pair of adjacent lines.
	 */
	private boolean hasNewLines(BundleFile script) {
		List<String> lines = COMMENT.matcher(script.text()).replaceAll("").replaceAll("\\d+", "0").lines().toList();
		return this.linePairs.addAll(IntStream.range(1, lines.size())
			.mapToObj((end) -> lines.get(end - 1) + "\n" + lines.get(end))
			.toList());
	}

	/** Extracts the PostgreSQL settings from a Patroni config file. */
	private static String settings(String patroni) {
		Map<?, ?> config = new Yaml(new SafeConstructor(new LoaderOptions())).load(patroni);
		Map<Object, Object> values = new LinkedHashMap<>();
		values.putAll(map(map(map(map(config, "bootstrap"), "dcs"), "postgresql"), "parameters"));
		values.putAll(map(map(config, "postgresql"), "parameters"));
		StringBuilder settings = new StringBuilder();
		values.forEach((name, value) -> settings.append(name)
			.append(" = '")
			.append(String.valueOf(value).replace("'", "''"))
			.append("'\n"));
		return settings.toString();
	}

	private static Map<?, ?> map(Map<?, ?> parent, String key) {
		assertThat(parent.get(key)).as(key).isInstanceOf(Map.class);
		return (Map<?, ?>) parent.get(key);
	}

	/**
	 * Returns whether the preloaded Patroni rejects a broken file, as the real command
	 * does.
	 */
	private static boolean noticed(Root host, BundleFile file) throws IOException {
		Path path = host.file("/" + file.path().split("/", 3)[2]);
		Files.writeString(path, file.text() + Check.PATRONI.breakage());
		boolean failed = Check.PATRONI.of(host, "/" + file.path().split("/", 3)[2]).failed();
		write(path, file);
		return failed;
	}

	private Output timed(String what, Supplier<Output> work) {
		long start = System.nanoTime();
		Output output = work.get();
		this.seconds.merge(what, (System.nanoTime() - start) / 1e9, Double::sum);
		return output;
	}

	private void note(Output output, String what, Sample sample) {
		if (output.failed()) {
			this.complaints.add(what + " from " + sample + ": " + output.text());
		}
	}

	private static void write(Path path, BundleFile file) throws IOException {
		Files.createDirectories(path.getParent());
		Files.write(path, file.bytes());
		Files.setPosixFilePermissions(path,
				PosixFilePermissions.fromString((file.mode() == 0755) ? "rwxr-xr-x" : "rw-r--r--"));
	}

}
