package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;

/**
 * Applies each process's variables to its Patroni file, which they override
 * (docs/ENVIRONMENT.rst).
 */
final class PatroniVariables {

	private static final Map<Pattern, String> PATHS = Map.of(Pattern.compile("patroni_(name|namespace|scope)"), "$1",
			Pattern.compile("patroni_(superuser|replication|rewind)_(username|password)"),
			"postgresql/authentication/$1/$2", Pattern.compile("patroni_restapi_(username|password)"),
			"restapi/authentication/$1",
			Pattern.compile("patroni_restapi_(listen|connect_address|certfile|verify_client|allowlist\\w*)"),
			"restapi/$1", Pattern.compile("patroni_postgresql_(listen|connect_address|data_dir|config_dir|bin_dir)"),
			"postgresql/$1",
			Pattern.compile("patroni_(etcd3?|consul|zookeeper|exhibitor|kubernetes|raft|citus)_(\\w+)"), "$1/$2",
			Pattern.compile("pgpassword"), "pgpassword");

	/** The settings that a container's entry point usually fills in. */
	private static final List<String> FILLED_IN = List.of("name", "scope", "restapi/listen", "restapi/connect_address",
			"postgresql/listen", "postgresql/connect_address", "postgresql/data_dir", "etcd/hosts", "etcd3/hosts",
			"etcd/host", "etcd3/host", "postgresql/authentication/superuser/password",
			"postgresql/authentication/replication/password");

	private static final Pattern YAML_FILE = Pattern.compile("[\\w./-]{1,200}[.]ya?ml[\\w.]{0,12}");

	private PatroniVariables() {
	}

	/** One file for each member. Several containers can share a file. */
	static List<PatroniFile> members(List<ParsedPassage> parts) {
		List<ParsedPassage> files = ParsedPassage.holding(parts, PatroniFile.class);
		List<ProcessEnvironment> services = ParsedPassage.values(parts, ProcessEnvironment.class)
			.stream()
			.filter((service) -> isMember(service, files))
			.toList();
		Map<Line, PatroniFile> unused = new LinkedHashMap<>();
		List<PatroniFile> all = ParsedPassage.values(files, PatroniFile.class);
		all.forEach((file) -> unused.put(file.root().line(), file));
		List<PatroniFile> members = new ArrayList<>();
		for (ProcessEnvironment service : services) {
			Optional<PatroniFile> file = mounted(service, files).or(() -> named(service, all))
				.or(() -> likely(service,
						all.stream()
							.filter((one) -> !hasOwnAddress(one, service) || (unused.containsKey(one.root().line())
									&& services.stream().allMatch((other) -> named(other, List.of(one)).isEmpty())))
							.toList(),
						all.size(), services.size()));
			file.ifPresent((one) -> unused.remove(one.root().line()));
			// The image can have a file of its own.
			members.add(applied(file.orElse(new PatroniFile(Entry.of(service.line(), ""), true)), service));
		}
		members.addAll(0, unused.values());
		ParsedPassage
			.values(parts.stream().filter((part) -> part.passage().isPatronisEnvironment()).toList(),
					ProcessEnvironment.class)
			.stream()
			.filter((service) -> !isMember(service, files) && !settings(service).isEmpty())
			.forEach((service) -> applyToNearest(members, service));
		return members;
	}

	static boolean isMember(ProcessEnvironment service, List<ParsedPassage> files) {
		if (service.name().isEmpty() || service.variable("PATRONI_NAME").isSet()) {
			return service.variable("PATRONI_NAME").isSet();
		}
		// Other services often share the members' image and variables.
		return !service.name()
			.matches("(?i).*(etcd|haproxy|bouncer|consul|zoo|exporter|backup|backrest|init|client|ctl|vip).*")
				&& (mounted(service, files).isPresent() || service.runs("spilo")
						|| (service.runs("patroni")
								&& service.name().matches(".*(\\d|primary|master|leader|replica|standby|slave)"))
						|| settings(service).keySet()
							.stream()
							.anyMatch((path) -> path.matches(".*/(listen|connect_address|data_dir|hosts?)"))
						|| ParsedPassage.values(files, PatroniFile.class)
							.stream()
							.anyMatch((file) -> service.isCalled(file.at("name").text())));
	}

	private static Stream<String> namedFiles(ProcessEnvironment service) {
		return Stream.concat(service.mounts().values().stream(), service.command().stream().map(Line::text))
			.flatMap((text) -> YAML_FILE.matcher(text).results())
			.map(MatchResult::group)
			.limit(8);
	}

	private static Optional<PatroniFile> mounted(ProcessEnvironment service, List<ParsedPassage> files) {
		Line inline = inline(service).line();
		return files.stream()
			.filter((file) -> file.passage().first().file().equals(inline.file())
					&& file.passage().first().number() > inline.number())
			.findFirst()
			.or(() -> namedFiles(service).flatMap((path) -> ParsedPassage.named(files, path).stream()).findFirst())
			.map((part) -> (PatroniFile) part.value());
	}

