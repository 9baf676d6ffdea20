package dev.pghaadvisor.lab.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;

import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.Lanes;
import dev.pghaadvisor.lab.machine.Enclosure;
import dev.pghaadvisor.support.Cache;
import dev.pghaadvisor.support.Heavy;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.WorkingTree;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the Dockerfile builds from a clean copy and that the image works. */
@Lab
@Requires({ Requirement.LAB, Requirement.CONTAINER })
@Order(Lanes.THIRD_LONGEST)
@Heavy
class ContainerIT {

	private static final String TAG = "localhost/pg-ha-advisor";

	private static final String INPUT = """
			{"answers": {"criticality": "internal"}, "inventory": {"cluster": "orders"}}""";

	private static Enclosure enclosure;

	private static Buildah buildah;

	private static ContainerImage image;

	@BeforeAll
	static void build() {
		enclosure = Enclosure.open();
		Path sources = enclosure.folder().resolve("sources");
		buildah = new Buildah(enclosure, Cache.ofThisUser());
		WorkingTree.here().copyTo(sources);
		buildah.build(sources, TAG).orThrow();
		image = buildah.image(TAG);
	}

	@AfterAll
	static void close() {
		enclosure.close();
	}

	@Test
	void theImageDeclaresItsRuntimeSettings() {
		assertThat(image.user()).isEqualTo("10001:10001");
		assertThat(image.volumes()).containsExactly("/data");
		assertThat(image.ports()).containsExactly("8080/tcp");
		assertThat(image.program()).startsWith("java");
		assertThat(image.health()).last().asString().contains("/actuator/health");
	}

	@Test
	void applicationUpdateChangesOnlyASmallLayer() {
		List<Long> layers = image.layers();
		long dependencies = layers.get(2);
		long application = layers.getLast();
		assertThat(dependencies).isGreaterThan(20_000_000);
		assertThat(application).isBetween(100_000L, dependencies / 10);
	}

	@Test
	void reportsSurviveContainerReplacementAndAFullDisk() throws IOException {
		Path volume = enclosure.folder().resolve("volume");
		Container first = container(volume);
		assertThat(first.health().failed()).as("the health check fails before startup").isTrue();
		assertThat(first.command(List.of("touch", "/var/tmp/x")).run().text()).contains("Read-only file system");
		Container.Running running = start(first, "first.log");
		assertThat(post("advice", "advice.json")).isEqualTo("200");
		assertThat(json("advice.json").path("design").asString()).isEqualTo("simple");
		assertThat(post("bundle.zip", "bundle.zip")).isEqualTo("200");
		assertThat(post("reports", "created.json")).isEqualTo("201");
		String token = json("created.json").path("token").asString();
		assertThat(get("/r/" + token + "/bundle.zip", "stored.zip")).isEqualTo("200");
		assertThat(bytes("stored.zip")).startsWith('P', 'K').isEqualTo(bytes("bundle.zip"));
		assertThat(running.terminate()).as("128 + SIGTERM").isEqualTo(143);
		assertThat(running.said()).contains("Graceful shutdown complete");
		assertThat(first.health().failed()).as("well after its end").isTrue();

		Path disk = enclosure.folder().resolve("disk");
		enclosure.script("""
				mkdir "$2"
				mount -t tmpfs -o size=64M tmpfs "$2"
				cp -a "$1/." "$2"
				""", volume.toString(), disk.toString());
		Container.Running second = start(container(disk), "second.log");
		assertThat(get("/r/" + token + "/bundle.zip", "kept.zip")).isEqualTo("200");
		assertThat(bytes("kept.zip")).isEqualTo(bytes("bundle.zip"));
		assertThat(get("/r/" + "a".repeat(token.length()) + "/bundle.zip", "unknown")).isEqualTo("404");
		fillAndEmpty(disk);
		second.terminate();
	}

	/** Stored reports survive, and new ones are rejected until space is freed. */
	private static void fillAndEmpty(Path disk) throws IOException {
		enclosure.script("head -c 64M /dev/zero >\"$1/filler\" || true", disk.toString());
		List<String> acknowledged = new ArrayList<>(createUntil("503"));
		assertThat(post("advice", "advice.json")).as("a request that needs no storage").isEqualTo("200");
		enclosure.script("rm \"$1/filler\"", disk.toString());
		createUntil("201");
		acknowledged.add(json("created.json").path("token").asString());
		for (String token : acknowledged) {
			assertThat(get("/r/" + token, "page")).isEqualTo("200");
		}
	}

	/**
	 * Creates reports until the server responds with the given status, and returns their
	 * tokens.
	 */
	private static List<String> createUntil(String wanted) throws IOException {
		List<String> tokens = new ArrayList<>();
		String status = post("reports", "created.json");
		for (int attempt = 0; !status.equals(wanted); attempt++) {
			assertThat(attempt).as("attempts until " + wanted + ", last " + status).isLessThan(200);
			assertThat(status).isIn("201", "503");
			if (status.equals("201")) {
				tokens.add(json("created.json").path("token").asString());
			}
			else {
				Container.pause();
			}
			status = post("reports", "created.json");
		}
		return tokens;
	}

	@Test
	void theImageListsItsLibraries() throws IOException {
		Path application = enclosure.seenFromHere(buildah.root(TAG)).resolve("application/application.jar");
		try (ZipFile jar = new ZipFile(application.toFile())) {
			JsonNode list = JsonMapper.shared()
				.readTree(jar.getInputStream(jar.getEntry("META-INF/sbom/application.cdx.json")));
			assertThat(list.path("components").valueStream().map((library) -> library.path("name").asString()))
				.contains("h2", "tomcat-embed-core", "spring-boot")
				.doesNotContain("junit-jupiter", "playwright");
		}
	}

	@Test
	void buildFailsWithoutTheRules() {
		Path incomplete = enclosure.folder().resolve("incomplete");
		WorkingTree.here().copyTo(incomplete);
		Cache.remove(incomplete.resolve("rules"));
		Output output = buildah.build(incomplete, "localhost/incomplete");
		assertThat(output.failed()).isTrue();
		assertThat(output.text()).contains("\"/rules\": no such file");
	}

	private static Container container(Path volume) {
		Container container = new Container(enclosure, image, buildah.root(TAG));
		container.makeReadOnly();
		container.mountVolume("/data", volume);
		enclosure.script("mount --rbind /dev \"$1/dev\"", container.root().toString());
		return container;
	}

	private static Container.Running start(Container container, String log) {
		Container.Running running = container.start(enclosure.folder().resolve(log));
		container.awaitHealth(running);
		return running;
	}

	private static String post(String path, String file) {
		return curl(file, "--json", INPUT, "http://127.0.0.1:8080/api/v1/" + path);
	}

	private static String get(String path, String file) {
		return curl(file, "http://127.0.0.1:8080" + path);
	}

	/** Returns the HTTP status. */
	private static String curl(String file, String... words) {
		List<String> all = new ArrayList<>(List.of("curl", "--silent", "--show-error", "--noproxy", "*", "--max-time",
				"60", "--output", enclosure.folder().resolve(file).toString(), "--write-out", "%{http_code}"));
		all.addAll(List.of(words));
		return enclosure.command(all.toArray(String[]::new)).run().orThrow();
	}

	private static JsonNode json(String file) throws IOException {
		return JsonMapper.shared().readTree(bytes(file));
	}

	private static byte[] bytes(String file) throws IOException {
		return Files.readAllBytes(enclosure.folder().resolve(file));
	}

}
