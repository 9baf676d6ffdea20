package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Collected;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Markup;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.paste.Paste;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.review.paste.YamlKeys;
import dev.pghaadvisor.text.Message;
import org.yaml.snakeyaml.error.YAMLException;

/** Reads the passages of all uploads, and notes what it skips. */
public final class SetupReader {

	private static final int MOST_NOTES = 200;

	private static final int MOST_SKIPS = 2;

	private static final Pattern LIVE = Pattern.compile("(?i)(show|edit)[-_ ]?config|dynamic|dcs|/config\\b(?![.])");

	private static final Pattern LOCAL_NAME = Pattern.compile("(?i)(patroni|postgres|config)[\\w-]{0,20}[.]ya?ml");

	private static final Pattern STARTS_PATRONI = Pattern
		.compile("\\s*+ExecStart ?= ?(?:\\S*python\\S* )?(?:\\S*/)?patroni(?:[.]py)?(?: |$)");

	private static final Pattern ASSIGNMENT = Pattern.compile("\\s*+[a-z_.]{1,60}3?(?: ?=.*|:[^\\s/].*)");

	private final List<Recognised> recognised = new ArrayList<>();

	private final List<Message> notes = new ArrayList<>();

	private final List<ParsedPassage> parts = new ArrayList<>();

	/** Where the first unread file of each topic starts. */
	private final Map<ConfigTopic, Line> unread = new EnumMap<>(ConfigTopic.class);

	private final Map<Line, String> damaged = new LinkedHashMap<>();

	private final Map<String, Integer> skips = new LinkedHashMap<>();

	private final Clusters clusters;

	private int passages;

	/**
	 * A file that was understood.
	 *
	 * @param kind its program, such as "haproxy"
	 */
	public record Recognised(String file, int line, String kind, boolean fragment) {
	}

	/**
	 * @throws UnreadableInputException if the uploads exceed a limit
	 */
	public SetupReader(List<Upload> uploads) {
		List<Passage> compose = new ArrayList<>();
		List<Passage> between = new ArrayList<>();
		for (Upload upload : uploads) {
			List<Passage> all = Paste.split(upload);
			if (upload.text().equals(Upload.ARCHIVE)) {
				this.notes.add(Message.of("note.archive", upload.name()));
			}
			else if (upload.name().endsWith(".env")
					&& all.stream().filter((one) -> one.kind() == Passage.Kind.VARIABLES).count() < 2 && !all.isEmpty()
					&& all.stream()
						.flatMap((one) -> one.code().stream())
						.allMatch((line) -> line.text().contains("="))) {
				// Compose can refer to any of its variables.
				read(new Passage(Passage.Kind.VARIABLES, upload.name(),
						all.stream().flatMap((one) -> one.lines().stream()).toList(),
						all.stream().anyMatch(Passage::fragment)));
			}
			else if (all.stream().allMatch((one) -> one.kind() == Passage.Kind.UNKNOWN) && all.size() < 2) {
				notRecognised(upload, all);
			}
			else {
				all.stream().filter((one) -> one.kind() == Passage.Kind.COMPOSE).forEach(compose::add);
				Set<String> hints = all.stream()
					.filter((one) -> one.kind() != Passage.Kind.UNKNOWN)
					.map(Passage::hint)
					.collect(Collectors.toSet());
				for (Passage one : all) {
					if (one.kind() == Passage.Kind.UNKNOWN && hints.contains(one.hint())) {
						// The rest of that file is read.
						note("note.skipped", one.first());
					}
					else if (one.kind() == Passage.Kind.UNKNOWN) {
						between.add(one);
						note("note.skipped", one.first());
					}
					else if (one.kind() != Passage.Kind.COMPOSE) {
						read(one);
					}
				}
				findOddSpaces(upload, all);
				// A paste can lose its last line break on the way here.
				if (upload.name().endsWith(".cfg") && all.size() == 1 && all.get(0).kind() == Passage.Kind.HAPROXY
						&& !all.get(0).fragment() && !upload.text().matches("(?s).*[\r\n]")) {
					this.damaged.put(new Line(upload.name(), (int) upload.text().lines().count(), "…"),
							"# Since 2.3, HAProxy refuses a file without a final line break:\necho >><file>");
				}
			}
		}
		// Services refer to the other files.
		compose.forEach(this::read);
		// Tutorials name a file again when they explain it.
		Set<String> known = this.recognised.stream()
			.map((one) -> one.file() + " " + one.kind())
			.collect(Collectors.toSet());
		between.stream()
			.filter((one) -> ConfigTopic.of(one)
				.filter((topic) -> known.contains(one.first().file() + " " + topic.name().toLowerCase(Locale.ROOT)))
				.isEmpty())
			.forEach(this::missed);
		this.skips.forEach((file, count) -> {
			if (count > MOST_SKIPS) {
				this.notes.add(Message.of("note.skipped-more", file, count - MOST_SKIPS));
			}
		});
		this.clusters = new Clusters(this.parts);
		this.clusters.unassigned().forEach((part) -> note("note.unassigned", part.passage().first()));
	}

