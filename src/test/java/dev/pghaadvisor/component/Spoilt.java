package dev.pghaadvisor.component;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.ExampleAdvice;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.inventory.HostEntry;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.SiteName;
import dev.pghaadvisor.plan.settings.HaproxyTimers;
import dev.pghaadvisor.plan.settings.KeepalivedTimers;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import org.jspecify.annotations.Nullable;

/** A valid plan that a test breaks in one place. */
public final class Spoilt {

	private final ClusterPlan good;

	private Inventory inventory;

	private Shape shape;

	public final List<Host> hosts;

	public final List<Flow> flows;

	private final List<Setting> settings;

	private PatroniTimers patroni;

	private KeepalivedTimers keepalived;

	private @Nullable HaproxyTimers haproxy;

	private Synchronous synchronous;

	Spoilt(Design design) {
		var advice = ExampleAdvice.of(design, Map.of(), Map.of());
		this.inventory = Inventory.example(Shape.of(advice));
		this.good = Components.plan(advice, this.inventory);
		this.shape = this.good.shape();
		this.hosts = new ArrayList<>(this.good.hosts());
		this.flows = new ArrayList<>(this.good.flows());
		this.settings = new ArrayList<>(this.good.postgres().settings());
		this.patroni = this.good.patroni();
		this.keepalived = this.good.keepalived();
		this.haproxy = this.good.haproxy();
		this.synchronous = this.good.synchronous();
	}

	public Spoilt patroni(PatroniTimers timers) {
		this.patroni = timers;
		return this;
	}

	public Spoilt keepalived(KeepalivedTimers timers) {
		this.keepalived = timers;
		return this;
	}

	public Spoilt haproxy(HaproxyTimers timers) {
		this.haproxy = timers;
		return this;
	}

	public Spoilt synchronous(Synchronous value) {
		this.synchronous = value;
		return this;
	}

	public Spoilt setting(Setting setting) {
		this.settings.removeIf((other) -> other.name().equals(setting.name()));
		this.settings.add(setting);
		return this;
	}

	/** Declares three sites, but puts every host in the first site. */
	public Spoilt inOneOfThreeSites() {
		this.shape = new Shape(this.shape.design(), this.shape.preset().orElseThrow(), this.shape.entry(),
				this.shape.platform(), Placement.THREE_SITES);
		Map<InventoryField<?>, Object> values = new HashMap<>(this.inventory.values());
		values.put(InventoryFields.HOSTS, this.inventory.hosts()
			.stream()
			.map((host) -> new HostEntry(Map.of(InventoryFields.HOST_NAME, host.name(), InventoryFields.HOST_ADDRESS,
					host.address(), InventoryFields.HOST_SITE, new SiteName("site1"))))
			.toList());
		this.inventory = new Inventory(values);
		return this;
	}

	ClusterPlan plan() {
		return new ClusterPlan(this.good.advice(), this.shape, this.inventory, this.hosts, this.patroni,
				this.keepalived, this.haproxy, this.synchronous, this.good.maximumLagOnFailover(),
				new PostgresSettings(this.settings), this.flows, Components.all(), this.good.secondSite());
	}

}
