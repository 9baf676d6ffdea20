package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.text.Message;

/**
 * "Connect your application": for each driver, the settings that end a wait for a dead
 * host. Pages and zips show the same ones, and the lab's suite {@code clients} runs them
 * as printed.
 *
 * @param notes what applies to every driver
 */
public record ClientSettings(List<Message> notes, List<Driver> drivers) {

	/** Each has a template {@code bundle/client_ID.jte}. */
	private static final List<String> DRIVERS = List.of("libpq", "hikari", "jdbc", "node", "pgx", "asyncpg", "npgsql");

	public ClientSettings {
		notes = List.copyOf(notes);
		drivers = List.copyOf(drivers);
	}

	public record Driver(String id, Message title, String code, Message note) {
	}

	public static ClientSettings of(ClusterPlan plan) {
		EntryPoint entry = new EntryPoint(plan);
		List<Message> notes = new ArrayList<>(List.of(Message.of("connect.why"),
				Message.of("connect.password").then(entry.tls() ? Message.of("connect.authority") : Message.NONE),
				Message.of("connect.sessions")));
		if (plan.shape().entry().balanced()) {
			notes.add((entry.unnamed() ? Message.of("connect.balancer") : Message.NONE)
				.then(Message.of("connect.behind-balancer")));
		}
		if (plan.haproxy() != null) {
			notes.add(Message.of("connect.reads", Ports.HAPROXY_READ));
		}
		if (entry.targets().size() > 1) {
			notes.add(Message.of("connect.hosts"));
		}
		return new ClientSettings(notes,
				DRIVERS.stream()
					.map((id) -> new Driver(id, Message.of("connect." + id),
							Templates.render("bundle/client_" + id, Map.of("entry", entry)).strip(),
							Message.of("connect." + id + ".note")))
					.toList());
	}

}
