package dev.pghaadvisor.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Settings;

/**
 * A program or an option in a plan, with its connections, ports, settings and invariants.
 * By default, all of these collections are empty.
 */
public interface Part {

	/**
	 * A lower-case word that is used as the name of the part's template folder and rule
	 * file.
	 */
	String id();

	Phase phase();

	/**
	 * Returns whether a cluster with this shape and these settings includes the part. By
	 * default, every cluster does.
	 * @param settings values chosen by rules, such as whether an option is on
	 */
	default boolean isIn(Shape shape, Settings settings) {
		return true;
	}

	/** Questions and settings that the part reads. */
	default List<Choice<?>> choices() {
		return List.of();
	}

	/** Connections that the part needs, in the order of the firewall rules. */
	default List<Flow> flows(Shape shape) {
		return List.of();
	}

	/** The listening ports for each role, with 0 for a protocol without ports. */
	default Map<Role, Set<Integer>> listens(Shape shape) {
		return Map.of();
	}

	/** Lines for {@code pg_hba.conf}. Lines from earlier phases come first. */
	default List<HbaRule> access(ClusterPlan plan) {
		return List.of();
	}

	/** PostgreSQL settings, in the order in which they are written. */
	default List<Setting> settings(Advice advice, Shape shape, Inventory inventory) {
		return List.of();
	}

	/** The layer of this part's PostgreSQL settings. */
	default PostgresSettings.Layer layer() {
		return PostgresSettings.Layer.COMPONENT;
	}

	/** Warnings that depend on the plan. */
	default List<Finding> concerns(ClusterPlan plan) {
		return List.of();
	}

	/** Invariants that keep this part consistent with the rest of the plan. */
	default List<Invariant> invariants() {
		return List.of();
	}

}
