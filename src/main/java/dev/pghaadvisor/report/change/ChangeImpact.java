package dev.pghaadvisor.report.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What happens on the hosts during a change, and what clients notice. It follows the
 * plays of site.yml and reshape.yml.
 */
final class ChangeImpact {

	private final List<Message> actions = new ArrayList<>();

	private final List<Message> clients = new ArrayList<>();

	/** The hosts for each reaction in topology.json, such as reload:haproxy.service. */
	private final Map<String, Set<String>> reactions = new TreeMap<>();

	private final SiteChange change;

	private boolean restarts;

	private int switchovers;

	ChangeImpact(Procedure procedure, Bundle bundle, Set<String> changedFiles) {
		this.change = procedure.change();
		for (SiteChange site : this.change.sites()) {
			hosts(site);
			readReactions(site, bundle, changedFiles);
		}
		OtherSite.of(this.change.now()).filter((other) -> this.change.gains(Procedure.PAIRED)).ifPresent((other) -> {
			action("standby", SiteChange.names(other.machines()));
			client("standby");
		});
		postgresql(procedure);
		this.reactions.forEach(
				(reaction, hosts) -> action(reaction.split(":")[0], reaction.split(":")[1], String.join(", ", hosts)));
		long files = changedFiles.stream().filter((path) -> path.matches("(second/)?hosts/[^/]+/.*/.*")).count();
		if (files > 0) {
			action("files", files);
		}
		if (procedure.settings().lowered().contains("max_connections")) {
			client("fewer");
		}
		connections();
	}

	private void hosts(SiteChange site) {
		for (Role role : Role.values()) {
			if (!site.stopping(role).isEmpty() && Topology.ASSIGNED.contains(role)) {
				action("stop",
						site.stopping(role)
							.stream()
							.map((host) -> host.name() + " (" + host.address() + ")")
							.collect(Collectors.joining(", ")),
						role.programs().get(0));
				if (role != Role.ETCD) {
					client("without-" + role.id(), SiteChange.names(site.stopping(role)));
				}
			}
		}
		for (Role role : Role.values()) {
			if (!site.starting(role).isEmpty()) {
				action(start(role), SiteChange.names(site.starting(role)), role.programs().get(0));
			}
		}
	}

	private String start(Role role) {
		if (role != Role.POSTGRESQL) {
			return "start";
		}
		return (this.change.now().shape().design() == Design.SIMPLE) ? "clone-without-reads" : "clone";
	}

	/** Only counts the programs that a host already runs. */
	private void readReactions(SiteChange site, Bundle bundle, Set<String> changedFiles) {
		String folder = site.now().inventory().isSecondSite() ? OtherSite.FOLDER + "/" : "";
		if (!bundle.files().containsKey(folder + "topology.json")) {
			return;
		}
		for (JsonNode host : JsonMapper.shared()
			.readTree(bundle.file(folder + "topology.json").bytes())
			.path("hosts")) {
			String name = host.path("name").asString();
			Optional<Host> old = site.then()
				.allHosts()
				.stream()
				.filter((one) -> one.address().value().equals(host.path("address").asString()))
				.findFirst();
			for (JsonNode file : host.path("files")) {
				String reaction = file.path("then").asString("");
				boolean runs = old.isPresent() && Stream.of(Role.HAPROXY, Role.KEEPALIVED, Role.ETCD, Role.PGBOUNCER)
					.noneMatch((role) -> reaction.endsWith(":" + role.id() + ".service") && !old.get().has(role));
				// etcd only reads its list of members at its first start.
				boolean needless = reaction.equals("restart:etcd.service") && site.moves(Role.ETCD);
				if (runs && !needless && reaction.contains(":")
						&& changedFiles.contains(folder + "hosts/" + name + file.path("path").asString())) {
					this.reactions.computeIfAbsent(reaction.replace(".service", ""), (key) -> new LinkedHashSet<>())
						.add(name);
				}
			}
		}
	}

