package dev.pghaadvisor.review.paste;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** Recognises files by their content, also where one directly follows another. */
final class Recogniser {

	private static final int LONGEST_START = 2000;

	private static final Pattern KEY = Pattern.compile("([\\w.-]{1,60}) ?:(?:\\s|$)");

	private static final Pattern PROSE = Pattern
		.compile("[\\p{L}(][^\\s:=]*(?: [^\\s:=]+){2}.*|\\p{L}+ [\\p{L} ]+:|\\p{Lu}\\p{L}*[,.!]?");

	private static final Pattern COMMAND = Pattern
		.compile("\\b(?:curl|wget|pg_isready|pgrep|pidof|killall|psql|systemctl is-active)\\b");

	private static final Map<Passage.Kind, Pattern> STARTS = new EnumMap<>(Map.of(Passage.Kind.HAPROXY, Pattern.compile(
			"\\s*(?:global|defaults(?:\\s+[\\w.-]+)?|(?:frontend|backend|listen)\\s+[\\w.:<>-]+(?:\\s+(?:from\\s+\\S+|\\S*:\\d+))?)\\s*(?:#.*)?$"),
			Passage.Kind.KEEPALIVED,
			Pattern.compile("\\s*(?:global_defs|vrrp_(?:script|instance|sync_group|track_process)\\s+\\S)"),
			Passage.Kind.PGBOUNCER, Pattern.compile("\\s*\\[(?:databases|pgbouncer)\\]"), Passage.Kind.VARIABLES,
			Pattern.compile("\\s*(?:export )?(?:ETCD|PATRONI|VIP)_[A-Z0-9_]+\\s*="), Passage.Kind.UNIT,
			Pattern.compile("\\[(?:Unit|Service)\\]|ExecStart=|(?:\\S*/)?etcd\\s+(?:--|\\\\)"), Passage.Kind.MEMBERS,
			Pattern.compile("(?=[^\\t|]*[\\t|]).*\\bMember\\s*[|\\t].*\\bRole\\b"), Passage.Kind.ETCD_MEMBERS,
			Pattern.compile(
					"(?:member |[| ]*)[0-9a-f]{12,16}(?: is \\w+:|, (?:un)?started|: name=|\\[unstarted|\\s+[|]\\s+(?:un)?started)"),
			Passage.Kind.SCRIPT, Pattern.compile("#! ?/"), Passage.Kind.DIFF, Pattern.compile("@@ -\\d")));

	/** Files whose lines also occur in shell scripts, and can repeat. */
	private static final Map<Passage.Kind, Pattern> LINES = new EnumMap<>(Map.of(Passage.Kind.HBA, Pattern
		.compile("\\s*+(?:local|host(?:no)?(?:ssl|gssenc)?)(?:\\s++\\S++){2,4}\\s++"
				+ "(?:trust|reject|md5|password|scram-sha-256|gss|sspi|ident|peer|pam|ldap|radius|cert|oauth)(?:\\s*$|\\s+#|\\s+\\w+=)"),
			Passage.Kind.POSTGRESQL,
			Pattern.compile(
					"\\s*+(?:listen_addresses|max_connections|shared_buffers|fsync|full_page_writes|hot_standby|cluster_name|"
							+ "(?:wal|archive|synchronous|max_wal|max_slot|recovery_target)_\\w+)\\s*="),
			Passage.Kind.STATE, Pattern.compile("\\[collected\\]"), Passage.Kind.UNSUPPORTED,
			Pattern.compile("apiVersion:|(?:node_id|backend_hostname0)\\s*=")));

	private static final Pattern BACKREST = Pattern.compile("\\s*+(?:repo|pg|db)\\d{0,3}-[a-z3-]+\\s*=");

	private static final Pattern STANZA = Pattern.compile("\\s*+\\[(?!Install|users|peers)[\\w:.-]+\\]");

	private static final Pattern COMPOSE_KEY = Pattern
		.compile("services|version|networks|volumes|configs|secrets|x-.*");

	private final List<Passage> passages = new ArrayList<>();

	private final List<Line> lines = new ArrayList<>();

	/** What can only appear once in the current file. */
	private final Set<String> once = new HashSet<>();

	/** The places of a YAML file's top-level keys, and their kinds. */
	private final List<Key> keys = new ArrayList<>();

	private Passage.@Nullable Kind kind;

	private @Nullable YamlKeys yaml;

	private String hint;

	private boolean flat;

	private boolean hasServices;

	private boolean hasRepository;

	private Recogniser(String hint) {
		this.hint = hint;
	}

