package dev.pghaadvisor.advice.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Finding;
import org.jspecify.annotations.Nullable;

/**
 * The roles of a cluster's hosts, with the advice for exactly these hosts.
 *
 * @param advice the advice, which has a design
 * @param before the running cluster's shape, or null unless the layout changes it
 * @param unused the number of hosts at the end of the request's list that get no role
 * @param notices differences from the rules' advice, with reasons
 */
public record Layout(Advice advice, Shape shape, @Nullable Shape before, int unused, List<Finding> notices) {

	public Layout {
		notices = List.copyOf(notices);
	}

	/** The preset that the advice names, or empty if the advice is blocked. */
	static Optional<Layout> preset(Advice advice) {
		return (advice.design() != null) ? Optional.of(new Layout(advice, Shape.of(advice), null, 0, List.of()))
				: Optional.empty();
	}

	/** The answer about hosts that describes this layout. */
	public Map<String, String> facts() {
		return Map.of(HostsAvailable.CHOICE.id(), HostsAvailable.holding(this.shape.nodes().databases()).id());
	}

	/** A notice that suggests a change comes first. */
	public Layout noting(Finding notice) {
		List<Finding> all = new ArrayList<>(this.notices);
		all.add(notice.change().isEmpty() ? all.size() : 0, notice);
		return new Layout(this.advice, this.shape, this.before, this.unused, all);
	}

}
