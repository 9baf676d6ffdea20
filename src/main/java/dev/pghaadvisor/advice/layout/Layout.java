package dev.pghaadvisor.advice.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import org.jspecify.annotations.Nullable;

/**
 * The roles of a cluster's hosts, with the advice for exactly these hosts.
 *
 * @param advice the advice, which has a design
 * @param before the running cluster's roles, or null unless the layout changes it
 * @param unused the number of hosts at the end of the request's list that get no role
 * @param notices differences from the rules' advice, with reasons
 */
public record Layout(Advice advice, Shape shape, @Nullable Nodes before, int unused, List<Finding> notices) {

	public Layout {
		notices = List.copyOf(notices);
	}

	static Layout of(Advice advice, Nodes nodes) {
		return new Layout(advice, Shape.of(advice).with(nodes), null, 0, List.of());
	}

	/** The answer about hosts that describes these roles. */
	public static Map<String, String> facts(Nodes nodes) {
		return Map.of(HostsAvailable.CHOICE.id(), HostsAvailable.holding(nodes.databases()).id());
	}

	public Nodes nodes() {
		return this.shape.nodes();
	}

	/** A notice that suggests a change comes first. */
	public Layout noting(Finding notice) {
		List<Finding> all = new ArrayList<>(this.notices);
		all.add(notice.change().isEmpty() ? all.size() : 0, notice);
		return new Layout(this.advice, this.shape, this.before, this.unused, all);
	}

	public Design design() {
		return this.shape.design();
	}

	public Built built() {
		return Built.of(this.shape);
	}

	public Layout leavingUnused(int hosts) {
		return new Layout(this.advice, this.shape, this.before, hosts, this.notices);
	}

	public Layout changedFrom(Nodes running) {
		return new Layout(this.advice, this.shape, running, this.unused, this.notices);
	}

	public Layout notingFirst(List<Finding> first) {
		List<Finding> all = new ArrayList<>(first);
		all.addAll(this.notices);
		return new Layout(this.advice, this.shape, this.before, this.unused, all);
	}

}