	/** The variable that holds a whole file. */
	static Entry inline(ProcessEnvironment service) {
		return service.variable("PATRONI_CONFIGURATION").or(service.variable("SPILO_CONFIGURATION"));
	}

	/** The file with the service's name, or else with its address. */
	private static Optional<PatroniFile> named(ProcessEnvironment service, List<PatroniFile> files) {
		return files.stream()
			.filter((file) -> service.isCalled(file.at("name").text()))
			.findFirst()
			.or(() -> files.stream()
				.filter((file) -> !file.at("name").isSet() && service.isCalled(file.address().shortHost()))
				.findFirst());
	}

	/** Such a file only suits one container. */
	private static boolean hasOwnAddress(PatroniFile file, ProcessEnvironment service) {
		return file.address().isKnown() && !service.variable("PATRONI_POSTGRESQL_CONNECT_ADDRESS").isSet()
				&& !service.variable("PATRONI_RESTAPI_CONNECT_ADDRESS").isSet();
	}

	/** Returns whether nothing says which of several members' files a service runs. */
	static boolean isUnpaired(ProcessEnvironment service, List<ParsedPassage> parts) {
		List<PatroniFile> files = ParsedPassage.values(parts, PatroniFile.class);
		return mounted(service, parts).or(() -> named(service, files)).isEmpty() && files.stream()
			.filter((file) -> !file.at("name").isSet() && hasOwnAddress(file, service))
			.count() > 1;
	}

	private static Optional<PatroniFile> likely(ProcessEnvironment service, List<PatroniFile> candidates, int files,
			int services) {
		boolean shared = files == 1 && (services == 1 || (service.variable("PATRONI_NAME").isSet()
				&& namedFiles(service).noneMatch((path) -> path.matches(".*\\d.*"))));
		return candidates.stream()
			.filter((file) -> shared || !file.at("name").isSet() || Address.isPlaceholder(file.at("name").text()))
			.max(Comparator.comparing((file) -> service.line().closeness(file.root().line())));
	}

	private static void applyToNearest(List<PatroniFile> members, ProcessEnvironment service) {
		if (members.isEmpty()) {
			members.add(new PatroniFile(Entry.of(service.line().keyOnly(), ""), true));
		}
		int best = members.stream()
			.mapToInt((file) -> service.line().closeness(file.root().line()))
			.max()
			.orElseThrow();
		boolean forOne = settings(service).keySet().stream().anyMatch((path) -> path.endsWith("connect_address"));
		for (int place = 0; place < members.size(); place++) {
			if (service.line().closeness(members.get(place).root().line()) == best) {
				members.set(place, applied(members.get(place), service));
				if (forOne) {
					return;
				}
			}
		}
	}

	private static PatroniFile applied(PatroniFile file, ProcessEnvironment service) {
		Entry root = file.root();
		for (String path : FILLED_IN) {
			Entry written = root.at(path);
			if (written.text().contains("$")) {
				root = root.with(path,
						Entry.of(written.line(), ProcessEnvironment.expand(written.text(), service.variables())));
			}
		}
		for (Map.Entry<String, Entry> setting : settings(service).entrySet()) {
			root = root.with(setting.getKey(), setting.getValue());
		}
		if (!root.at("name").isSet() && !service.name().isEmpty()) {
			root = root.with("name", Entry.of(service.line(), service.name()));
		}
		// Spilo merges the file into settings of its own.
		return new PatroniFile(root, file.fragment() || service.runs("spilo"),
				service.name().isEmpty() ? file.container() : Optional.of(service));
	}

	private static Map<String, Entry> settings(ProcessEnvironment service) {
		Map<String, Entry> settings = new LinkedHashMap<>();
		boolean spilo = service.runs("spilo");
		service.variables().forEach((variable, value) -> {
			String name = variable.toLowerCase(Locale.ROOT);
			// Spilo starts Patroni without PGPASSWORD.
			String own = spilo ? name.replaceFirst("^(?=scope|etcd|consul|zookeeper|pgpassword$)", "patroni_")
				.replace("pgpassword_superuser", "patroni_superuser_password")
				.replace("pgpassword_standby", "patroni_replication_password") : name;
			PATHS.forEach((pattern, path) -> {
				if (value.isSet() && settings.size() < 60 && pattern.matcher(own).matches()) {
					settings.put(pattern.matcher(own).replaceFirst(path), own.endsWith("hosts")
							? Entry.of(value.line(), value.text().replaceAll("[\"']|^\\[|\\]$", "")) : value);
				}
			});
		});
		return settings;
	}

}
