package dev.pghaadvisor.plan.inventory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.text.Message;

/**
 * The load balancer's health check settings.
 *
 * @param intervalSeconds the time between probes of the same host, from 1 to 300
 * @param threshold the number of consecutive results needed to change a host's state,
 * from 1 to 10
 * @param networks the load balancer's subnets, or empty if unknown
 */
public record Probes(int intervalSeconds, int threshold, List<Cidr> networks) {

	static final int MAX_INTERVAL = 300;

	static final int MAX_THRESHOLD = 10;

	/**
	 * Values that all three cloud providers accept. A 5 s interval is the minimum on AWS
	 * and Azure and the default on Google Cloud. AWS requires a threshold of at least 2.
	 */
	public static final Probes USUAL = new Probes(5, 2, List.of());

	/**
	 * @throws IllegalArgumentException if a number is out of range
	 */
	public Probes {
		if (intervalSeconds < 1 || intervalSeconds > MAX_INTERVAL || threshold < 1 || threshold > MAX_THRESHOLD) {
			throw new IllegalArgumentException(threshold + " probes " + intervalSeconds + " s apart are out of range");
		}
		networks = List.copyOf(networks);
	}

	/**
	 * Returns a form hint based on the provider's documentation, which is cited in that
	 * provider's rule.
	 */
	static Message hint(Balancer balancer) {
		if (balancer.between()) {
			return Message.of("field.balancer-subnets");
		}
		Optional<Object> sources = balancer.probeSources()
			.stream()
			.map(Object.class::cast)
			.reduce((some, next) -> Message.of("effect.both", some, next));
		return Message.of("field.balancer-subnets.built-in", sources.orElse(""));
	}

	/** Lets the user's own load balancer probe every second, as HAProxy does. */
	public static Inventory suggest(Shape shape, Inventory inventory) {
		if (shape.entry() != ClientAccess.EXTERNAL_LB) {
			return inventory;
		}
		Map<InventoryField<?>, Object> values = new HashMap<>(inventory.values());
		values.put(InventoryFields.PROBE_INTERVAL_SECONDS, 1);
		return new Inventory(values);
	}

}
