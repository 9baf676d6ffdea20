package dev.pghaadvisor.report.reasons;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Rebuild;
import dev.pghaadvisor.plan.Restore;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.report.failures.SurvivalClaims;
import dev.pghaadvisor.report.machines.Orders;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Compares the suitable sizes and shows what each larger size adds. */
public final class SizeTable {

	private SizeTable() {
	}

	public static List<ReportView.Size> of(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		if (plan == null || plan.shape().single()) {
			// No other size fits these hosts.
			return List.of();
		}
		List<ReportView.Size> sizes = new ArrayList<>();
		Assessment before = null;
		for (Assessment sizeOption : recommendation.explanation().sizeOptions()) {
			sizes.add(size(sizeOption, before, why(sizeOption, plan), Orders.total(plan, sizeOption.shape().nodes())));
			before = sizeOption;
		}
		return sizes;
	}

	/** Estimates the rebuild time, which is the same for all sizes. */
	public static Message rebuild(@Nullable ClusterPlan plan) {
		if (plan == null || plan.shape().single()) {
			return Message.NONE;
		}
		Message meanwhile = Message
			.of((plan.shape().nodes().databases() == 2) ? "rebuild.one-copy" : "rebuild.fewer-replicas");
		return Restore.ofReplica(plan)
			.map(Restore::asRebuild)
			.orElseGet(() -> copying(Rebuild.of(plan)))
			.then(meanwhile);
	}

	private static Message copying(Rebuild rebuild) {
		return Message.sentences(Message.of("rebuild.size", rebuild.gigabytes()),
				Message.of(rebuild.isAtMaxRate() ? "rebuild.at-max-rate" : "rebuild.at-half-the-network",
						rebuild.time(), rebuild.speed(), rebuild.network()),
				Message.of("rebuild.each-tb").when(rebuild.isOfAtLeastThat()));
	}

	/** The reason for choosing this size, or null if it isn't the chosen size. */
	private static Message why(Assessment sizeOption, ClusterPlan plan) {
		if (!sizeOption.shape().nodes().equals(plan.shape().nodes())) {
			return Message.NONE;
		}
		return Message.of(plan.advice().given().isPresent() ? "size.yours" : "size.recommended",
				plan.advice().settings().reason(Footprint.CHOICE.id()).because());
	}

	private static ReportView.Size size(Assessment sizeOption, @Nullable Assessment before, Message why,
			Message total) {
		return new ReportView.Size(
				sizeOption.shape()
					.preset()
					.map((size) -> Message.of("size.name." + size.id()))
					.orElseGet(() -> name(sizeOption)),
				!why.isEmpty(), sizeOption.shape().nodes().hosts(), sizeOption.shape().services(),
				sizeOption.outage().words(), sizeOption.loss().words(), sizeOption.availability().downtime().words(),
				survives(sizeOption), ((before == null) ? Message.NONE : more(sizeOption, before)).then(why), total);
	}

	private static Message more(Assessment sizeOption, Assessment before) {
		List<Message> parts = new ArrayList<>();
		long shorter = before.outage().typical() - sizeOption.outage().typical();
		if (shorter != 0 && !before.outage().lost().unbounded() && !sizeOption.outage().lost().unbounded()) {
			parts.add(Message.of((shorter > 0) ? "size.faster" : "size.slower", Math.abs(shorter)));
		}

		List<String> known = survives(before).stream().map(Message::key).toList();
		// A claim with exceptions names hosts that this table doesn't show.
		survives(sizeOption).stream()
			.filter((claim) -> claim.arguments().isEmpty() && !known.contains(claim.key()))
			.forEach((claim) -> parts.add(Message.of(claim.key() + ".sentence")));
		Stream.of(Role.ETCD, Role.HAPROXY)
			.filter((role) -> Orders.hasOwnHosts(sizeOption.shape().nodes(), role)
					&& !Orders.hasOwnHosts(before.shape().nodes(), role))
			.forEach((role) -> parts.add(Message.of("why-hosts." + role.id())));
		if (parts.isEmpty()) {
			parts.add(Message.of("size.no-benefit"));
		}
		int hosts = sizeOption.shape().nodes().hosts() - before.shape().nodes().hosts();
		int services = sizeOption.shape().services() - before.shape().services();
		parts.add(
				Message.of("size.needs", counted("size.more-hosts.", hosts), counted("size.more-services.", services)));
		return Message.joined(" ", parts);
	}

	private static Message counted(String prefix, int difference) {
		String form = switch (difference) {
			case 0 -> "none";
			case 1 -> "one";
			case -1 -> "one-fewer";
			default -> (difference > 0) ? "several" : "fewer";
		};
		return Message.of(prefix + form, Math.abs(difference));
	}

	private static List<Message> survives(Assessment size) {
		return new SurvivalClaims(size.survival()).survives();
	}

	private static Message name(Assessment size) {
		Topology nodes = size.shape().nodes();
		return (size.plan().advice().given().isPresent() && nodes.equals(size.plan().shape().nodes()))
				? Message.of("size.own-layout")
				: Message.of("size.hosts", nodes.databases(), nodes.hosts() - nodes.databases());
	}

}
