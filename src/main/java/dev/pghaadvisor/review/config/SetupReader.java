package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.paste.Paste;
import dev.pghaadvisor.review.paste.Template;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.review.paste.YamlKeys;
import dev.pghaadvisor.text.Message;
import org.yaml.snakeyaml.error.YAMLException;

/** Sorts the passages of all uploads into a {@link Setup}. */
public final class SetupReader {

	private static final int MOST_PASSAGES = 4 * Upload.MAX_FILES;

	private static final Pattern LIVE = Pattern.compile("(?i)(show|edit)[-_ ]?config|dynamic|dcs|/config\\b(?![.])");

	private static final Pattern LOCAL_NAME = Pattern.compile("(?i)(patroni|postgres|config)[\\w-]{0,20}[.]ya?ml");

	private static final Pattern POSTGRESQL = Pattern.compile("(?i)(?:postgresql|pgsql)[/\\\\-](9|1\\d|2\\d)\\b");

	private static final Pattern VARIABLE = Pattern.compile("\\bPATRONI_[A-Z0-9_]+");

	private static final Pattern ASSIGNMENT = Pattern.compile("\\s+[a-z_.]{1,60}(?: ?=.*|:[^\\s/].*)");

	private final List<Recognised> recognised = new ArrayList<>();

	private final List<Message> notes = new ArrayList<>();

	private final List<PatroniFile> patroni = new ArrayList<>();

	private final List<EtcdFile> etcd = new ArrayList<>();

	private final List<HaproxyFile> haproxy = new ArrayList<>();

	private final List<PgBouncerFile> pgbouncer = new ArrayList<>();

	private final List<Passage> keepalived = new ArrayList<>();

	private final Map<Passage, CheckScript> scripts = new IdentityHashMap<>();

	private final List<Passage> scriptOrder = new ArrayList<>();

	private final Set<String> variables = new HashSet<>();

	private final List<Line> broken = new ArrayList<>();

	private List<Line> voters = List.of();

	private Shared live = Shared.UNKNOWN;

