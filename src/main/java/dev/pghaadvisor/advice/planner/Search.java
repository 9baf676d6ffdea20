package dev.pghaadvisor.advice.planner;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.intent.ParsedRequest;
import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.advice.layout.CandidateRanking;
import dev.pghaadvisor.advice.layout.DecisionReason;
import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.advice.layout.LayoutNotices;
import dev.pghaadvisor.advice.layout.Layouts;
import dev.pghaadvisor.advice.layout.Subject;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.RestoreInputs;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.text.Message;

/** Finds the first of some {@link CandidateLayouts} that meets the most needs. */
final class Search {

	private final OpenAnswers open;

	private final Answers preferred;

	private final boolean suggestsProbes;

	private final RestoreInputs typed;

	private final Map<List<Object>, Answers> adjusted = new HashMap<>();

	private final Map<Advice, Optional<Candidate>> judged = new IdentityHashMap<>();

	Search(ParsedRequest intent) {
		this.open = new OpenAnswers(intent);
		this.preferred = this.open.preferred();
		this.suggestsProbes = !intent.isSettled();
		this.typed = RestoreInputs.in(intent.inventory());
	}

	Answers preferredAnswers() {
		return this.preferred;
	}

	/** Returns empty if the answers rule out every cluster. */
	Optional<Layout> bestOf(Layouts design) {
		return best(new CandidateLayouts.AnySize(design, Integer.MAX_VALUE));
	}

	/** Like {@link #bestOf}, without the sizes that have more hosts. */
	Optional<Layout> bestWithin(Layouts design, int hosts) {
		return best(new CandidateLayouts.AnySize(design, hosts));
	}

	/** Chooses the open answers for roles that the request dictates. */
	Layout bestOn(Layouts layouts, Built roles, Message because) {
		return best(new CandidateLayouts.FixedRoles(layouts, roles, because)).orElseThrow();
	}

	private Optional<Layout> best(CandidateLayouts candidates) {
		List<Topology> sizes = candidates.sizes(this.preferred);
		if (sizes.isEmpty()) {
			return Optional.empty();
		}
		Layout usual = layOut(candidates, this.preferred, sizes.get(0));
		Layout bestSize = improve(usual, candidates, this.preferred, sizes.subList(1, sizes.size()));
		Layout best = bestSize;
		for (Map<String, String> change : candidates.alternatives(this.open, usual)) {
			if (mightImprove(best)) {
				Answers answers = adjust(this.preferred, change);
				best = improve(best, candidates, answers, candidates.sizes(answers));
			}
		}
		boolean otherSettings = best != bestSize;
		best = comeCloser(best, candidates);
		if (otherSettings) {
			best = best.noting(LayoutNotices.otherSettings(judge(usual).orElseThrow(), judge(best).orElseThrow()));
		}
		return Optional.of((best == usual) ? best : recordWhyItWon(best, usual));
	}

	private Layout recordWhyItWon(Layout best, Layout usual) {
		Candidate winner = judge(best).orElseThrow();
		Candidate loser = judge(usual).orElseThrow();
		DecisionReason need = new DecisionReason.ByNeed(winner.gainOver(loser), loser);
		Layout recorded = best;
		if (!winner.nodes().equals(loser.nodes())) {
			recorded = recorded.because(Subject.MACHINES, need);
		}
		if (winner.sketch().synchronous().on() != loser.sketch().synchronous().on()
				|| winner.sketch().synchronous().strict() != loser.sketch().synchronous().strict()) {
			recorded = recorded.because(Subject.REPLICATION, need);
		}
		if (best.shape().addOns().backups() != usual.shape().addOns().backups()) {
			recorded = recorded.because(Subject.BACKUPS, need);
		}
		return recorded;
	}

	/** Stops once no size could meet more. */
	private Layout improve(Layout known, CandidateLayouts candidates, Answers answers, List<Topology> sizes) {
		Layout best = known;
		for (Topology size : sizes) {
			if (!mightImprove(best)) {
				break;
			}
			Layout next = layOut(candidates, answers, size);
			if (isBetter(next, best)) {
				best = next;
			}
		}
		return best;
	}

	/**
	 * An outage limit that no size meets buys no host, but can give hosts other roles.
	 */
	private Layout comeCloser(Layout best, CandidateLayouts candidates) {
		Candidate known = judge(best).filter(Candidate::isTooSlow).orElse(null);
		if (known == null) {
			return best;
		}
		Answers answers = best.advice().answers();
		return candidates.sizes(answers)
			.stream()
			.filter((size) -> size.hosts() == best.nodes().hosts() && !size.equals(best.nodes()))
			.map((size) -> layOut(candidates, answers, size))
			.filter((next) -> judge(next)
				.filter((trial) -> trial.comesCloserThan(known) && trial.meetsAsMuchAs(known)
						&& trial.machines() <= known.machines() && trial.isSound())
				.isPresent())
			.findFirst()
			.orElse(best);
	}

	private boolean mightImprove(Layout layout) {
		return judge(layout).filter(Candidate::mightImprove).isPresent();
	}

	private boolean isBetter(Layout next, Layout best) {
		Candidate known = judge(best).orElseThrow();
		return judge(next).filter((trial) -> CandidateRanking.isPreferred(trial, known) && trial.isSound()).isPresent();
	}

	/**
	 * Some suggestions depend on the hosts, so they are corrected once those are known.
	 */
	private Layout layOut(CandidateLayouts candidates, Answers answers, Topology size) {
		Layout layout = candidates.layout(answers, size);
		Map<String, String> corrections = this.open.corrections(layout);
		return corrections.isEmpty() ? layout : candidates.layout(adjust(layout.advice().answers(), corrections), size);
	}

	/**
	 * Returns the same object for the same change, so that the rules only evaluate it
	 * once.
	 */
	private Answers adjust(Answers answers, Map<String, String> change) {
		return this.adjusted.computeIfAbsent(List.of(answers, change), (key) -> answers.adjusted(change));
	}

	/**
	 * Judges a layout on example hosts. Returns empty if the other settings rule it out.
	 */
	Optional<Candidate> judge(Layout layout) {
		return this.judged.computeIfAbsent(layout.advice(),
				(advice) -> Candidate.of(layout, this.typed, this.suggestsProbes));
	}

}
