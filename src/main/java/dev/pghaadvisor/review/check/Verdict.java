package dev.pghaadvisor.review.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.edit.Change;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.State;
import dev.pghaadvisor.review.path.Wiring;
import dev.pghaadvisor.text.Message;

/**
 * The result of a check: found, passed, not applicable, or can't tell without more input.
 */
public final class Verdict {

	/** The worst findings come first. */
	public static final Comparator<Verdict> ORDER = Comparator.comparing(Verdict::impact)
		.thenComparing(Verdict::severity);

	private static final int MOST_PLACES = 20;

	private final ConfigCheck check;

	private final Wiring wiring;

	private final Map<String, Place> places = new LinkedHashMap<>();

	private final Set<Need> needs = EnumSet.noneOf(Need.class);

	private final List<Supplier<Change>> repairs = new ArrayList<>();

	private final List<Message> costs = new ArrayList<>();

	private boolean applies = true;

	private Message cause = Message.NONE;

	/**
	 * Where a check fired. It keeps nothing that might be a secret.
	 *
	 * @param text the line as it may be shown
	 * @param corrected the lines to write instead, or the command to run
	 * @param why which of the check's causes was found, or {@link Message#NONE}
	 * @param against the line at the link's other end, if there is one
	 */
	public record Place(Severity severity, Impact impact, String file, int line, String text, String corrected,
			Message why, List<Quote> against) {
	}

	Verdict(ConfigCheck check, Wiring wiring) {
		this.check = check;
		this.wiring = wiring;
	}

	/** Names the cause of the next finding, for a check that has several. */
	Verdict because(String key) {
		this.cause = Message.of(key);
		return this;
	}

	void found(Line line, String corrected) {
		found(this.check.severity(), line, corrected);
	}

	void found(Severity severity, Line line, String corrected) {
		boolean lowered = severity == Severity.HYGIENE && this.check.severity() != severity;
		found(severity, lowered ? Impact.WEAK_DEFAULT : this.check.impact(), line, corrected);
	}

	void found(Impact impact, Line line, String corrected) {
		found(this.check.severity(), impact, line, corrected);
	}

	void found(Severity severity, Impact impact, Line line, String corrected) {
		if (given(severity == Severity.SECURITY || !this.wiring.blame().isRejected(line), Need.CAUSE)) {
			add(line, new Place(severity, impact, line.file(), line.number(), line.shown(), corrected, this.cause,
					List.of()));
		}
		this.cause = Message.NONE;
	}

	private void add(Line line, Place place) {
		if (this.places.size() < MOST_PLACES) {
			this.places.putIfAbsent(line.toString(), place);
		}
	}

	/**
	 * Reports the faults of this check's links, and notes what the other links lack.
	 * @return the faulty links
	 */
	List<Link> follow(String corrected) {
		return follow((link) -> corrected);
	}

	List<Link> follow(Function<Link, String> correction) {
		List<Link> links = this.wiring.of(this.check.id());
		links.stream().filter((link) -> !link.isFaulty()).forEach((link) -> link.need().ifPresent(this.needs::add));
		List<Link> faults = links.stream()
			.filter((link) -> link.isFaulty() && !link.lines().isEmpty())
			.sorted(Comparator.comparing(Link::state).reversed())
			.toList();
		for (Link fault : faults) {
			Link link = this.wiring.blame().cause(fault);
			Line line = link.lines().get(0);
			if (!given(link.check().equals(this.check.id()), Need.CAUSE)) {
				continue;
			}
			// The corrections are written for the caller's file.
			String corrected = line.file().equals(fault.lines().get(0).file()) ? correction.apply(link) : "";
			Impact impact = (link.lane() == Lane.READ || link.lane() == Lane.BACKUP) ? Impact.INTENT
					: (link.state() == State.BROKEN) ? Impact.NO_WRITES : Impact.DOUBT;
			add(line,
					new Place((this.check.severity() == Severity.HYGIENE) ? Severity.OUTAGE : this.check.severity(),
							impact, line.file(), line.number(), line.shown(), corrected, link.reason(),
							link.lines().stream().skip(1).map(Quote::of).toList()));
		}
		return faults;
	}