	private void notRecognised(Upload upload, List<Passage> all) {
		// Hosts have files that hold only comments.
		if (!all.isEmpty() || Collected.host(upload.name()).isEmpty()) {
			this.notes.add(Message.of(upload.text().startsWith("<failed>") ? "note.failed" : "note.not-recognised",
					upload.name()));
			all.forEach(this::missed);
		}
	}

	/** In a paste, such spaces can be from the way here, so only files count. */
	private void findOddSpaces(Upload upload, List<Passage> all) {
		if (upload.name().matches(".*[.](cfg|conf|ini|ya?ml)") && upload.text().contains("\u00a0")) {
			List<String> typed = upload.text().lines().toList();
			all.stream()
				.flatMap((one) -> one.code().stream())
				.filter((line) -> typed.get(line.number() - 1).split("[#;!\"']", 2)[0].contains("\u00a0"))
				.findFirst()
				.ifPresent((line) -> this.damaged.put(line.keyOnly(),
						"# Replace the no-break spaces:\nsed -i 's/\\xc2\\xa0/ /g' <file>"));
		}
	}

	/** The skipped files that seem to configure the cluster. */
	public List<Message> unread() {
		return this.unread.values()
			.stream()
			.distinct()
			.map((line) -> Message.of("note.unread", line.file(), line.number()))
			.toList();
	}

	public List<Recognised> recognised() {
		return List.copyOf(this.recognised);
	}

	/** What was skipped, and what to send instead. */
	public List<Message> notes() {
		return (this.notes.size() <= MOST_NOTES) ? List.copyOf(this.notes)
				: Stream
					.concat(this.notes.stream().limit(MOST_NOTES),
							Stream.of(Message.of("note.more", this.notes.size() - MOST_NOTES)))
					.toList();
	}

	private void read(Passage passage) {
		if (++this.passages > Upload.MAX_PARTS) {
			throw UnreadableInputException.tooManyFiles();
		}
		Optional<Line> template = passage.lines().stream().filter(Markup::isTemplate).findFirst();
		// Scripts and JSON have double braces of their own.
		if (template.isPresent() && passage.kind() != Passage.Kind.SCRIPT
				&& !passage.first().text().matches("[{]($|[\"\\s].*)")) {
			skip("note.template", passage, template.get());
			return;
		}
		String kind = switch (passage.kind()) {
			case YAML -> yaml(passage);
			case COMPOSE -> compose(passage);
			case HAPROXY -> added(passage, HaproxyFile.parse(passage), "haproxy");
			case KEEPALIVED -> added(passage, passage, "keepalived");
			case PGBOUNCER -> added(passage, PgBouncerFile.parse(passage), "pgbouncer");
			case VARIABLES, UNIT -> environment(passage);
			case MEMBERS -> added(passage, MemberList.parse(passage), "list");
			case ETCD_MEMBERS -> added(passage, passage, "etcd-members");
			case HBA -> passage.hint().matches(".*bouncer[/_-][^/]*") ? note("note.skipped", passage.first())
					: added(passage, Companions.HbaFile.parse(passage), "hba");
			case POSTGRESQL, PGBACKREST, STATE ->
				added(passage, IniFile.parse(passage), passage.kind().name().toLowerCase(Locale.ROOT));
			case SCRIPT -> script(passage);
			case DIFF -> note("note.diff", passage.first());
			case UNSUPPORTED -> skip("note.unsupported", passage, passage.first());
			case UNKNOWN -> skip("note.skipped", passage, passage.first());
		};
		if (!kind.isEmpty()) {
			this.recognised
				.add(new Recognised(passage.first().file(), passage.first().number(), kind, passage.fragment()));
		}
	}

