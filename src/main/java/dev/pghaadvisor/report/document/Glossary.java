package dev.pghaadvisor.report.document;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.report.view.ReportView.Machine;
import dev.pghaadvisor.text.Message;

/** Explains the technical terms of a report, each in one sentence. */
public record Glossary(List<Machine> machines, boolean oneServer) {

	public List<Message> all() {
		Stream<String> words = this.oneServer
				? Stream.of("term.patroni.one-server", "term.etcd.one-server", "term.wal.one-server",
						"term.standby.one-server")
				: Stream.of("term.patroni", "term.etcd", "term.wal", "term.failover", "term.switchover",
						"term.synchronous", "term.ttl", "term.quorum", "term.witness", "term.watchdog");
		Stream<Message> programs = Stream.of(term("term.haproxy", Role.HAPROXY), term("term.vip", Role.KEEPALIVED),
				term("term.keepalived", Role.KEEPALIVED), term("term.pgbouncer", Role.PGBOUNCER),
				term("term.pgbackrest", Role.PGBACKREST), Message.of("term.keepalives"), Message.of("term.sla"),
				Message.of("term.tls"));
		return Stream.concat(words.map((key) -> Message.of(key)), programs).filter((one) -> !one.isEmpty()).toList();
	}

	private Message term(String key, Role role) {
		return Message.of(key).when(this.machines.stream().anyMatch((machine) -> machine.has(role)));
	}

}
