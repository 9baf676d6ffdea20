package dev.pghaadvisor.report.view;

import java.util.List;

import dev.pghaadvisor.report.view.ReportView.Machine;
import dev.pghaadvisor.text.Message;

/**
 * A cluster as the layers that a connection passes, on the hosts that run them.
 *
 * @param entry the endpoint that applications connect to
 * @param routesReads whether a load balancer or the drivers send reads to replicas
 * @param backups the retention, or {@link Message#NONE}
 * @param reporting the name of the host that only serves reports, or empty
 */
public record Drawing(List<Machine> machines, Message entry, boolean routesReads, Message backups, String reporting) {

	public Drawing {
		machines = List.copyOf(machines);
	}

}
