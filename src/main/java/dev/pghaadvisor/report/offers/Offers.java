package dev.pghaadvisor.report.offers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.Decision.Verdict;
import dev.pghaadvisor.report.view.DesignReasons;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.report.view.ReportView.Notice;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The offers of one page or file. If several parts propose a change, the part that is
 * added first gets the offer.
 */
public final class Offers {

	private final ReportView view;

	private final List<DesignReasons.Topic> topics;

	private final Map<String, String> given;

	private final Map<Object, Offer> byPart = new LinkedHashMap<>();

	private final List<Offer> remedies = new ArrayList<>();

	public Offers(ReportView view) {
		DesignReasons reasons = view.designReasons();
		this.view = view;
		this.topics = (reasons != null) ? reasons.topics() : List.of();
		this.given = Offer.answers((reasons != null) ? reasons.query() : "");
	}

	/** A remedy for several requirements follows the last of them. */
	public Offers withRemedies() {
		Map<Offer, List<Verdict>> shared = new LinkedHashMap<>();
		for (Verdict verdict : this.view.decision().unmet()) {
			Remedy remedy = verdict.remedy();
			if (remedy != null) {
				shared.computeIfAbsent(Offer.of(remedy, verdict.fix(), Message.NONE), (offer) -> new ArrayList<>())
					.add(verdict);
			}
		}
		for (List<Verdict> verdicts : shared.values()) {
			Verdict last = verdicts.getLast();
			Offer offer = remedyFor(verdicts, last);
			this.byPart.put(last, offer);
			this.remedies.add(offer);
		}
		return this;
	}

	private Offer remedyFor(List<Verdict> verdicts, Verdict last) {
		Decision.OtherDesign other = this.view.decision().other();
		if (last.fix() == null && other != null
				&& verdicts.stream().map(Verdict::question).allMatch(other.meets()::contains)) {
			return toTake(other);
		}
		Offer offer = Offer.of(Objects.requireNonNull(last.remedy()), last.fix(),
				Message.of("offer.meets", verdicts.size(), titles(verdicts)));
		if (last.fix() != null || verdicts.size() == 1) {
			return offer;
		}
		Message others = Message.of("offer.also-for", titles(verdicts.subList(0, verdicts.size() - 1)));
		return new Offer(offer.gain().then(others), offer.costs(), Message.NONE, "", Offer.Kind.ANSWERS);
	}

	private static Message titles(List<Verdict> verdicts) {
		return Message.quoted(verdicts.stream().map(Verdict::title).toList());
	}

	public Offers withFixes(List<Notice> notices) {
		notices.forEach((notice) -> fix(notice).ifPresent((offer) -> add(notice, offer)));
		return this;
	}

	private Optional<Offer> fix(Notice notice) {
		Offer.Kind kind = this.view.alternatives().notices().contains(notice) ? Offer.Kind.ANSWERS
				: Offer.Kind.WITHOUT_RISK;
		Remedy remedy = notice.sharedRemedy();
		return (remedy != null) ? Optional.of(Offer.of(remedy, notice.fix(), Message.of("offer.meets-it")))
				: Optional.ofNullable(notice.fix())
					.map((fix) -> new Offer(Message.NONE, fix.givesUp(), fix.words(), fix.query(), kind));
	}

	public Offers withTopics() {
		this.topics.stream()
			.flatMap((topic) -> topic.offers().stream())
			.forEach((other) -> add(other, Offer.of(other.remedy().words(), other.fix())));
		return this;
	}

	/** The chart has its own buttons, which later parts don't repeat. */
	public Offers withChart() {
		Stream.ofNullable(this.view.chart())
			.flatMap((chart) -> chart.bars().stream())
			.filter((bar) -> !bar.query().isEmpty())
			.forEach((bar) -> this.byPart.put(bar,
					new Offer(Message.NONE, List.of(), bar.title(), bar.query(), Offer.Kind.ANSWERS)));
		return this;
	}

	public Offers withLayers() {
		Decision.Layers layers = this.view.decision().layers();
		if (layers != null) {
			add(layers, Offer.of(layers.remedy().words(), layers.fix()));
		}
		return this;
	}

	public Offers withOtherDesign() {
		Decision.OtherDesign other = this.view.decision().other();
		if (other != null) {
			add(other, toTake(other));
		}
		return this;
	}

	private Offer toTake(Decision.OtherDesign other) {
		List<Verdict> met = this.view.decision()
			.unmet()
			.stream()
			.filter((one) -> other.meets().contains(one.question()))
			.toList();
		Message gain = met.isEmpty() ? Message.NONE : Message.of("offer.meets", met.size(), titles(met));
		return new Offer(gain, other.givesUp(), other.words(), other.query(), Offer.Kind.DESIGN);
	}

	private void add(Object part, Offer offer) {
		if (this.byPart.values()
			.stream()
			.noneMatch((earlier) -> overlap(earlier, offer) || isVariant(offer, earlier))) {
			this.byPart.put(part, offer);
		}
	}

	/** A risk needs no offer if an earlier one answers the same question. */
	private boolean isVariant(Offer offer, Offer earlier) {
		return offer.kind() == Offer.Kind.WITHOUT_RISK && change(offer).keySet().equals(change(earlier).keySet());
	}

	private boolean overlap(Offer one, Offer other) {
		if (one.action().isEmpty() || other.action().isEmpty()) {
			return one.gain().equals(other.gain());
		}
		return one.action().equals(other.action())
				|| !Collections.disjoint(change(one).entrySet(), change(other).entrySet());
	}

	/** The answers that an offer changes. */
	public Map<String, String> change(Offer offer) {
		Map<String, String> change = new HashMap<>(Offer.answers(offer.query()));
		change.entrySet().removeAll(this.given.entrySet());
		return change;
	}

	/**
	 * The offer of a verdict, a notice, a topic or another part of the report, or null if
	 * it has none here.
	 */
	public @Nullable Offer of(@Nullable Object part) {
		return this.byPart.get(part);
	}

	/**
	 * A notice's own advice, or {@link Message#NONE} if a requirement's remedy replaces
	 * it.
	 */
	public Message advice(Notice notice) {
		boolean remedied = fix(notice).filter((own) -> this.remedies.stream().anyMatch((one) -> overlap(one, own)))
			.isPresent();
		return (remedied || notice.sharedRemedy() != null) ? Message.NONE : notice.remedy();
	}

}
