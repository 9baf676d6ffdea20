package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;

/**
 * Builds the {@link Setup} of one cluster from its files.
 *
 * <p>
 * A missing setting only counts in a whole file. Apart from text with "...", these are
 * taken for excerpts: a Patroni file without the scope, DCS or data directory that
 * another one has, shared settings without timers, and pasted pg_hba lines without a
 * local rule.
 */
record ClusterFiles(List<PatroniFile> patroni, List<ParsedPassage> parts) {

	private static final Pattern BLOCKS = Pattern
		.compile("(pause|synchronous_mode_strict) (on|true|yes)|maximum_lag_on_failover 0");

	ClusterFiles {
		List<PatroniFile> all = patroni;
		patroni = all.stream()
			.map((file) -> all.stream().anyMatch(file::isExcerptOf) ? new PatroniFile(file.root(), true) : file)
			.toList();
	}

	Setup setup(Versions stated, Set<ConfigTopic> unread, Map<Line, String> damaged, Collection<DcsSetting> changed) {
		List<VrrpInstance> vrrp = new ArrayList<>();
		List<Passage> keepalived = passages(Passage.Kind.KEEPALIVED);
		List<ParsedPassage> scripts = ParsedPassage.holding(this.parts, CheckScript.class);
		for (int file = 0; file < keepalived.size(); file++) {
			Passage config = keepalived.get(file);
			vrrp.addAll(VrrpInstance.parse(config, file, (command) -> scriptFor(scripts, command, config),
					all(HaproxyFile.class)));
		}
		Set<String> variables = all(ProcessEnvironment.class).stream()
			.flatMap((service) -> service.variables().keySet().stream())
			.filter((name) -> name.startsWith("PATRONI_"))
			.collect(Collectors.toSet());
		Companions companions = new Companions(all(Companions.HbaFile.class), all(IniFile.class), all(VipManager.class),
				unread, damaged,
				this.parts.stream()
					.filter((part) -> !(part.value() instanceof ProcessEnvironment) || part.passage().isEnvironment())
					.map(ParsedPassage::passage)
					.distinct()
					.toList());
		return new Setup(this.patroni, shared(changed), last(all(MemberList.class)), all(EtcdFile.class), voters(),
				all(HaproxyFile.class), vrrp, all(CheckScript.class), all(PgBouncerFile.class), variables,
				all(Line.class), versions(stated, companions), companions, List.of());
	}

	private <T> List<T> all(Class<T> type) {
		return ParsedPassage.values(this.parts, type);
	}

	private List<Passage> passages(Passage.Kind kind) {
		return all(Passage.class).stream().filter((passage) -> passage.kind() == kind).toList();
	}

	private static <T> Optional<T> last(List<T> all) {
		return all.stream().reduce((earlier, later) -> later);
	}

	private Shared shared(Collection<DcsSetting> changed) {
		Optional<Shared> first = this.patroni.stream()
			.filter((file) -> file.at("bootstrap/dcs").isSet())
			.min(Comparator.comparing(PatroniFile::fragment).thenComparing((file) -> !file.isWhole()))
			.map((file) -> new Shared(file.at("bootstrap/dcs"), false,
					!file.fragment() && (file.root().map().size() > 1 || file.at("bootstrap/dcs/postgresql").isSet())));
		// The DCS keeps the timers that it started with, so settings without them are an
		// excerpt.
		List<Shared> shown = all(Shared.class);
		boolean timed = Stream.concat(first.stream(), shown.stream()).anyMatch(Shared::hasTimers);
		Predicate<Shared> excerpt = (one) -> timed && !one.hasTimers();
		Shared shared = last(shown.stream().filter(excerpt.negate()).toList()).or(() -> first).orElse(Shared.UNKNOWN);
		Entry root = shown.stream().filter(excerpt).map(Shared::root).reduce(shared.root(), Entry::overlaid);
		// Any member can have run the bootstrap, so one file is enough to block a
		// failover.
		for (PatroniFile file : shared.live() ? List.<PatroniFile>of() : this.patroni) {
			for (Map.Entry<String, Entry> own : file.at("bootstrap/dcs").map().entrySet()) {
				if (BLOCKS.matcher(own.getKey() + " " + own.getValue().word()).matches()
						&& !own.getValue().word().equals(root.at(own.getKey()).word())) {
					root = root.with(own.getKey(), own.getValue());
				}
			}
		}
		for (DcsSetting setting : changed) {
			if (!setting.inFile() && setting.cluster().file().equals(root.line().file()) && (setting.scope().isEmpty()
					|| this.patroni.stream().anyMatch((file) -> file.at("scope").text().equals(setting.scope())))) {
				root = root.with(setting.path(), Entry.of(root.line(), setting.value()));
			}
		}
		return new Shared(root, shared.live(), shared.whole());
	}

	private List<Line> voters() {
		return last(passages(Passage.Kind.ETCD_MEMBERS)).stream()
			.flatMap((passage) -> passage.code().stream())
			.filter((line) -> line.text().contains("://") && line.text().matches("(member |[| ]*)[0-9a-f]{12,16}\\b.*")
					&& !line.text().matches(".*[,|] *true[ |]*"))
			.toList();
	}

	/** What the user states wins over what the files show. */
	private Versions versions(Versions stated, Companions companions) {
		Versions versions = stated;
		for (String program : Versions.PROGRAMS) {
			Pattern tag = Pattern.compile("(?:^|/" + program + ":v?)(\\d{1,3}(?:[.]\\d{1,3}){1,2})(?![\\d,])");
			Optional<MatchResult> shown = Stream
				.concat(companions.state(program).stream().map(Entry::text),
						all(ProcessEnvironment.class).stream()
							.filter((service) -> program.equals("etcd"))
							.map((service) -> "/" + service.definition().at("image").text()))
				.flatMap((text) -> tag.matcher(text).results())
				.findFirst();
			versions = shown.isPresent() ? versions.orElse(program, shown.get().group(1)) : versions;
		}
		Optional<String> major = this.patroni.stream()
			.flatMap((file) -> Versions
				.postgresqlIn(file.at("postgresql/bin_dir").text() + " " + file.at("postgresql/data_dir").text())
				.stream())
			.findFirst();
		return major.isPresent() ? versions.orElse("postgresql", major.get()) : versions;
	}

	/** Finds a script by its name. A single script without a name fits any command. */
	private static Optional<CheckScript> scriptFor(List<ParsedPassage> scripts, String command, Passage config) {
		String name = command.replaceFirst("^\\S{0,20}sh ", "").split(" ", 2)[0];
		String file = name.substring(name.lastIndexOf('/') + 1);
		return scripts.stream()
			.filter((script) -> !file.isEmpty() && script.passage().hint().contains(file))
			.max(Comparator.comparing((script) -> script.passage().first().closeness(config.first())))
			.or(() -> (scripts.size() == 1 && name.contains("/")) ? Optional.of(scripts.get(0)) : Optional.empty())
			.map((script) -> (CheckScript) script.value());
	}

}