	static List<Passage> passages(List<Line> block, String hint) {
		Recogniser recogniser = new Recogniser(hint);
		List<String> texts = block.stream().map(Line::text).toList();
		recogniser.flat = texts.stream().noneMatch((text) -> text.startsWith(" ") && Markup.isCode(text));
		recogniser.hasServices = texts.stream().anyMatch((text) -> text.startsWith("services:"));
		recogniser.hasRepository = texts.stream().anyMatch((text) -> BACKREST.matcher(text).lookingAt());
		if (!recogniser.hasServices && hint.contains("compose")
				&& texts.stream().anyMatch((text) -> text.matches(" ++(image|build):.*"))) {
			// The first format has its services at the top.
			return List.of(new Passage(Passage.Kind.COMPOSE, hint, block, false));
		}
		recogniser.kind = block.isEmpty() ? null : byName(block.get(0), texts);
		block.forEach(recogniser::read);
		if (recogniser.kind == null && recogniser.passages.isEmpty() && recogniser.isScript(texts)) {
			recogniser.kind = Passage.Kind.SCRIPT;
		}
		recogniser.cut(recogniser.lines.size());
		return recogniser.passages;
	}

	/** In a file of its own, the lines before the first recognised one count too. */
	private static Passage.@Nullable Kind byName(Line first, List<String> texts) {
		if (first.file().contains("patroni")
				&& texts.stream().filter(Markup::isCode).allMatch((text) -> text.matches("[A-Z_\\d]+=.*"))
				&& texts.stream().anyMatch((text) -> text.startsWith("PGPASSWORD="))) {
			return Passage.Kind.VARIABLES;
		}
		if (!first.isFromFile()) {
			return null;
		}
		if (first.file().matches("(.*[/\\\\]|\\w+[-_.])?postgresql[-_\\d]*([.](auto|base))?[.]conf[ (\\d)]*")) {
			return texts.stream().anyMatch((text) -> Markup.isCode(text) && text.contains("="))
					? Passage.Kind.POSTGRESQL : null;
		}
		Recogniser probe = new Recogniser("");
		return texts.stream()
			.filter(Markup::isCode)
			.takeWhile((text) -> !KEY.matcher(text).lookingAt())
			.map(probe::starts)
			.filter(Objects::nonNull)
			.findFirst()
			.filter(Set.of(Passage.Kind.HAPROXY, Passage.Kind.KEEPALIVED, Passage.Kind.HBA)::contains)
			.orElse(null);
	}

	static boolean isBetweenFiles(String text) {
		return text.startsWith("+") || text.startsWith("|") || text.startsWith("---") || text.startsWith("===")
				|| (text.length() < LONGEST_START && (Character.isUpperCase(text.charAt(0)) || text.endsWith(":"))
						&& PROSE.matcher(text).matches());
	}

	private boolean isScript(List<String> texts) {
		return texts.stream()
			.anyMatch((text) -> COMMAND.matcher(text).find()
					&& (this.hint.contains(".sh") || text.matches(".*\\s-\\w.*")));
	}

	private void read(Line line) {
		String text = line.text();
		Passage.Kind starts = (!(Markup.isCode(text) || text.startsWith("#!")) || this.kind == Passage.Kind.DIFF) ? null
				: starts(text);
		Matcher key = KEY.matcher(text);
		if (starts != null) {
			begin(starts, text);
		}
		else if (this.kind != Passage.Kind.DIFF && key.lookingAt() && !text.startsWith("-")) {
			key(key.group(1));
		}
		else if (text.startsWith("{") && (this.kind == null || this.kind == Passage.Kind.MEMBERS)) {
			switchTo(Passage.Kind.YAML);
		}
		else if (isYaml() && text.equals("---")) {
			cut(this.lines.size());
			return;
		}
		else if (isYaml() && !text.isEmpty() && text.length() < LONGEST_START && PROSE.matcher(text).matches()
				&& !line.isFromFile()) {
			cut(this.lines.size());
			this.hint = text;
			return;
		}
		else if (isYaml() && text.startsWith("+")) {
			// The top border of a table.
			cut(this.lines.size());
		}
		this.lines.add(line);
	}

	private Passage.@Nullable Kind starts(String text) {
		String start = text.substring(0, Math.min(text.length(), LONGEST_START));
		boolean nested = start.startsWith(" ") && (isYaml() || this.kind == Passage.Kind.SCRIPT);
		for (Map.Entry<Passage.Kind, Pattern> one : STARTS.entrySet()) {
			if (!nested && one.getValue().matcher(start).lookingAt()) {
				boolean inScript = this.kind == Passage.Kind.SCRIPT && one.getKey() == Passage.Kind.VARIABLES;
				return inScript ? null : one.getKey();
			}
		}
		if (nested || this.kind == Passage.Kind.SCRIPT) {
			return null;
		}

		for (Map.Entry<Passage.Kind, Pattern> one : LINES.entrySet()) {
			if (one.getValue().matcher(start).lookingAt()) {
				return (this.kind == Passage.Kind.UNSUPPORTED) ? this.kind : one.getKey();
			}
		}
		return (this.hasRepository
				&& (STANZA.matcher(start).lookingAt() || (this.kind == null && BACKREST.matcher(start).lookingAt())))
						? Passage.Kind.PGBACKREST : null;
	}

