package dev.pghaadvisor.plan.shape;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.pghaadvisor.yaml.YamlReader;
import org.apache.commons.io.function.Uncheck;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * A Linux distribution release, read from its file in {@code platforms}.
 *
 * @param name the distribution's name, such as "Debian"
 * @param release the version number
 * @param suite the release's codename in package repositories
 * @param testing whether the release is still in development, so package versions can
 * change
 * @param enterpriseLinux whether this is RHEL or one of its rebuilds
 * @param postgresql the PostgreSQL major version that the release ships
 * @param packages version prefixes by package. If Patroni is not listed, PGDG is always
 * used
 * @param etcdApi the etcd API that Patroni uses
 * @param ansible the ansible-core versions that work with the release's Python
 * @param oldCheckpointCollector the PostgreSQL exporter's collector that can't read
 * PostgreSQL 17's checkpoint statistics, if the release's exporter predates 0.17
 * @param sudo the sudo program that Ansible must use, if it isn't the default one
 * @param notes hints for the bundle's instructions
 */
public record Distribution(String name, String release, String suite,
		@JsonSetter(nulls = Nulls.AS_EMPTY) Boolean testing,
		@JsonSetter(nulls = Nulls.AS_EMPTY) Boolean enterpriseLinux, int postgresql, Map<String, String> packages,
		Platform.EtcdApi etcdApi, Ansible ansible, @JsonSetter(nulls = Nulls.AS_EMPTY) String oldCheckpointCollector,
		@JsonSetter(nulls = Nulls.AS_EMPTY) String sudo, @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> notes) {

	/** All distributions, sorted by id. */
	public static final List<Distribution> ALL = readAll();

	private static final Map<String, Distribution> BY_ID = ALL.stream()
		.collect(Collectors.toMap(Distribution::id, Function.identity()));

	/**
	 * Versions of ansible-core.
	 *
	 * @param oldest the first version whose modules can use TLS. Python 3.12 needs
	 * ansible-core 2.16 (ansible/ansible#80490)
	 * @param supported the first version that supports the distribution's Python,
	 * according to Ansible's support matrix
	 * @param tested the closest version that the playbooks were tested with in the lab
	 */
	public record Ansible(String oldest, String supported, String tested) {
	}

	private static List<Distribution> readAll() {
		Resource[] files = Uncheck
			.get(() -> new PathMatchingResourcePatternResolver(Distribution.class.getClassLoader())
				.getResources("classpath*:platforms/*.yaml"), () -> "Cannot list the platforms");
		return Stream.of(files).map(Distribution::read).sorted(Comparator.comparing(Distribution::id)).toList();
	}

	private static Distribution read(Resource file) {
		String text = Uncheck.get(() -> file.getContentAsString(StandardCharsets.UTF_8), () -> "Cannot read " + file);
		YamlReader yaml = new YamlReader();
		Distribution read = yaml.bind(yaml.read(String.valueOf(file.getFilename()), text), Distribution.class);
		if (read == null) {
			throw new IllegalStateException(String.join("\n", yaml.problems()));
		}
		return read;
	}

	static Optional<Distribution> find(String id) {
		return Optional.ofNullable(BY_ID.get(id));
	}

	/** The answer that selects this distribution, such as {@code ubuntu-24}. */
	public String id() {
		return system() + "-" + this.release.split("\\.", 2)[0];
	}

	/** The distribution's {@code ID} in /etc/os-release. */
	public String system() {
		return this.name.toLowerCase(Locale.ROOT);
	}

	public String title() {
		return this.name + " " + this.release;
	}

	/** The platform that you get with the default version and packages. */
	public Platform standard() {
		return new Platform(this, this.postgresql, Platform.Source.DISTRIBUTION);
	}

}
