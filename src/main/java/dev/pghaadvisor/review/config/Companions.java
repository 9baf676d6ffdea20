package dev.pghaadvisor.review.config;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;

/**
 * The files next to Patroni's.
 *
 * @param hba each pg_hba.conf
 * @param unread the topics of the files that couldn't be read
 * @param damaged the lines that a program refuses for their white space, each with its
 * repair
 */
public record Companions(List<HbaFile> hba, List<IniFile> ini, List<VipManager> vipManagers, Set<ConfigTopic> unread,
		Map<Line, String> damaged, List<Passage> passages) {

	/** A pg_hba.conf, in the form of Patroni's list. */
	public record HbaFile(Entry rules, boolean fragment) {

		static HbaFile parse(Passage passage) {
			return new HbaFile(
					new Entry(passage.first(), "", false, Map.of(),
							passage.statements().stream().map((line) -> Entry.of(line, line.text())).toList()),
					passage.fragment() || isSnippet(passage)
							|| passage.code().stream().anyMatch((line) -> line.text().startsWith("include")));
		}

		/** A whole file has rules for the host itself. */
		private static boolean isSnippet(Passage passage) {
			return !passage.first().file().contains("hba") && !passage.hint().matches(".*\\bcat [^>]*")
					&& passage.code()
						.stream()
						.noneMatch(
								(line) -> line.text().strip().startsWith("local") || line.text().contains("127.0.0.1"));
		}

	}

	boolean isExcerpt(Entry rules) {
		return this.hba.stream().anyMatch((file) -> file.fragment() && file.rules().line().equals(rules.line()));
	}

	public List<IniFile> of(Passage.Kind kind) {
		return this.ini.stream().filter((file) -> file.kind() == kind).toList();
	}

	/** What {@code collect.sh} found on all hosts under a name, which is a pattern. */
	public List<Entry> state(String name) {
		return of(Passage.Kind.STATE).stream().flatMap((file) -> file.all(name).stream()).filter(Entry::isSet).toList();
	}

	/**
	 * A parameter in PostgreSQL's own files.
	 * @param altered whether to look in postgresql.auto.conf, which overrides Patroni
	 */
	Entry parameter(PatroniFile member, String name, boolean altered) {
		return nearest(member,
				of(Passage.Kind.POSTGRESQL).stream()
					.filter((file) -> file.hint().contains(".auto.conf") == altered)
					.map((file) -> file.root().at(name)));
	}

	Entry rules(PatroniFile member) {
		return nearest(member, this.hba.stream().map(HbaFile::rules));
	}

	private static Entry nearest(PatroniFile member, Stream<Entry> entries) {
		return entries.filter(Entry::isPresent)
			.max(Comparator.comparing((entry) -> entry.line().closeness(member.root().line())))
			.orElse(Entry.ABSENT);
	}

}
