package dev.pghaadvisor.component;

import java.util.Map;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.ExampleAdvice;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;

/** Plans for tests that don't need a rule book. */
public final class ExamplePlan {

	private ExamplePlan() {
	}

	public static ClusterPlan of(Design design) {
		return of(design, Map.of(), Map.of());
	}

	/** Returns the plan with the given changes. */
	public static ClusterPlan of(Design design, Map<String, String> settings, Map<String, ?> inventory) {
		Advice advice = ExampleAdvice.of(design, settings, Map.of());
		return Components.plan(advice, Inventory.parse(Shape.of(advice), inventory));
	}

}
