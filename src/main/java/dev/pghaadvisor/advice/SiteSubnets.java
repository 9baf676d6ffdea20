package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.text.Messages;
import org.jspecify.annotations.Nullable;

/**
 * Two sites nearly always have different subnets, which is no reason for proxies inside a
 * site.
 */
final class SiteSubnets {

	private static final Map<String, String> ONE_EACH = Map.of("network", "same-l2");

	private SiteSubnets() {
	}

	/**
	 * Returns the answers with one subnet per site, unless the hosts might be set up for
	 * a routed design.
	 */
	static Optional<Answers> assumed(Answers answers, Map<String, ?> inventory) {
		boolean open = answers.is("network", "routed") && answers.is("sites", "two", "distant")
				&& !answers.is("hosts", "one", "two") && !answers.is("load-balancer", "existing")
				&& !answers.is("drivers", "multi-host") && answers.questionnaire().offers("network", "same-l2");
		boolean settled = Built.isIn(inventory)
				|| inventory.keySet().stream().anyMatch((field) -> field.matches("probe.*|balancerCidrs"))
				|| inventory.containsKey("entry") && !ClientAccess.KEEPALIVED.id().equals(inventory.get("entry"));
		List<?> hosts = (inventory.get("hosts") instanceof List<?> list) ? list : List.of();
		return (open && !settled
				&& (hosts.isEmpty() || Built.asksForDesign(inventory)
						|| hosts.size() == 3 && !answers.is("hosts", "two-and-witness")
								&& share(hosts, inventory.get("vip")))) ? Optional.of(answers.with(ONE_EACH))
										: Optional.empty();
	}

	private static boolean share(List<?> hosts, @Nullable Object vip) {
		try {
			String text = String.valueOf(vip);
			Cidr subnet = Vip.parse(text.contains("/") ? text : text + "/24").subnet();
			return hosts.stream()
				.allMatch((host) -> host instanceof Map<?, ?> fields && subnet
					.contains(new Ipv4Address(String.valueOf(fields.get("address")).strip().split("/", 2)[0])));
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	static Finding notice() {
		return new Finding(
				"each-site-has-one-subnet", new Effect.Warn(Messages.text("site-subnets"),
						Messages.text("site-subnets.change"), Harm.NOTE, Map.of()),
				Map.of(), Messages.text("site-subnets.because"), List.of());
	}

}
