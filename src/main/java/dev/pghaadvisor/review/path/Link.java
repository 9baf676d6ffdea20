package dev.pghaadvisor.review.path;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.syntax.Flaw;
import dev.pghaadvisor.text.Message;

/**
 * One connection, and whether its two ends agree. Each step can only make it worse, and
 * the first of the worst faults stays.
 *
 * @param check the id of the check that reports a fault
 * @param from the member that connects, or empty
 * @param to the host that listens, or empty
 * @param caller the line that says where to connect
 * @param listener the line that disagrees with it, or that confirms a sound link
 * @param why the last part of the key of the sentence that explains a fault
 * @param need what would settle an unknown link, or confirm an assumption
 */
public record Link(Lane lane, Program program, String check, String from, String to, State state, Line caller,
		Line listener, String why, Optional<Need> need) {

	/** What a link is for. Failovers don't depend on the last two. */
	public enum Lane implements Named {

		WRITE, HEALTH, REPLICATION, LOCK, BACKUP, READ

	}

	/** What listens, in the order in which a write passes. */
	public enum Program implements Named {

		VIP, HAPROXY, PGBOUNCER, POSTGRESQL, API, DCS, PEERS

	}

	/** A doubtful link disagrees with something that the files only suggest. */
	public enum State implements Named {

		SOUND, UNKNOWN, DOUBTFUL, BROKEN

	}

	public static final String REJECTED = "config-rejected";

	static final Link NONE = of(Lane.READ, Program.API, "", "", Line.NONE);

	static Link of(Lane lane, Program program, String check, String to, Line caller) {
		return new Link(lane, program, check, "", to, State.SOUND, caller, Line.NONE, "", Optional.empty());
	}

	/** The worst flaw of a program's files, as a link to that program. */
	static Link to(Lane lane, Program program, String host, Stream<Flaw> flaws) {
		return all(flaws.map((flaw) -> {
			Link link = of(lane, program, REJECTED, host, flaw.line());
			return flaw.why().isEmpty() ? link.unknown(flaw.line().isCut() ? Need.HIDDEN : Need.LINE)
					: link.faulty(flaw.certain(), flaw.why(), Line.NONE);
		}));
	}

	/** The weakest of several links that are all needed. */
	static Link all(Stream<Link> links) {
		return links.max(Comparator.comparing(Link::state)).orElse(NONE);
	}

	/** The strongest of several links of which one is enough. */
	static Link any(Stream<Link> links) {
		return links.min(Comparator.comparing(Link::state)).orElse(NONE);
	}

	/**
	 * @param interchangeable whether any of these hosts can serve the clients
	 */
	static List<Link> withSpares(List<Link> links, boolean interchangeable) {
		boolean spare = interchangeable && links.stream().anyMatch((link) -> link.state != State.BROKEN);
		return links.stream().map((link) -> spare ? link.atWorst(State.DOUBTFUL, Need.LINE) : link).toList();
	}

	Link from(ReviewedMember member) {
		return new Link(this.lane, this.program, this.check, member.name(), this.to, this.state, this.caller,
				this.listener, this.why, this.need);
	}

	Link as(Program other, String id) {
		return new Link(this.lane, other, id, this.from, this.to, this.state, this.caller, this.listener, this.why,
				this.need);
	}

	Link calledAt(Line line) {
		return new Link(this.lane, this.program, this.check, this.from, this.to, this.state, line, this.listener,
				this.why, this.need);
	}

	/** Names the listener's line first, because that is the one to correct. */
	Link reversed() {
		return (isFaulty() && this.listener.number() > 0)
				? calledAt(this.listener).with(this.state, this.why, this.caller, this.need) : this;
	}

	Link because(String reason) {
		return with(this.state, reason, this.listener, this.need);
	}

	Link confirmedBy(Line other) {
		return (this.state == State.SOUND) ? with(State.SOUND, "", other, this.need) : this;
	}

	Link broken(String reason, Line other) {
		return faulty(true, reason, other);
	}

	Link faulty(boolean certain, String reason, Line other) {
		State next = certain ? State.BROKEN : State.DOUBTFUL;
		return (next.compareTo(this.state) > 0) ? with(next, reason, other, this.need) : this;
	}

	Link unknown(Need missing) {
		return (this.state == State.SOUND) ? with(State.UNKNOWN, "", Line.NONE, Optional.of(missing)) : this;
	}

	/** The link counts as sound, but its check can't pass. */
	Link assuming(Need missing) {
		return (this.state == State.SOUND) ? with(State.SOUND, "", Line.NONE, Optional.of(missing)) : this;
	}

	Link atWorst(State most, Need missing) {
		return (this.state.compareTo(most) > 0) ? with(most, this.why, this.listener, Optional.of(missing)) : this;
	}

	private Link with(State next, String reason, Line other, Optional<Need> missing) {
		return new Link(this.lane, this.program, this.check, this.from, this.to, next, this.caller, other, reason,
				missing);
	}

	public boolean isFaulty() {
		return this.state.compareTo(State.DOUBTFUL) >= 0;
	}

	/**
	 * Returns whether the link is undecided because of a line, and not a missing file.
	 */
	public boolean isUnclear() {
		return this.state == State.UNKNOWN
				&& this.need.filter(Set.of(Need.LINE, Need.SCRIPT_TEST, Need.HIDDEN, Need.POOLER_HOST)::contains)
					.isPresent();
	}

	public Message reason() {
		return Message.of("link." + this.why);
	}

	/** The lines that disagree. */
	public List<Line> lines() {
		return Stream.of(this.caller, this.listener).filter((line) -> line.number() > 0).distinct().toList();
	}

}