	private Optional<MemberList> list = Optional.empty();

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
		Upload.checkLimits(uploads);
		int passages = 0;
		for (Upload upload : uploads) {
			int before = this.recognised.size() + this.notes.size();
			List<Passage> all = Paste.split(upload);
			passages += all.size();
			if (passages > MOST_PASSAGES) {
				throw UnreadableInputException.tooManyFiles();
			}
			all.forEach(this::read);
			if (before == this.recognised.size() + this.notes.size() && !upload.text().isBlank()) {
				this.notes.add(Message.of("note.not-recognised", upload.name()));
			}
		}
	}

	public List<Recognised> recognised() {
		return List.copyOf(this.recognised);
	}

	/** What was skipped, and what to send instead. */
	public List<Message> notes() {
		return List.copyOf(this.notes);
	}

	private void read(Passage passage) {
		Optional<Line> template = passage.lines().stream().filter(Template::isIn).findFirst();
		// Scripts and JSON have double braces of their own.
		if (template.isPresent() && passage.kind() != Passage.Kind.SCRIPT
				&& !passage.first().text().matches("[{]($|[\"\\s].*)")) {
			note("note.template", template.get());
			return;
		}
		String kind = switch (passage.kind()) {
			case YAML -> yaml(passage);
			case HAPROXY -> added(this.haproxy, HaproxyFile.parse(passage), "haproxy");
			case KEEPALIVED -> added(this.keepalived, passage, "keepalived");
			case PGBOUNCER -> added(this.pgbouncer, PgBouncerFile.parse(passage), "pgbouncer");
			case VARIABLES, UNIT -> environment(passage);
			case MEMBERS -> members(passage);
			case ETCD_MEMBERS -> etcdMembers(passage);
			case SCRIPT -> script(passage);
			case DIFF -> note("note.diff", passage.first());
		};
		if (!kind.isEmpty()) {
			this.recognised
				.add(new Recognised(passage.first().file(), passage.first().number(), kind, passage.fragment()));
		}
	}

	private static <T> String added(List<T> files, T file, String kind) {
		files.add(file);
		return kind;
	}

	private String note(String key, Line line) {
		this.notes.add(Message.of(key, line.file(), line.number()));
		return "";
	}

	private String yaml(Passage passage) {
		List<String> texts = passage.code().stream().map(Line::text).toList();
		if (texts.stream().noneMatch((text) -> text.startsWith(" ")) && texts.size() > 2
				&& texts.stream()
					.limit(texts.size() - 1)
					.anyMatch(Set.of("restapi:", "bootstrap:", "postgresql:")::contains)) {
			return note("note.indentation", passage.first());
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
			return added(this.etcd, new EtcdFile(root, passage.fragment(), true), "etcd");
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
			return added(this.patroni, new PatroniFile(root, passage.fragment()), "patroni");
		}
		if (hasAny(root, YamlKeys.SHARED) || !root.at("postgresql").map().isEmpty()
				|| (shown && texts.equals(List.of("{}")))) {
			this.live = new Shared(root, true, !passage.fragment() && (shown || hasAny(root, YamlKeys.SHARED)));
			return "show-config";
		}
		return "";
	}

	/** An omission can have removed the key that the next lines belong to. */
	private String invalid(Passage passage, Line problem) {
		Optional<Line> assignment = passage.code()
			.stream()
			.filter((line) -> ASSIGNMENT.matcher(line.text()).matches())
			.findFirst();
		boolean patronis = passage.code()
			.stream()
			.anyMatch((line) -> line.text().matches("(scope|restapi|bootstrap|postgresql|ttl|loop_wait|etcd3?):.*"));
		if (!patronis || (passage.fragment() && assignment.isEmpty())) {
			return note("note.invalid", problem);
		}
		return added(this.broken, assignment.orElse(problem).keyOnly(), "patroni");
	}

	private static boolean hasAny(Entry root, YamlKeys kind) {
		return root.map().keySet().stream().anyMatch(kind.keys()::contains);
	}

	private String environment(Passage passage) {
		List<String> names = passage.code()
			.stream()
			.flatMap((line) -> VARIABLE.matcher(line.text()).results())
			.map(MatchResult::group)
			.toList();
		this.variables.addAll(names);
		EtcdFile file = EtcdFile.parse(passage);
		return file.isEtcd() ? added(this.etcd, file, "etcd") : names.isEmpty() ? "" : "variables";
	}

	private String members(Passage passage) {
		this.list = Optional.of(MemberList.parse(passage));
		return "list";
	}

	private String etcdMembers(Passage passage) {
		this.voters = passage.code()
			.stream()
			.filter((line) -> line.text().contains("://") && line.text().matches("(member |[| ]*)[0-9a-f]{12,16}\\b.*")
					&& !line.text().matches(".*[,|] *true[ |]*"))
			.toList();
		return "etcd-members";
	}

	private String script(Passage passage) {
		if (passage.code().isEmpty()) {
			return "";
		}
		this.scripts.put(passage, CheckScript.of(passage.code()));
		return added(this.scriptOrder, passage, "script");
	}

	/** Finds a script by its name. A single script without a name fits any command. */
	private Optional<CheckScript> scriptFor(String command, Passage config) {
		String name = command.replaceFirst("^\\S{0,20}sh ", "").split(" ", 2)[0];
		String file = name.substring(name.lastIndexOf('/') + 1);
		String folder = config.first().file().substring(0, config.first().file().lastIndexOf('/') + 1);
		List<Passage> named = this.scriptOrder.stream()
			.filter((script) -> !file.isEmpty() && script.hint().contains(file))
			.toList();
		return named.stream()
			.filter((script) -> script.first().file().startsWith(folder))
			.findFirst()
			.or(() -> named.stream().findFirst())
			.or(() -> (this.scriptOrder.size() == 1 && name.contains("/")) ? Optional.of(this.scriptOrder.get(0))
					: Optional.empty())
			.map(this.scripts::get);
	}

	public Setup setup(Versions stated) {
		List<VrrpInstance> vrrp = new ArrayList<>();
		for (int file = 0; file < this.keepalived.size(); file++) {
			Passage config = this.keepalived.get(file);
			vrrp.addAll(VrrpInstance.parse(config, file, (command) -> scriptFor(command, config)));
		}
		Shared shared = this.live.live() ? this.live : this.patroni.stream()
			.filter((file) -> file.at("bootstrap/dcs").isSet())
			.min(Comparator.comparing(PatroniFile::isStandbyCluster).thenComparing(PatroniFile::fragment))
			.map((file) -> new Shared(file.at("bootstrap/dcs"), false,
					!file.fragment() && (file.root().map().size() > 1 || file.at("bootstrap/dcs/postgresql").isSet())))
			.orElse(Shared.UNKNOWN);
		Versions versions = this.patroni.stream()
			.flatMap((file) -> POSTGRESQL
				.matcher(file.at("postgresql/bin_dir").text() + " " + file.at("postgresql/data_dir").text())
				.results())
			.findFirst()
			.map((path) -> stated.orElse("postgresql", path.group(1)))
			.orElse(stated);
		return new Setup(this.patroni, shared, this.list, this.etcd, this.voters, this.haproxy, vrrp,
				this.scriptOrder.stream().map(this.scripts::get).toList(), this.pgbouncer, this.variables, this.broken,
				versions);
	}

}
