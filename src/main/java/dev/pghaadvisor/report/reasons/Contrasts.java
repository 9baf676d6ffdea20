package dev.pghaadvisor.report.reasons;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.StandbySize;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * Compares both designs on the same rows, for one set of answers. docs/simple-or-full.md
 * has the measurements behind the cells.
 */
public final class Contrasts {

	private Contrasts() {
	}

	public static List<ReportView.Contrast> of(Recommendation recommendation) {
		Assessment cluster = recommendation.assessment();
		if (cluster == null || cluster.shape().single()) {
			return List.of();
		}
		List<Assessment> designs = designs(recommendation);
		OtherSite other = OtherSite.of(cluster.plan()).orElse(null);
		Map<Message, Function<Assessment, Message>> rows = new LinkedHashMap<>();
		Message outage = Message.of("tile.outage");
		rows.put(outage, (one) -> one.outage().words());
		rows.put(text("waiting"), Contrasts::waiting);
		if (!cluster.plan().advice().answers().is("read-scaling", "none")) {
			rows.put(text("reads"), (one) -> text("reads." + one.reads().id()));
		}
		rows.put(text("other-host"), (one) -> text("other-host."
				+ ((one.shape().nodes().dedicated(Role.HAPROXY) > 0) ? "own-hosts" : one.shape().design().id())));
		if (cluster.survival().spansSites()
				&& designs.stream().allMatch((one) -> one.shape().entry() == ClientAccess.KEEPALIVED)) {
			rows.put(text("link"), (one) -> text("link." + one.shape().design().id()));
		}
		if (cluster.shape().addOns().pooled()) {
			rows.put(Message.of("contrast.switchover"), (one) -> text(one.shape().holdsClients() ? "held" : "dropped"));
		}
		rows.put(text("operate"), (one) -> operate(one.shape(), other));
		return rows.entrySet()
			.stream()
			.map((row) -> new ReportView.Contrast(row.getKey(), designs.stream().map(row.getValue()).toList()))
			.filter((row) -> row.about().equals(outage) || Set.copyOf(row.cells()).size() == designs.size())
			.toList();
	}

	static List<Assessment> designs(Recommendation recommendation) {
		return Stream
			.concat(Stream.ofNullable(recommendation.assessment()), recommendation.explanation().otherDesign().stream())
			.toList();
	}

	private static Message text(String key, Object... arguments) {
		return Message.of("contrast." + key, arguments);
	}

	/** The machines of each design in the comparison, starting with the report's own. */
	public static List<Integer> machines(Recommendation recommendation) {
		return designs(recommendation).stream()
			.map((one) -> machines(one.shape(), OtherSite.of(one.plan()).orElse(null)))
			.toList();
	}

	/** Counts both sites and the backup hosts, as the order does. */
	private static int machines(Shape shape, @Nullable OtherSite other) {
		if (other == null) {
			return shape.nodes().hosts() + (shape.extraBackupHost() ? 1 : 0);
		}
		return shape.nodes().hosts() + standbyNodes(shape, other).hosts() + other.backupHosts();
	}

	/** The host that takes over the VIP answers a keepalive with a reset. */
	private static Message waiting(Assessment cluster) {
		String id = cluster.waitingQuery().id();
		boolean vip = id.equals("shared-hosts") && cluster.shape().entry() == ClientAccess.KEEPALIVED;
		return text("waiting." + (vip ? "shared-vip" : id));
	}

	private static long proxies(Nodes nodes) {
		return nodes.roles().stream().filter((roles) -> roles.contains(Role.HAPROXY)).count();
	}

	private static Message operate(Shape shape, @Nullable OtherSite other) {
		long proxies = proxies(shape.nodes()) + ((other != null) ? proxies(standbyNodes(shape, other)) : 0);
		return (proxies == 0) ? Message.of("tile.machines", machines(shape, other))
				: Message.of("contrast.with-haproxy", machines(shape, other), proxies);
	}

	/**
	 * A standby cluster has the first site's design, even if it has a size of its own.
	 */
	private static Nodes standbyNodes(Shape first, OtherSite other) {
		Nodes own = other.shape().nodes();
		if (own.single() || first.design() == other.own().shape().design()) {
			return own;
		}
		if (other.own().advice().settings().value(StandbySize.CHOICE) == StandbySize.SAME) {
			return other.beside(first.nodes());
		}
		return (first.design() == Design.FULL) ? own.withoutProxies().withProxies(0) : own.withoutProxies();
	}

}
