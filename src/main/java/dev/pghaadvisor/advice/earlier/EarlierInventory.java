package dev.pghaadvisor.advice.earlier;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.plan.inventory.Built;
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
		if (intent.layout().running() != null || !intent.layout().statesRoles()) {
			return intent;
		}
		Advice today = EarlierAdvice.advice(book, intent);
		if (today.design() != Design.SIMPLE || Shape.of(today).single()) {
			return intent;
		}
		Shape advised = Shape.of(today);
		return Arrays.stream(Footprint.values())
			.filter((size) -> size.design() == Design.FULL)
			.map((size) -> new Shape(Design.FULL, size, advised.entry(), advised.platform()))
			.filter((shape) -> haveRoles(intent.listedHosts(), shape))
			.findFirst()
			.map((shape) -> intent.with(intent.layout().with(Built.of(shape))))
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

}
