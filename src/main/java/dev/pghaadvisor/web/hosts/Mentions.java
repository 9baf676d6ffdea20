package dev.pghaadvisor.web.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.request.Printable;

/**
 * Where a text says what a host is for.
 *
 * @param text the host's role columns, and the words on its line
 * @param groups its groups, and the columns in which it is ticked
 * @param parents those groups' parents, nearest first
 */
record Mentions(ListedHost entry, String name, String text, List<String> groups, List<String> parents) {

	static final Pattern ROLE = Pattern.compile(
			"(.*_)?(roles?|rollen?|function|funktion|purpose|services?|groups?|tags?|labels?)|(node_|host_|db_)?type?");

	private static final Pattern TICK = Pattern.compile("(?i)x|yes|y|ja|true|1|[\\u2713\\u2714\\u2705]");

	static Mentions of(ListedHost entry, Listing listing) {
		Stream<String> texts = Stream.concat(Stream.of(words(entry)), entry.where(ROLE.asMatchPredicate()));
		String text = texts.filter((one) -> !one.isEmpty()).collect(Collectors.joining(", "));
		List<String> groups = new ArrayList<>(entry.groups());
		for (String column : entry.label().isEmpty() ? entry.values().keySet() : Set.<String>of()) {
			if (entry.under(column).anyMatch(TICK.asMatchPredicate()) && Purpose.ofName(column).decides()) {
				groups.add(column);
			}
		}
		return new Mentions(entry, entry.name(), text, groups, listing.ancestry(entry));
	}

	/** What looks like a name can be the start of a phrase, as in "Virtual IP". */
	private static String words(ListedHost entry) {
		String name = entry.name();
		String rest = entry.under("")
			.filter((word) -> Addresses.isName(word) && !ListedHost.isSame(word, name))
			// A label such as "rack7" or "16GB" is no word.
			.filter((word) -> !word.matches(".*[0-9].*") || new Purpose(Word.in(word)).decides())
			.collect(Collectors.joining(" "));
		boolean starts = !rest.isEmpty() && name.matches("\\p{L}{2,}")
				&& !Word.in(name + " " + rest).contains(Word.UNKNOWN);
		return (starts || name.contains(" ")) ? (name + " " + rest).strip() : rest;
	}

	/** The words decide before the groups, and the groups before the name. */
	Purpose purpose() {
		Purpose said = said();
		Purpose grouped = grouped();
		Purpose named = named();
		if (said.decides()) {
			boolean conflict = !said.roles().containsAll(grouped.roles())
					|| named.has(Word.POSTGRESQL, Word.DATABASE) && said.has(Word.RANK) && !said.isDatabase();
			Purpose all = said.has(Word.POSTGRESQL) ? said : said.and(named.only(Word.OTHER_SYSTEM));
			return conflict ? all.and(Purpose.UNCLEAR) : all;
		}
		if (!grouped.decides()) {
			return said.isUnrelated() && !said.has(Word.VIP) ? said : said.and(named).and(grouped);
		}
		if (named.has(Word.OTHER_SYSTEM) && !grouped.has(Word.POSTGRESQL)) {
			return named;
		}
		// A heading such as "PostgreSQL cluster" can stand above all its hosts.
		boolean conflict = grouped.isDatabase() && !grouped.roles().containsAll(named.roles());
		return said.and(grouped).and(conflict ? Purpose.UNCLEAR : named.only(Word.VIP));
	}

	/** Returns whether more than its name says what the host is for. */
	boolean isStated() {
		return !Set.of(Word.STAGE).containsAll(said().words()) || grouped().decides() || grouped().isUnrelated();
	}

	private Purpose said() {
		return new Purpose(Word.in(this.text));
	}

	Purpose named() {
		return Purpose.ofName(this.name.replaceFirst("[.].*", ""));
	}

	/**
	 * A parent such as "postgres_cluster" can hold every kind of host, so it only counts
	 * if no group decides. A parent for etcd or HAProxy adds that program.
	 */
	private Purpose grouped() {
		Purpose own = this.groups.stream().map(Purpose::ofName).reduce(Purpose.of(), Purpose::and);
		List<Purpose> above = this.parents.stream().map(Purpose::ofName).toList();
		Purpose added = above.stream().reduce(Purpose.of(), Purpose::and).only(Word.ETCD, Word.HAPROXY);
		Purpose all = own.decides() ? own.and(added)
				: above.stream().filter(Purpose::decides).findFirst().map(own::and).orElse(own);
		if (!all.has(Word.POSTGRESQL) && above.stream().anyMatch((group) -> group.has(Word.OTHER_SYSTEM))) {
			return Purpose.of(Word.OTHER_SYSTEM);
		}
		return all.decides() ? all.only(Word.POSTGRESQL, Word.DATABASE, Word.ETCD, Word.WITNESS, Word.HAPROXY,
				Word.PGBACKREST, Word.UNKNOWN) : all;
	}

	/** The words to quote when asking about the host. */
	String quoted() {
		String words = (this.text.startsWith(this.name) ? this.text : this.name + " " + this.text).strip();
		return Printable.of((words + " " + String.join(", ", this.groups)).strip().replaceFirst("^$", "?"));
	}

}