	private void postgresql(Procedure procedure) {
		List<String> settings = new ArrayList<>(procedure.settings().restarting());
		this.restarts = !settings.isEmpty() || procedure.upgrades() || procedure.addsTls() || procedure.updates();
		if (procedure.upgrades() || procedure.addsTls()) {
			action("down");
			client("down");
			return;
		}
		if (this.change.toFull()) {
			// Its restarts also apply each host's own settings, but not yet the shared
			// ones.
			settings.removeIf((name) -> this.change.now()
				.postgres()
				.in(PostgresSettings.Scope.DCS)
				.stream()
				.noneMatch((shared) -> shared.name().equals(name)));
			restart("to-full", "");
		}
		if (procedure.updates()) {
			restart("rolling", "update.yml");
		}
		if (!procedure.settings().lowered().isEmpty() && !this.change.now().shape().single()) {
			action("leader-first", String.join(", ", procedure.settings().lowered()));
			client("restart");
			// The leader only gets its own file afterwards.
			settings.removeIf((name) -> this.change.now()
				.postgres()
				.in(PostgresSettings.Scope.DCS)
				.stream()
				.anyMatch((shared) -> shared.name().equals(name)));
		}
		if (!settings.isEmpty()) {
			restart("rolling", String.join(", ", settings));
		}
		if (!this.change.now().shape().single() && !this.change.then()
			.inventory()
			.logicalSlots()
			.containsAll(this.change.now().inventory().logicalSlots())) {
			this.restarts = true;
			action("slots");
		}
		if (!this.restarts) {
			action("no-restart");
		}
	}

	private void restart(String how, String cause) {
		boolean single = this.change.now().shape().single();
		action(single ? "restart-server" : how, cause);
		client(single ? "restart" : this.change.then().shape().holdsClients() ? "switchover-held" : "switchover");
		this.switchovers += single ? 0 : 1;
	}

	private void connections() {
		ClusterPlan now = this.change.now();
		Map<String, Boolean> seen = new LinkedHashMap<>();
		seen.put("haproxy", this.reactions.containsKey("reload:haproxy"));
		seen.put("to-full", this.change.toFull());
		seen.put("former-ports", this.change.loses((plan) -> plan.inventory().wasSimple()));
		seen.put("synchronous", this.change.gains((plan) -> plan.synchronous().on()));
		seen.put("asynchronous", this.change.loses((plan) -> plan.synchronous().on()));
		seen.put("strict", this.change.gains((plan) -> plan.synchronous().strict()));
		seen.put("port", this.change.differs(Procedure.POOLED::test));
		seen.put("pool-mode", Procedure.POOLED.test(this.change.then())
				&& this.change.gains((plan) -> plan.shape().addOns().pooler() == AddOns.Pooler.TRANSACTION));
		seen.put("addresses", this.change.differs((plan) -> Set.copyOf(plan.write().hosts())));
		seen.put("access", Stream
			.of(InventoryFields.APPLICATION_CIDRS, InventoryFields.DATABASE_ROLES, InventoryFields.IMPORTED_ROLES,
					InventoryFields.PG_HBA)
			.anyMatch((field) -> !now.inventory().get(field).containsAll(this.change.then().inventory().get(field))));
		seen.entrySet()
			.stream()
			.filter(Map.Entry::getValue)
			.forEach((one) -> client(one.getKey(), String.valueOf(now.write().port())));
		if (this.clients.isEmpty()) {
			client(this.restarts ? "replicas" : "nothing");
		}
	}

	private void action(String key, Object... arguments) {
		this.actions.add(Message.of("action." + key, arguments));
	}

	private void client(String key, Object... arguments) {
		this.clients.add(Message.of("clients." + key, arguments));
	}

	List<Message> actions() {
		// Both sites list a shared backup host.
		return this.actions.stream().distinct().toList();
	}

	List<Message> clients() {
		return this.clients.stream().distinct().toList();
	}

	String postgresql() {
		return this.restarts ? "restart" : this.reactions.containsKey("reload:patroni") ? "reload" : "none";
	}

	int switchovers() {
		return this.switchovers;
	}

}
