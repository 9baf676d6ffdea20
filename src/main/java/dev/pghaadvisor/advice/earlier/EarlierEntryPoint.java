package dev.pghaadvisor.advice.earlier;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.Words;
import dev.pghaadvisor.text.Message;

/**
 * Keeps the entry point of an inventory that was written for an earlier release. Earlier
 * releases assumed a load balancer in routed networks, and a virtual IP in small clouds.
 *
 * @param answer the answer that selects that entry point under the current rules
 * @param key the key of the notice
 */
record EarlierEntryPoint(Map<String, String> answer, String key) {

	private static final EarlierEntryPoint BALANCER = new EarlierEntryPoint(Map.of("load-balancer", "existing"),
			"kept.balancer");

	private static final EarlierEntryPoint VIRTUAL_IP = new EarlierEntryPoint(Map.of("network", "openstack"),
			"kept.vip");

	static Intent keep(RuleBook book, Intent intent) {
		Answers answers = intent.answers();
		if (!answers.is("network", "other-cloud", "routed") || !answers.is("load-balancer", "unknown")
				|| answers.is("drivers", "multi-host")) {
			return intent;
		}
		return of(EarlierDesign.advice(book, intent), intent)
			.map((kept) -> intent.answering(kept.answer()).noting(kept.notice()))
			.orElse(intent);
	}

	/**
	 * Finds the entry point to keep. Returns empty if the inventory matches the current
	 * advice.
	 */
	private static Optional<EarlierEntryPoint> of(Advice today, Intent intent) {
		if (today.design() == null || Shape.of(today).single()) {
			return Optional.empty();
		}
		Map<String, String> options = today.answers().options();
		Map<String, Object> inventory = intent.fields();
		Object entry = inventory.get("entry");
		List<?> hosts = intent.listedHosts();
		boolean vip = inventory.get("vip") != null;
		boolean probed = inventory.keySet()
			.stream()
			.anyMatch((field) -> field.startsWith("probe") || field.equals("balancerCidrs"));
		EarlierEntryPoint kept = null;
		if ("other-cloud".equals(options.get("network"))) {
			kept = ((entry != null) ? ClientAccess.KEEPALIVED.id().equals(entry)
					: vip && !EarlierRequests.isNew(intent)) ? VIRTUAL_IP : null;
		}
		else if ("routed".equals(options.get("network"))) {
			Shape shape = Shape.of(today).with(EarlierSizes.routed(today));
			boolean roles = hosts.stream()
				.anyMatch((host) -> host instanceof Map<?, ?> map && map.containsKey("roles"));
			boolean fits = hosts.isEmpty()
					|| (roles ? EarlierInventory.haveRoles(hosts, shape) : vip && hosts.size() == shape.slots().size());
			kept = ((entry != null) ? ClientAccess.EXTERNAL_LB.id().equals(entry)
					: probed || !fits && !EarlierRequests.isNew(intent)) ? BALANCER : null;
		}
		return Optional.ofNullable(kept)
			.filter((one) -> one.answer.entrySet()
				.stream()
				.allMatch((answer) -> today.answers()
					.questionnaire()
					.question(answer.getKey())
					.accepts(answer.getValue())));
	}

	private Finding notice() {
		return Finding.notice("entry-point-is-kept", Finding.Kind.KEPT, Harm.MODERATE,
				new Words(Message.of(this.key), Message.of(this.key + ".change"), Message.of("kept.entry.because")));
	}

}