	private boolean isYaml() {
		return this.kind == Passage.Kind.YAML || this.kind == Passage.Kind.COMPOSE;
	}

	private void begin(Passage.Kind starts, String text) {
		String name = switch (starts) {
			case VARIABLES -> text.substring(0, text.indexOf('=')).strip();
			case MEMBERS, SCRIPT -> "";
			default -> text.replace("{", "").strip();
		};
		boolean repeatable = LINES.containsKey(starts) || name.startsWith("defaults") || name.startsWith("ExecStart=")
				|| (starts == Passage.Kind.HAPROXY && !name.equals("global") && !this.lines.isEmpty()
						&& this.lines.get(0).isFromFile());
		if (starts != this.kind || (!repeatable && this.once.contains(name))) {
			switchTo(starts);
		}
		this.once.add(name);
	}

	private void key(String name) {
		if (this.hasServices && (COMPOSE_KEY.matcher(name).matches()
				|| (name.equals("name") && this.kind == Passage.Kind.COMPOSE))) {
			if (this.once.equals(Set.of("name"))) {
				// That was the project's name.
				this.kind = Passage.Kind.COMPOSE;
			}
			begin(Passage.Kind.COMPOSE, name);
			return;
		}
		YamlKeys of = YamlKeys.of(name);
		if (this.kind != Passage.Kind.YAML) {
			if (of == null && !name.equals("name") && !name.equals("postgresql")) {
				return;
			}
			switchTo(Passage.Kind.YAML);
		}
		boolean otherProgram = of != null && this.yaml != null && !of.isSameProgram(this.yaml);
		boolean lostIndentation = this.flat && (this.yaml == null || this.yaml.isPatroni())
				&& (of == null || of.isPatroni());
		if (otherProgram || (this.once.contains(name) && !lostIndentation)) {
			splitYaml(name, otherProgram);
		}
		this.yaml = (this.yaml != null) ? this.yaml : of;
		this.once.add(name);
		this.keys.add(new Key(name, this.lines.size()));
	}

	/** The next file can have started a few keys before the one that gives it away. */
	private void splitYaml(String name, boolean otherProgram) {
		int first = this.keys.size();
		while (first > 1 && belongsToNext(this.keys.get(first - 1).name(), otherProgram)) {
			first--;
		}
		boolean restarts = this.keys.get(0).name().equals(name) || name.equals("name") || name.equals("scope");
		if (first == this.keys.size() && !otherProgram && !restarts) {
			return;
		}
		List<Key> moved = List.copyOf(this.keys.subList(first, this.keys.size()));
		int place = moved.isEmpty() ? this.lines.size() : moved.get(0).place();
		cut(place);
		this.kind = Passage.Kind.YAML;
		for (Key key : moved) {
			this.keys.add(new Key(key.name(), key.place() - place));
			this.once.add(key.name());
			this.yaml = (this.yaml != null) ? this.yaml : YamlKeys.of(key.name());
		}
	}

	private boolean belongsToNext(String key, boolean otherProgram) {
		YamlKeys of = YamlKeys.of(key);
		return otherProgram ? key.equals("name") : of != null && of != this.yaml;
	}

	private void switchTo(Passage.Kind next) {
		// An omission mark or a misspelt key before the first known key belongs to the
		// file.
		List<Line> marks = (this.kind != null) ? List.of() : this.lines.stream()
			.filter((line) -> Markup.isOmission(line.text()) || Markup.isTemplate(line) || line.text().equals(".")
					|| (next == Passage.Kind.YAML && line.isFromFile() && line.text().matches("[\\w.-]{1,60} ?:.*"))
					|| (next == Passage.Kind.VARIABLES && line.text().matches("PGPASSWORD=\\S+")))
			.toList();
		cut(this.lines.size());
		this.lines.addAll(marks);
		this.kind = next;
	}

	private void cut(int place) {
		List<Line> done = this.lines.subList(0, place);
		if (this.kind != null && !done.isEmpty()) {
			boolean fragment = done.stream().anyMatch((line) -> Markup.isOmission(line.text()));
			this.passages.add(new Passage(this.kind, this.hint,
					done.stream().map((line) -> Markup.isOmission(line.text()) ? line.with("") : line).toList(),
					fragment));
		}
		else if (done.stream().anyMatch(Recogniser::mightBeASetting)) {
			this.passages.add(new Passage(Passage.Kind.UNKNOWN, this.hint, done, false));
		}
		done.clear();
		this.once.clear();
		this.keys.clear();
		this.kind = null;
		this.yaml = null;
	}

	/** Sentences, borders and omission marks aren't worth a note. */
	private static boolean mightBeASetting(Line line) {
		String text = line.text();
		return Markup.isCode(text) && !Markup.isOmission(text) && !text.startsWith("+")
				&& text.chars().anyMatch(Character::isLetter) && !(text.length() < LONGEST_START
						&& Character.isUpperCase(text.charAt(0)) && PROSE.matcher(text).matches());
	}

	private record Key(String name, int place) {
	}

}
