package dev.pghaadvisor.advice.earlier;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;

/** What an inventory from an earlier release implies about its cluster. */
final class EarlierInventory {

	private EarlierInventory() {
	}

	/**
	 * Recognises the full design by its host roles, which API clients copy from an
	 * earlier release's response.
	 */
	static Intent keepFullDesign(RuleBook book, Intent intent) {
		if (intent.layout().running() != null || !intent.layout().statesRoles()
				|| EarlierRequests.asksForRecommendation(intent)) {
			return intent;
		}
		Advice today = EarlierDesign.advice(book, intent);
		if (today.design() != Design.SIMPLE || Shape.of(today).single()) {
			return intent;
		}
		Shape advised = Shape.of(today);
		return Arrays.stream(Footprint.values())
			.filter((size) -> size.design() == Design.FULL)
			.map((size) -> new Shape(Design.FULL, size, advised.entry(), advised.platform()))
			.filter((shape) -> haveRoles(intent.listedHosts(), shape))
			.findFirst()
			.map((shape) -> intent.with(intent.layout().withRunning(Built.of(shape))))
			.orElse(intent);
	}

	/** Returns whether the hosts list their roles and those roles match the shape. */
	static boolean haveRoles(List<?> hosts, Shape shape) {
		return hosts.stream()
			.map((host) -> (host instanceof Map<?, ?> map) ? String.valueOf(map.get("roles")) : "")
			.toList()
			.equals(shape.slots()
				.stream()
				.map((slot) -> slot.roles().stream().sorted().map(Role::id).toList().toString())
				.toList());
	}

	/**
	 * Hosts in the example subnet got an example standby of the same size, which a test
	 * cluster might run.
	 */
	static Intent keepMirroredStandby(Intent intent) {
		boolean runs = Built.isIn(intent.fields()) && intent.fields().containsKey("hosts");
		return (runs || EarlierRequests.mightRun(intent)) ? intent.withMirroredStandby() : intent;
	}

	/**
	 * Three database hosts in the virtual IP's subnet weren't set up for a routed design.
	 */
	static boolean sharesOneSubnet(Intent intent) {
		List<?> hosts = intent.listedHosts();
		if (hosts.size() != 3 || intent.answers().is("hosts", "two-and-witness")) {
			return false;
		}
		try {
			String vip = String.valueOf(intent.fields().get("vip"));
			Cidr subnet = Vip.parse(vip.contains("/") ? vip : vip + "/24").subnet();
			return hosts.stream()
				.allMatch((host) -> host instanceof Map<?, ?> fields && subnet
					.contains(new Ipv4Address(String.valueOf(fields.get("address")).strip().split("/", 2)[0])));
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

}
