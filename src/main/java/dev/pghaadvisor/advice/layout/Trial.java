package dev.pghaadvisor.advice.layout;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Availability;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.forecast.Requirements;
import dev.pghaadvisor.plan.BrokenInvariantException;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;

import org.springframework.util.function.SingletonSupplier;

/**
 * A cluster that a search considers. It is judged from its shape and settings, and only
 * planned in full once it would win.
 */
public final class Trial {

	private final ClusterPlan sketch;

	private final Map<String, Requirement.Status> statuses;

	private final Supplier<Boolean> sound = SingletonSupplier.of(this::plans);

	private Trial(ClusterPlan sketch) {
		this.sketch = sketch;
		this.statuses = Requirements.statuses(sketch);
	}

	public static Trial of(Advice advice, Shape shape, Inventory inventory) {
		return new Trial(ClusterPlan.sketch(advice, shape, inventory));
	}

	public ClusterPlan sketch() {
		return this.sketch;
	}

	public Map<String, Requirement.Status> statuses() {
		return this.statuses;
	}

	/** The estimated availability in percent. */
	public String percent() {
		return Availability.of(this.sketch).percent();
	}

	public Advice advice() {
		return this.sketch.advice();
	}

	public Nodes nodes() {
		return this.sketch.shape().nodes();
	}

	/** A question without a verdict asks for nothing, so it is met. */
	public boolean meets(String question) {
		return this.statuses.getOrDefault(question, Requirement.Status.MET) == Requirement.Status.MET;
	}

	/** The questions whose requirements are missed. */
	public List<String> missed() {
		return this.statuses.keySet()
			.stream()
			.filter((question) -> this.statuses.get(question) == Requirement.Status.MISSED)
			.toList();
	}

	/** Returns whether the full plan keeps every invariant. */
	public boolean isSound() {
		return this.sound.get();
	}

	private boolean plans() {
		try {
			Components.plan(this.sketch.advice(), this.sketch.shape(), this.sketch.inventory());
			return true;
		}
		catch (BrokenInvariantException ex) {
			return false;
		}
	}

}
