package dev.pghaadvisor.report.verdict;

import java.util.Set;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** States the recommendation in a line, and what runs where. */
public final class Headlines {

	private Headlines() {
	}

	public static Message headline(@Nullable ClusterPlan plan, boolean running) {
		if (plan == null) {
			return Message.of("headline.none");
		}
		Shape shape = plan.shape();
		OtherSite other = OtherSite.of(plan).orElse(null);
		String verb = running ? "headline.keep" : "headline.build";
		if (shape.single()) {
			return Message.of(verb + servers(shape, other));
		}
		String key = verb + "-" + shape.design().id();
		int hosts = shape.nodes().hosts();
		if (other != null) {
			return Message.of(shape.addOns().backupHost() ? key + ".backups" : key, other.total(), hosts,
					other.shape().nodes().hosts(), other.backupHosts());
		}
		if (shape.backupsOnWitness() && shape.nodes().hasWitness()) {
			return Message.of(key + ".witness", hosts - 1);
		}
		return Message.of(key + ".on", machines(shape));
	}

	private static String servers(Shape shape, @Nullable OtherSite other) {
		if (other != null && other.backupHosts() > 1) {
			return "-four";
		}
		String servers = (other != null) ? "-two" : "-one";
		return shape.addOns().backupHost() ? servers + ".backups" : servers;
	}

	private static Message machines(Shape shape) {
		Topology nodes = shape.nodes();
		if (nodes.hasWitness() && nodes.roles().contains(Set.of(Role.ETCD))) {
			return Message.of(shape.extraBackupHost() ? "headline.witness-and-backups" : "headline.witness",
					nodes.hosts() - 1);
		}
		return Message.of(shape.extraBackupHost() ? "headline.hosts-and-backups" : "headline.hosts", nodes.hosts());
	}

	public static Message summary(@Nullable ClusterPlan plan) {
		if (plan == null) {
			return Message.of("summary.none");
		}
		Shape shape = plan.shape();
		if (shape.single()) {
			return Message.of(OtherSite.of(plan).isPresent() ? "summary.two-servers" : "summary.one-server");
		}
		return (shape.design() == Design.FULL) ? throughHaproxy(shape.entry())
				: programs(shape).then(toLeader(shape.entry()));
	}

	private static Message throughHaproxy(ClientAccess entry) {
		String toHaproxy = switch (entry) {
			case KEEPALIVED -> "summary.full.vip";
			case CLOUD_LB, EXTERNAL_LB -> "summary.full.balancer";
			case MULTI_HOST, DIRECT -> "summary.full.drivers";
		};
		return Message.sentences(Message.of("summary.full"), Message.of(toHaproxy), Message.of("summary.full.ports"));
	}

	private static Message toLeader(ClientAccess entry) {
		return Message.of(switch (entry) {
			case KEEPALIVED -> "summary.simple.vip";
			case CLOUD_LB, EXTERNAL_LB -> "summary.simple.balancer";
			case DIRECT -> "summary.simple.server";
			case MULTI_HOST -> "summary.simple.drivers";
		});
	}

	private static Message programs(Shape shape) {
		Topology nodes = shape.nodes();
		boolean vip = shape.entry() == ClientAccess.KEEPALIVED;
		if (shape.preset().isEmpty()) {
			return Message.of(vip ? "summary.hosts-with-keepalived" : "summary.hosts", nodes.databases())
				.then(shape.hasExistingEtcd() ? Message.of("summary.existing-etcd")
						: Message.of("summary.etcd", nodes.etcdMembers()));
		}
		if (shape.backupsOnWitness() && nodes.hasWitness()) {
			return Message.of("summary.witness-backups", nodes.databases());
		}
		String key = presetHosts(nodes);
		return Message.of(vip ? key + ".keepalived" : key);
	}

	private static String presetHosts(Topology nodes) {
		if (nodes.hasWitness()) {
			return (nodes.databases() == 2) ? "summary.two-and-witness" : "summary.four-and-witness";
		}
		return nodes.etcdOnDatabaseHosts() ? "summary.three" : "summary.three-and-etcd";
	}

}
