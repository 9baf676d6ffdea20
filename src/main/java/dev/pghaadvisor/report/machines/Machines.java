package dev.pghaadvisor.report.machines;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Lists the hosts of both sites, and the connections between them. */
public final class Machines {

	private Machines() {
	}

	public static List<ReportView.Machine> of(@Nullable ClusterPlan plan) {
		if (plan == null) {
			return List.of();
		}
		List<ReportView.Machine> machines = new ArrayList<>();
		plan.allHosts()
			.forEach((host) -> machines.add(machine(host,
					plan.hosts().contains(host) ? Objects.toString(plan.site(host), "") : siteOfBackups(plan))));
		OtherSite.of(plan)
			.ifPresent((other) -> other.machines()
				.forEach((host) -> machines.add(machine(host, ReportView.Machine.STANDBY))));
		// A backup host comes last in its site.
		machines.sort(Comparator.comparing((machine) -> machine.onStandby() && machine.has(Role.PGBACKREST)));
		return machines;
	}

	/** The backups go where the loss of a site takes the fewest other copies with it. */
	private static String siteOfBackups(ClusterPlan plan) {
		if (OtherSite.isInAnotherSite(plan)) {
			return OtherSite.of(plan).orElseThrow().sharesBackupHost() ? ReportView.Machine.STANDBY : "";
		}
		Map<String, Integer> copies = new LinkedHashMap<>();
		// The first host leads, so its site loses a tie.
		plan.hosts()
			.reversed()
			.forEach((host) -> copies.merge(Objects.toString(plan.site(host), ""), host.has(Role.POSTGRESQL) ? 1 : 0,
					Integer::sum));
		return Collections.min(copies.entrySet(), Map.Entry.comparingByValue()).getKey();
	}

	private static ReportView.Machine machine(Host host, String site) {
		return new ReportView.Machine(host.name().value(), host.address().value(),
				host.roles().stream().map(Role::id).toList(), site);
	}

	public static List<ReportView.Port> ports(@Nullable ClusterPlan plan) {
		if (plan == null) {
			return List.of();
		}
		List<ReportView.Port> ports = new ArrayList<>();
		plan.flows()
			.forEach((flow) -> ports.add(new ReportView.Port(flow.from().title(), flow.to().title(),
					(flow.port() == 0) ? Message.of("port.vrrp") : port(flow.port(), flow.protocol()),
					flow.purposeOn(plan.shape().platform()))));
		OtherSite.of(plan)
			.ifPresent((other) -> other.inbound()
				.forEach((rule) -> ports.add(new ReportView.Port(
						rule.sources().equals(other.addresses()) ? Message.of("port.other-site")
								: Message.of("port.backup-host"),
						Flow.Party.POSTGRESQL.title(), port(rule.port(), rule.protocol()), rule.purpose()))));
		OtherSite.of(plan)
			.filter((other) -> other.backupHosts() > 0)
			.map(OtherSite::toBackupHost)
			.ifPresent((rule) -> ports.add(new ReportView.Port(Message.of("port.other-site"),
					Message.of("port.backup-host"), port(rule.port(), rule.protocol()), rule.purpose())));
		return ports;
	}

	private static Message port(int number, String protocol) {
		return Message.plain(number + "/" + protocol);
	}

}
