package dev.pghaadvisor.advice.layout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The roles of a cluster's hosts, with the advice for exactly these hosts.
 *
 * @param advice the advice, which has a design
 * @param before the running cluster's roles, or null unless the layout changes it
 * @param unused the number of hosts at the end of the request's list that get no role
 * @param notices differences from the rules' advice, with reasons
 * @param causes the reason for each decision that the planner made itself
 */
public record Layout(Advice advice, Shape shape, @Nullable Topology before, int unused, List<Finding> notices,
		Map<Subject, DecisionReason> causes) {

	public Layout {
		notices = List.copyOf(notices);
		causes = Map.copyOf(causes);
	}

	static Layout of(Advice advice, Topology nodes) {
		return new Layout(advice, Shape.of(advice).with(nodes), null, 0, List.of(), Map.of());
	}

	/** The answer about hosts that describes these roles. */
	public static Map<String, String> facts(Topology nodes) {
		return Map.of(HostsAvailable.CHOICE.id(), HostsAvailable.holding(nodes.databases()).id());
	}

	public Topology nodes() {
		return this.shape.nodes();
	}

	/** A notice that suggests a change comes first. */
	public Layout noting(Finding notice) {
		List<Finding> all = new ArrayList<>(this.notices);
		all.add(notice.change().isEmpty() ? all.size() : 0, notice);
		return new Layout(this.advice, this.shape, this.before, this.unused, all, this.causes);
	}

	public Design design() {
		return this.shape.design();
	}

	public Built built() {
		return Built.of(this.shape);
	}

	public Layout leavingUnused(int hosts) {
		return new Layout(this.advice, this.shape, this.before, hosts, this.notices, this.causes);
	}

	public Layout changedFrom(Topology running) {
		return new Layout(this.advice, this.shape, running, this.unused, this.notices, this.causes);
	}

	public Layout notingFirst(List<Finding> first) {
		List<Finding> all = new ArrayList<>(first);
		all.addAll(this.notices);
		return new Layout(this.advice, this.shape, this.before, this.unused, all, this.causes);
	}

	public Layout because(Subject subject, DecisionReason cause) {
		Map<Subject, DecisionReason> all = new HashMap<>(this.causes);
		all.put(subject, cause);
		return new Layout(this.advice, this.shape, this.before, this.unused, this.notices, all);
	}

	public Layout with(Advice other) {
		return new Layout(other, this.shape, this.before, this.unused, this.notices, this.causes);
	}

	/** Marks the layout as the request's choice, and not the advisor's. */
	public Layout imposed(Message because) {
		return this.advice.given().isPresent() ? this : with(this.advice.imposed(because));
	}

}
