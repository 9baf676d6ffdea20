package dev.pghaadvisor.advice.planner;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.layout.DecisionReason;
import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.advice.layout.Layouts;
import dev.pghaadvisor.advice.layout.Subject;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;

/**
 * What a {@link Search} chooses from: each size with the preferred answers, and then with
 * each alternative.
 */
sealed interface CandidateLayouts {

	List<Topology> sizes(Answers answers);

	List<Map<String, String>> alternatives(OpenAnswers open, Layout usual);

	Layout layout(Answers answers, Topology size);

	/** Every size of one design that the answers allow, up to a number of hosts. */
	record AnySize(Layouts layouts, int mostHosts) implements CandidateLayouts {

		@Override
		public List<Topology> sizes(Answers answers) {
			return this.layouts.sizes(answers).stream().filter((size) -> size.hosts() <= this.mostHosts).toList();
		}

		@Override
		public List<Map<String, String>> alternatives(OpenAnswers open, Layout usual) {
			return open.alternatives(usual);
		}

		@Override
		public Layout layout(Answers answers, Topology size) {
			Finding rule = this.layouts.ruled(answers).settings().reason(Footprint.CHOICE.id());
			return this.layouts.ofSize(answers, size).because(Subject.MACHINES, new DecisionReason.ByRule(rule));
		}

	}

	/** Roles that the request dictates, which only leaves the open answers. */
	record FixedRoles(Layouts layouts, Built built, Message because) implements CandidateLayouts {

		@Override
		public List<Topology> sizes(Answers answers) {
			return List.of(this.built.nodes());
		}

		@Override
		public List<Map<String, String>> alternatives(OpenAnswers open, Layout usual) {
			return open.alternativesOnSameHosts(usual);
		}

		@Override
		public Layout layout(Answers answers, Topology size) {
			return this.layouts.imposed(answers, this.built, this.because)
				.because(Subject.MACHINES, new DecisionReason.ByRequest());
		}

	}

}
