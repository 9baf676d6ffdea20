package dev.pghaadvisor.report.document;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.report.view.ReportView.Machine;
import dev.pghaadvisor.text.Message;

/** Explains the technical terms of a report, each in one sentence. */
public record Glossary(List<Machine> machines, boolean oneServer) {

	/** The programs that the cluster runs, and the WAL that its order mentions. */
	public List<Message> programs() {
		List<Message> terms = new ArrayList<>(this.oneServer
				? List.of(Message.of("term.patroni.one-server"), Message.of("term.etcd.one-server"),
						Message.of("term.wal.one-server"))
				: List.of(Message.of("term.patroni"), term("term.etcd", Role.ETCD)));
		terms.addAll(List.of(term("term.haproxy", Role.HAPROXY), term("term.keepalived", Role.KEEPALIVED),
				term("term.pgbouncer", Role.PGBOUNCER), term("term.pgbackrest", Role.PGBACKREST),
				Message.of("term.wal").when(!this.oneServer)));
		return terms.stream().filter((term) -> !term.isEmpty()).toList();
	}

	/** Adds the terms that the details use. */
	public List<Message> all() {
		Stream<String> more = this.oneServer ? Stream.of("term.standby.one-server", "term.sla", "term.tls")
				: Stream.of("term.simple", "term.full", "term.vip", "term.failover", "term.switchover",
						"term.synchronous", "term.ttl", "term.quorum", "term.witness", "term.watchdog", "term.sla",
						"term.tls");
		return Stream.concat(programs().stream(), more.map((key) -> Message.of(key))).toList();
	}

	private Message term(String key, Role role) {
		return Message.of(key).when(this.machines.stream().anyMatch((machine) -> machine.has(role)));
	}

}