	private String added(Passage passage, Object value, String kind) {
		this.parts.add(new ParsedPassage(passage, value));
		if (this.parts.size() > 2 * Upload.MAX_PARTS) {
			throw UnreadableInputException.tooManyFiles();
		}
		return kind;
	}

	private String skip(String key, Passage passage, Line line) {
		missed(passage);
		return note(key, line);
	}

	private void missed(Passage passage) {
		ConfigTopic.of(passage).ifPresent((topic) -> this.unread.putIfAbsent(topic, passage.first()));
	}

	private String note(String key, Line line) {
		// A tutorial has many commands between its files.
		if (!key.equals("note.skipped") || this.skips.merge(line.file(), 1, Integer::sum) <= MOST_SKIPS) {
			this.notes.add(Message.of(key, line.file(), line.number()));
		}
		return "";
	}

	private String yaml(Passage passage) {
		List<String> texts = passage.code().stream().map(Line::text).toList();
		if (texts.stream().noneMatch((text) -> text.startsWith(" ")) && texts.size() > 2
				&& texts.stream()
					.limit(texts.size() - 1)
					.anyMatch(Set.of("restapi:", "bootstrap:", "postgresql:")::contains)) {
			return skip("note.indentation", passage, passage.first());
		}
		EntryReader reader = new EntryReader(passage);
		Entry root;
		try {
			root = reader.read();
		}
		catch (YAMLException ex) {
			return invalid(passage, reader.lineOf(ex));
		}
		if (hasAny(root, YamlKeys.ETCD)) {
			return added(passage, new EtcdFile(root, passage.fragment(), true, Optional.empty()), "etcd");
		}
		Optional<VipManager> manager = VipManager.of(root);
		if (manager.isPresent()) {
			return added(passage, manager.get(), "vip-manager");
		}
		boolean shown = LIVE.matcher(passage.hint()).find();
		boolean local = Stream.of("listen", "data_dir", "authentication")
			.anyMatch((key) -> root.at("postgresql/" + key).isSet())
				|| (!shown && !hasAny(root, YamlKeys.SHARED) && root.at("postgresql").isSet()
						&& LOCAL_NAME.matcher(passage.hint()).find());
		// People also put watchdog and tags into the shared settings, where they do
		// nothing.
		if ((hasAny(root, YamlKeys.LOCAL) && !(shown && hasAny(root, YamlKeys.SHARED)))
				|| (local && !hasAny(root, YamlKeys.SHARED))) {
			return added(passage, new PatroniFile(root, passage.fragment()), "patroni");
		}
		if (hasAny(root, YamlKeys.SHARED) || !root.at("postgresql").map().isEmpty()
				|| (shown && texts.equals(List.of("{}")))) {
			return added(passage,
					new Shared(root, true, !passage.fragment() && (shown || new Shared(root, true, false).hasTimers())),
					"show-config");
		}
		return skip("note.skipped", passage, passage.first());
	}

	/** An omission can have removed the key that the next lines belong to. */
	private String invalid(Passage passage, Line problem) {
		Optional<Line> assignment = passage.code()
			.stream()
			.filter((line) -> ASSIGNMENT.matcher(line.text()).matches())
			.findFirst();
		if (!passage.isPatronisYaml() || (passage.fragment() && assignment.isEmpty())) {
			return skip("note.invalid", passage, problem);
		}
		// The parser only stops at the key after a stray line.
		Optional<Line> stray = passage.code()
			.stream()
			.filter((line) -> line.number() <= problem.number()
					&& line.text().matches("[^\\s:\\]}{-][^:]*|\\s+[.]|[^:#]*+: ++(\"[^\"]*+|'[^']*+)"))
			.findFirst();
		this.unread.putIfAbsent(ConfigTopic.PATRONI, stray.orElse(problem));
		return added(passage, stray.or(() -> assignment).orElse(problem).keyOnly(), "patroni");
	}

	private static boolean hasAny(Entry root, YamlKeys kind) {
		return root.map().keySet().stream().anyMatch(kind.keys()::contains);
	}

	private String environment(Passage passage) {
		ProcessEnvironment service = ProcessEnvironment.parse(passage);
		added(passage, service, "");
		if (passage.kind() == Passage.Kind.UNIT && (passage.hint().matches(".*patroni[\\w@-]*[.]service[.]d/.*")
				|| passage.code().stream().anyMatch((line) -> STARTS_PATRONI.matcher(line.text()).lookingAt()))) {
			return added(passage, IniFile.parse(passage), "unit");
		}
		String kind = program(passage, service, EtcdFile.parse(passage, service));
		boolean useful = passage.hint().endsWith(".env")
				|| service.variables().keySet().stream().anyMatch((name) -> name.startsWith("PATRONI_"));
		return !kind.isEmpty() ? kind : useful ? "variables"
				: note((passage.kind() == Passage.Kind.UNIT) ? "note.unit" : "note.skipped", passage.first());
	}

