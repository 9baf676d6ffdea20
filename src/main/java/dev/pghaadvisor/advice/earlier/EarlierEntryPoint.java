package dev.pghaadvisor.advice.earlier;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;

/**
 * Keeps the entry point of an inventory that was written for an earlier release. Earlier
 * releases assumed a load balancer in routed networks, and a virtual IP in small clouds.
 *
 * @param answer the answer that selects that entry point under the current rules
 * @param message a message explaining what was kept
 * @param change the advice for a new cluster
 */
record EarlierEntryPoint(Map<String, String> answer, String message, String change) {

	private static final EarlierEntryPoint BALANCER = new EarlierEntryPoint(Map.of("load-balancer", "existing"),
			"Your hosts are set up for your own load balancer, so the files still use it.",
			"If a new cluster won't have a load balancer, answer “No” to the load balancer question.");

	private static final EarlierEntryPoint VIRTUAL_IP = new EarlierEntryPoint(Map.of("network", "openstack"),
			"Your hosts are set up for a virtual IP, so the files still use it.",
			"For a new cluster at Hetzner or a similar provider, leave out the virtual IP and use the "
					+ "provider's load balancer.");

	/**
	 * Finds the entry point to keep. Returns empty if the inventory matches the current
	 * advice.
	 */
	static Optional<EarlierEntryPoint> of(Advice today, Map<String, ?> inventory) {
		Map<String, String> options = today.answers().options();
		if (today.design() == null || Shape.of(today).single() || !"unknown".equals(options.get("load-balancer"))
				|| "multi-host".equals(options.get("drivers"))) {
			return Optional.empty();
		}
		Object entry = inventory.get("entry");
		List<?> hosts = (inventory.get("hosts") instanceof List<?> list) ? list : List.of();
		boolean vip = inventory.get("vip") != null;
		boolean probed = inventory.keySet()
			.stream()
			.anyMatch((field) -> field.startsWith("probe") || field.equals("balancerCidrs"));
		EarlierEntryPoint kept = null;
		if ("other-cloud".equals(options.get("network"))) {
			kept = ((entry != null) ? ClientAccess.KEEPALIVED.id().equals(entry) : vip) ? VIRTUAL_IP : null;
		}
		else if ("routed".equals(options.get("network"))) {
			Shape shape = Shape.of(today);
			boolean roles = hosts.stream()
				.anyMatch((host) -> host instanceof Map<?, ?> map && map.containsKey("roles"));
			boolean fits = hosts.isEmpty()
					|| (roles ? EarlierInventory.haveRoles(hosts, shape) : vip && hosts.size() == shape.slots().size());
			kept = ((entry != null) ? ClientAccess.EXTERNAL_LB.id().equals(entry) : probed || !fits) ? BALANCER : null;
		}
		return Optional.ofNullable(kept)
			.filter((one) -> one.answer.entrySet()
				.stream()
				.allMatch((answer) -> today.answers()
					.questionnaire()
					.question(answer.getKey())
					.accepts(answer.getValue())));
	}

	Finding notice() {
		return new Finding("entry-point-is-kept", new Effect.Warn(this.message, this.change), Map.of(),
				"With a different entry point, every application would need a new connection string.", List.of());
	}

}