	Wiring wiring() {
		return this.wiring;
	}

	/** Combines one check's verdicts on several clusters. */
	public static Verdict merged(List<Verdict> verdicts) {
		Verdict all = new Verdict(verdicts.get(0).check, verdicts.get(0).wiring);
		all.applies = verdicts.stream().anyMatch(Verdict::applies);
		for (Verdict one : verdicts) {
			one.places.forEach(all.places::putIfAbsent);
			all.needs.addAll(one.needs);
			all.costs.addAll(one.costs);
			all.repairs.addAll(one.repairs);
		}
		return all;
	}

	/**
	 * Proposes a change for the last finding. It is only offered if a second review
	 * accepts it.
	 */
	void repair(Supplier<Change> change) {
		if (this.repairs.size() < Upload.MAX_FILES) {
			this.repairs.add(change);
		}
	}

	/** States a drawback of the proposed change. */
	void cost(Message cost) {
		this.costs.add(cost);
	}

	public List<Message> costs() {
		return this.costs.stream().distinct().toList();
	}

	public Impact impact() {
		return this.places.values()
			.stream()
			.map(Place::impact)
			.min(Comparator.naturalOrder())
			.orElse(Impact.WEAK_DEFAULT);
	}

	/** The first finding with this impact, apart from links, which the model judges. */
	public Optional<Place> causing(Impact impact) {
		return places().stream()
			.filter((place) -> place.impact() == impact && !place.why().key().startsWith("link."))
			.findFirst();
	}

	public Change change() {
		return Change.all(this.repairs.stream().map(Supplier::get).toList());
	}

	/** The cluster lacks what the check is about, which is no pass. */
	void skip() {
		this.applies = false;
	}

	/** Returns the things that the check is about, and skips it if there are none. */
	<T> List<T> about(List<T> things) {
		this.applies &= !things.isEmpty();
		return things;
	}

	public boolean applies() {
		return this.applies || isFound() || !this.needs.isEmpty();
	}

	/** Stops asking for files that were sent. */
	void settle(Setup setup) {
		List<Need> open = this.needs.stream().map((need) -> need.given(setup)).toList();
		this.needs.clear();
		this.needs.addAll(open);
	}

	/** Returns the condition, and notes the missing input if it doesn't hold. */
	boolean given(boolean condition, Need need) {
		if (!condition) {
			this.needs.add(need);
		}
		return condition;
	}

	/** Returns the files, and notes the missing input if there are none. */
	<T> List<T> given(List<T> files, Need need) {
		given(!files.isEmpty(), need);
		return files;
	}

	public ConfigCheck check() {
		return this.check;
	}

	/** The worst place comes first. */
	public List<Place> places() {
		return this.places.values().stream().sorted(Comparator.comparing(Place::severity)).toList();
	}

	/** Each distinct correction, with the places that it applies to. */
	public Map<String, List<Place>> corrections() {
		return places().stream()
			.filter((place) -> !place.corrected().isEmpty())
			.collect(Collectors.groupingBy(Place::corrected, LinkedHashMap::new, Collectors.toList()));
	}

	/** The causes that were found, each once. */
	public List<Message> reasons() {
		return places().stream().map(Place::why).filter((why) -> !why.equals(Message.NONE)).distinct().toList();
	}

	public Severity severity() {
		return isFound() ? places().get(0).severity() : this.check.severity();
	}

	public List<Need> missing() {
		return isFound() ? List.of() : List.copyOf(this.needs);
	}

	public boolean isFound() {
		return !this.places.isEmpty();
	}

	public boolean isPassed() {
		return this.applies && this.places.isEmpty() && this.needs.isEmpty();
	}

}
