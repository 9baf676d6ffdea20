package dev.pghaadvisor.advice.planner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.BrokenInvariantException;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.BalancerSubnets;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.network.InterfaceName;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.Words;
import dev.pghaadvisor.text.Message;

/** Puts a request's inventory on its layout. */
public record PlanBuilder(Intent intent, Layout layout) {

	public ClusterPlan plan() {
		Inventory inventory = inventory();
		try {
			ClusterPlan plan = Components.plan(this.layout.advice(), shape(), inventory);
			KeptServer.check(plan);
			return plan;
		}
		catch (BrokenInvariantException ex) {
			// The tuning never breaks an invariant, but the user's own settings can.
			throw inventory.ownSettings().isEmpty() ? ex : UnfitSettings.refusal(ex, inventory);
		}
	}

	/** How the plan differs from the rules' advice for the answers as they were given. */
	public List<Finding> notices(ClusterPlan plan) {
		List<Finding> notices = new ArrayList<>(this.layout.notices());
		notices.addAll(this.intent.notices());
		BackupPlace.notice(this.intent.answers(), plan.shape()).ifPresent(notices::add);

		if (!plan.inventory().get(InventoryFields.STANDBY_HOSTS).isEmpty() && OtherSite.of(plan).isEmpty()) {
			String cause = !plan.shape().platform().installed() ? "platform"
					: plan.shape().hasExistingEtcd() ? "etcd" : "answers";
			notices.add(Finding.notice("standby-hosts-are-unused", Finding.Kind.RISK, Harm.GRAVE,
					new Words(Message.of("unused-standby"), Message.of("unused-standby." + cause + ".change"),
							Message.of("unused-standby." + cause))));
		}
		if (!this.intent.isNew() && this.intent.isSettled() && lacksSuggestedQuorum(plan)) {
			notices
				.add(Finding.notice("replication-is-kept", Finding.Kind.KEPT, Harm.NOTE, Words.of("kept.replication")));
		}
		return notices;
	}

	private boolean lacksSuggestedQuorum(ClusterPlan plan) {
		Answers answers = this.intent.answers();
		// A generated answers.yaml states every default, which would hide the suggestion.
		return answers.is("replication", "by-need") && Answers.of(answers.questionnaire(), answers.unusual())
			.knowing(Layout.facts(plan.shape().nodes()))
			.is("replication", "quorum", "strict");
	}

	/**
	 * Config files are of use without a repository, so they then leave out the backups.
	 */
	private Shape shape() {
		Shape shape = this.layout.shape();
		boolean optional = !shape.platform().installed() && !shape.backupsOnWitness();
		return (optional && hasHostsButNoRepository()) ? shape.withoutBackups() : shape;
	}

	private boolean hasHostsButNoRepository() {
		boolean hosts = this.intent.listedHosts()
			.stream()
			.anyMatch((host) -> host instanceof Map<?, ?> fields && fields.containsKey("address"));
		return hosts && !this.intent.states(InventoryFields.BACKUP_HOST_ADDRESS)
				&& !this.intent.states(InventoryFields.S3_BUCKET);
	}

	private Inventory inventory() {
		Map<String, Object> fields = new LinkedHashMap<>(this.intent.fields());
		List<?> hosts = this.intent.listedHosts();
		if (this.layout.unused() > 0) {
			fields.put(InventoryFields.HOSTS.id(), hosts.subList(0, hosts.size() - this.layout.unused()));
			fields.put(InventoryFields.UNUSED_HOSTS.id(), this.layout.unused());
		}
		Nodes before = this.layout.before();
		if (before != null) {
			remember(before, fields);
		}
		return this.intent.isNew() ? withSuggestions(fields)
				: Inventory.parse(shape(), this.intent.layout().cluster(), fields);
	}

	/** A running cluster keeps the values that its files were made for. */
	private Inventory withSuggestions(Map<String, Object> fields) {
		if (!this.intent.states(InventoryFields.INTERFACE)) {
			fields.put(InventoryFields.INTERFACE.id(), InterfaceName.AUTO.value());
		}
		Inventory inventory = Inventory.parse(shape(),
				Components.hardware(this.layout.advice(), StatedSize.in(fields)).into(fields));
		if (balancerOpensConnections()) {
			inventory = BalancerSubnets.assume(shape(), inventory, fields);
		}
		return this.intent.states(InventoryFields.PROBE_INTERVAL_SECONDS) ? inventory
				: Probes.suggest(shape(), inventory);
	}

	private boolean balancerOpensConnections() {
		return shape().entry().balanced()
				&& this.layout.advice().settings().value(Balancer.CHOICE).orElse(Balancer.OTHER).between();
	}

	/**
	 * Applications keep their ports and their reporting replica when the layout changes.
	 */
	private void remember(Nodes before, Map<String, Object> fields) {
		if (before.design() != shape().design()) {
			fields.put(InventoryFields.FORMER_DESIGN.id(), before.design().id());
		}
		String reporting = InventoryFields.REPORTING_HOST.id();
		int databases = before.databases();
		if (shape().addOns().reporting() && databases > 2 && Objects.toString(fields.get(reporting), "").isBlank()
				&& shape().nodes().databases() > databases
				&& this.intent.listedHosts().get(databases - 1) instanceof Map<?, ?> last
				&& last.get("name") instanceof String name) {
			fields.put(reporting, name);
		}
	}

}