	private String program(Passage passage, ProcessEnvironment service, EtcdFile etcd) {
		return etcd.isEtcd() ? added(passage, etcd, "etcd")
				: VipManager.of(Entry.of(service.line(), service.options("VIP_")))
					.map((manager) -> added(passage, manager, "vip-manager"))
					.orElse("");
	}

	private String compose(Passage passage) {
		EntryReader reader = new EntryReader(passage);
		Entry root;
		try {
			root = reader.read();
		}
		catch (YAMLException ex) {
			return skip("note.invalid", passage, reader.lineOf(ex));
		}
		ComposeFile file = new ComposeFile(passage, root,
				ParsedPassage.holding(this.parts, ProcessEnvironment.class)
					.stream()
					.filter((part) -> part.passage().kind() == Passage.Kind.VARIABLES)
					.toList());
		List<ProcessEnvironment> services = file.services();
		this.parts.removeIf(file::includes);
		Stream
			.concat(services.stream().map(PatroniVariables::inline),
					root.at("configs").map().values().stream().map((config) -> config.at("content")))
			.filter(Entry::isSet)
			.map(Entry::line)
			.distinct()
			.limit(Upload.MAX_FILES)
			.forEach((key) -> {
				List<Passage> nested = passage.nestedUnder(key)
					.stream()
					.filter((one) -> one.kind() != Passage.Kind.COMPOSE && one.kind() != Passage.Kind.UNKNOWN)
					.toList();
				nested.forEach(this::read);
				if (nested.isEmpty()) {
					note("note.skipped", key);
				}
			});
		services.forEach((service) -> service(passage, service));
		return "compose";
	}

	private void service(Passage passage, ProcessEnvironment service) {
		added(passage, service, "");
		if (PatroniVariables.isMember(service, ParsedPassage.holding(this.parts, PatroniFile.class))) {
			if (service.incomplete()) {
				this.unread.putIfAbsent(ConfigTopic.VARIABLES, service.line());
				note("note.env-file", service.line());
			}
			else if (PatroniVariables.isUnpaired(service, ParsedPassage.holding(this.parts, PatroniFile.class))) {
				this.unread.putIfAbsent(ConfigTopic.VARIABLES, service.line());
				note("note.unpaired", service.line());
			}
			return;
		}
		PgBouncerFile.of(service).ifPresent((file) -> added(passage, file, ""));
		// Consul has a data-dir too, and other services can share etcd's variables.
		EtcdFile etcd = EtcdFile.of(service);
		boolean runsEtcd = service.runs("etcd") || etcd.at("initial-advertise-peer-urls").isSet();
		if (program(passage, service, runsEtcd ? etcd : new EtcdFile(Entry.ABSENT, true, false, Optional.empty()))
			.isEmpty()) {
			note("note.service", service.line());
		}
	}

	private String script(Passage passage) {
		// A container's entry point can override the file.
		if (passage.code()
			.stream()
			.anyMatch((line) -> line.text().matches("\\s*+export PATRONI_\\w+(ADDRESS|LISTEN|USERNAME|HOSTS)=.*"))) {
			return skip("note.skipped", passage, passage.first());
		}
		// In a script, "!" negates a command and ";;" ends a branch.
		List<Line> code = Stream
			.concat(passage.statements().stream(),
					passage.lines().stream().filter((line) -> line.text().matches("\\s*+(! [a-z/\\[].*|;;)")))
			.sorted(Comparator.comparing(Line::number))
			.toList();
		return code.isEmpty() ? "" : added(passage, CheckScript.of(code), "script");
	}

	/**
	 * One setup for each cluster. Standby clusters come last.
	 * @param changed shared settings to assume
	 */
	public List<Setup> setups(Versions stated, Collection<DcsSetting> changed) {
		List<Setup> all = this.clusters.all()
			.stream()
			.map((files) -> files.setup(stated, this.unread.keySet(), this.damaged, changed))
			.toList();
		return all.stream().map((one) -> one.among(all.stream().filter((other) -> other != one).toList())).toList();
	}

}
