package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.Words;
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
	 * Assumes one subnet per site, unless the hosts might be set up for a routed design.
	 */
	static Intent assume(Intent intent) {
		Answers answers = intent.answers();
		Map<String, Object> inventory = intent.fields();
		boolean open = answers.is("network", "routed") && answers.is("sites", "two", "distant")
				&& !answers.is("hosts", "one", "two") && !answers.is("load-balancer", "existing")
				&& !answers.is("drivers", "multi-host") && answers.questionnaire().offers("network", "same-l2");
		boolean settled = Built.isIn(inventory)
				|| inventory.keySet().stream().anyMatch((field) -> field.matches("probe.*|balancerCidrs"))
				|| inventory.containsKey("entry") && !ClientAccess.KEEPALIVED.id().equals(inventory.get("entry"));
		List<?> hosts = intent.listedHosts();
		return (open && !settled
				&& (hosts.isEmpty() || intent.isNew()
						|| hosts.size() == 3 && !answers.is("hosts", "two-and-witness")
								&& share(hosts, inventory.get("vip")))) ? intent.answering(ONE_EACH).noting(notice())
										: intent;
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

	private static Finding notice() {
		return Finding.notice("each-site-has-one-subnet", Finding.Kind.RISK, Harm.NOTE, Words.of("site-subnets"));
	}

}
