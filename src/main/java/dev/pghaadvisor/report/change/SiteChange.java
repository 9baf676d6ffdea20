package dev.pghaadvisor.report.change;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Design;

/** How one site's hosts differ. As in reshape.yml, an address identifies a machine. */
record SiteChange(ClusterPlan then, ClusterPlan now) {

	/** The second site's change, if both plans have one. */
	Optional<SiteChange> second() {
		return OtherSite.of(this.then)
			.flatMap((old) -> OtherSite.of(this.now).map((wanted) -> new SiteChange(old.plan(), wanted.plan())));
	}

	List<SiteChange> sites() {
		return Stream.concat(Stream.of(this), second().stream()).toList();
	}

	boolean differs(Function<ClusterPlan, ?> fact) {
		return !fact.apply(this.then).equals(fact.apply(this.now));
	}

	boolean gains(Predicate<ClusterPlan> feature) {
		return !feature.test(this.then) && feature.test(this.now);
	}

	boolean loses(Predicate<ClusterPlan> feature) {
		return gains(feature.negate());
	}

	boolean toFull() {
		return gains((plan) -> plan.shape().design() == Design.FULL);
	}

	List<Host> added() {
		return without(this.now.hosts(), this.then.hosts());
	}

	List<Host> removed() {
		return without(this.then.hosts(), this.now.hosts());
	}

	List<Host> starting(Role role) {
		return without(this.now.with(role), this.then.with(role));
	}

	List<Host> stopping(Role role) {
		return without(this.then.with(role), this.now.with(role));
	}

	List<Host> keeping(Role role) {
		return without(this.now.with(role), starting(role));
	}

	boolean moves(Role role) {
		return !starting(role).isEmpty() || !stopping(role).isEmpty();
	}

	boolean reshapes() {
		return Topology.ASSIGNED.stream().anyMatch(this::moves);
	}

	List<Host> renamed() {
		return this.then.hosts()
			.stream()
			.filter((old) -> this.now.hosts()
				.stream()
				.anyMatch((host) -> host.address().equals(old.address()) && !host.name().equals(old.name())))
			.toList();
	}

	static String names(List<Host> hosts) {
		return hosts.stream().map((host) -> host.name().value()).collect(Collectors.joining(", "));
	}

	private static List<Host> without(List<Host> hosts, List<Host> others) {
		return hosts.stream()
			.filter((host) -> others.stream().noneMatch((other) -> other.address().equals(host.address())))
			.toList();
	}

}
