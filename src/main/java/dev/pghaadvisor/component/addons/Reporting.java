package dev.pghaadvisor.component.addons;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;

/**
 * A replica that serves long-running reports and is never promoted.
 *
 * <p>
 * It pauses replay instead of using hot_standby_feedback, so that reports don't bloat the
 * leader's tables.
 */
public final class Reporting extends Component {

	/** The maximum time that reports can pause replay, in hours. */
	public static final int LONGEST = 4;

	private static final RuleSource SOURCE = new RuleSource("postgresql-hot-standby",
			"PostgreSQL: hot standby and query conflicts", "https://www.postgresql.org/docs/17/hot-standby.html");

	public static boolean isOn(HostView host) {
		return host.plan().shape().hasReportingReplica()
				&& host.plan().reportingHost().name().value().equals(host.name());
	}

	/** Names of the members that can become the leader, separated by spaces. */
	public static String candidates(HostView host) {
		ClusterPlan plan = host.plan();
		return plan.with(Role.POSTGRESQL)
			.stream()
			.filter((member) -> !plan.shape().hasReportingReplica() || !member.equals(plan.reportingHost()))
			.map((member) -> member.name().value())
			.collect(Collectors.joining(" "));
	}

	public Reporting() {
		super("reporting", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.hasReportingReplica();
	}

	@Override
	public List<Choice<?>> choices() {
		return List.of(AddOns.REPORTING);
	}

	@Override
	public List<Flow> flows(Shape shape) {
		return (shape.design() == Design.FULL) ? List.of(Flow.tcp(Flow.Party.APPLICATIONS, Flow.Party.HAPROXY,
				Ports.HAPROXY_REPORTS, Message.of("port.reports"))) : List.of();
	}

	@Override
	public Map<Role, Set<Integer>> listens(Shape shape) {
		return Map.of(Role.HAPROXY, Set.of(Ports.HAPROXY_REPORTS));
	}

	@Override
	public List<Finding> concerns(ClusterPlan plan) {
		if (!plan.shape().addOns().reporting()) {
			return List.of();
		}
		boolean included = plan.shape().hasReportingReplica();
		Effect warn = included
				? new Effect.Suggest(
						plan.reportingHost()
							.equals(plan.with(Role.POSTGRESQL).get(plan.shape().nodes().databases() - 1))
									? Message.of("reporting.last-host") : Message.of("reporting.one-host"),
						Message.of("reporting.old-data", LONGEST).then(Message.of("reporting.not-ordered")))
				: new Effect.Suggest(Message.of("reporting.lacking"), Message.of("reporting.lacking.change"));
		return List.of(new Finding(included ? "reports-get-a-replica" : "reports-need-a-third-host", warn, Map.of(),
				Message.of("reporting.because"), List.of(SOURCE)));
	}

}
