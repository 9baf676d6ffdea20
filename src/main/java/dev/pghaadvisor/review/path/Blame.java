package dev.pghaadvisor.review.path;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.State;

/**
 * Finds the line to correct, so that one mistake gives one finding, however many links it
 * breaks.
 */
public final class Blame {

	/** After such a line, the review can't tell what the rest of its file means. */
	private static final Pattern GARBLES = Pattern.compile("(keyword|brace|quote) .*|\\S+ (default|option)\\b.*");

	private static final Pattern IP = Pattern.compile("\\b(?!127|0)(?:\\d{1,3}[.]){3}\\d{1,3}");

	/** The faults that name each line. */
	private final Map<String, Set<String>> conflicts = new HashMap<>();

	private final Set<String> confirmed = new HashSet<>();

	/** The lines that also occur elsewhere, apart from their addresses. */
	private final Set<String> usual = new HashSet<>();

	/** The rejected line that explains whatever looks wrong at each line. */
	private final Map<String, Link> rejected = new HashMap<>();

	/** The first fault that blames each line. */
	private final Map<String, Link> blamed = new HashMap<>();

	Blame(List<Passage> files, List<Link> links) {
		// No file shows the port behind the virtual IP, so that link confirms nothing.
		links.stream()
			.filter((link) -> link.state() == State.SOUND && !link.check().equals(Vips.SERVICE))
			.forEach((link) -> this.confirmed.add(link.listener().toString()));
		List<Link> faults = links.stream()
			.filter(Link::isFaulty)
			.sorted(Comparator.comparing((Link link) -> link.lane() == Lane.READ)
				.thenComparing(Link::state, Comparator.reverseOrder()))
			.toList();
		faults.stream().filter((link) -> link.check().equals(Link.REJECTED)).forEach((link) -> reject(link, files));
		List<Link> pairs = faults.stream().filter(Blame::hasTwoSuspects).toList();
		for (Link link : pairs) {
			conflictsOf(link.caller())
				.add(link.check() + (link.from().isEmpty() ? link.listener().file() : link.listener()));
			conflictsOf(link.listener())
				.add(link.check() + (link.from().isEmpty() ? link.caller().file() : link.caller()));
		}
		Map<String, Line> first = new HashMap<>();
		files.stream().filter((file) -> !pairs.isEmpty()).flatMap((file) -> file.code().stream()).forEach((line) -> {
			Line twin = first.putIfAbsent(IP.matcher(line.text()).replaceAll(""), line);
			this.usual.addAll((twin != null) ? List.of(twin.toString(), line.toString()) : List.of());
		});
		pairs.forEach((link) -> this.blamed.putIfAbsent(turned(link).caller().toString(), cause(link)));
	}

	private void reject(Link link, List<Passage> files) {
		if (this.rejected.putIfAbsent(link.caller().toString(), link) == null
				&& GARBLES.matcher(link.why() + " " + link.caller().text()).matches()) {
			// Patroni reads each of its keys alone.
			files.stream()
				.filter((file) -> file.kind() != Passage.Kind.YAML && file.kind() != Passage.Kind.COMPOSE
						&& file.has(link.caller()))
				.flatMap((file) -> file.lines().stream())
				.forEach((line) -> this.rejected.putIfAbsent(line.toString(), link));
		}
	}

	/** If something is missing, the second line only shows what. */
	private static boolean hasTwoSuspects(Link link) {
		return link.lines().size() == 2 && !link.why().matches("no-server|majority");
	}

	private Set<String> conflictsOf(Line line) {
		return this.conflicts.computeIfAbsent(line.toString(), (first) -> new HashSet<>());
	}

	/**
	 * Of two lines, the wrong one has more conflicts, or else differs from the other
	 * hosts'.
	 */
	private Link turned(Link link) {
		int more = conflictsOf(link.listener()).size() - conflictsOf(link.caller()).size();
		boolean odd = this.usual.contains(link.caller().toString()) && !this.usual.contains(link.listener().toString());
		return (!this.confirmed.contains(link.listener().toString()) && (more > 0 || (more == 0 && odd)))
				? link.reversed() : link;
	}

	/** The fault to report instead of this one, with the line to correct first. */
	public Link cause(Link fault) {
		Link link = hasTwoSuspects(fault) ? turned(fault) : fault;
		for (Line line : link.lines()) {
			Link earlier = hasTwoSuspects(link) ? this.blamed.get(line.toString()) : null;
			Link cause = isRejected(line) ? this.rejected.get(line.toString()) : earlier;
			if (cause != null) {
				return cause;
			}
		}
		return link;
	}

	/** Returns whether a program rejects this line, or one that changes its meaning. */
	public boolean isRejected(Line line) {
		return this.rejected.containsKey(line.toString());
	}

}
