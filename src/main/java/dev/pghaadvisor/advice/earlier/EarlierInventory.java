package dev.pghaadvisor.advice.earlier;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import org.jspecify.annotations.Nullable;

/**
 * What an inventory from an earlier release implies about its cluster.
 *
 * @param advice today's advice, with the entry point that the hosts are set up for
 * @param built the layout that the inventory states or implies, or null for a new cluster
 */
public record EarlierInventory(Advice advice, @Nullable Built built, List<Finding> notices) {

	public static EarlierInventory of(Function<Answers, Advice> rules, Answers answers, Map<String, ?> inventory) {
		Advice today = rules.apply(answers);
		Optional<EarlierEntryPoint> kept = EarlierEntryPoint.of(today, inventory);
		Advice advice = kept.map((entry) -> rules.apply(answers.with(entry.answer()))).orElse(today);
		Built stated = Built.read(inventory);
		return new EarlierInventory(advice, (stated != null) ? stated : byRoles(advice, inventory).orElse(null),
				kept.map(EarlierEntryPoint::notice).stream().toList());
	}

	/**
	 * Recognises the full design by its host roles, which API clients copy from an
	 * earlier release's response.
	 */
	private static Optional<Built> byRoles(Advice today, Map<String, ?> inventory) {
		if (today.design() != Design.SIMPLE || Shape.of(today).single()
				|| !(inventory.get("hosts") instanceof List<?> hosts)) {
			return Optional.empty();
		}

		Shape advised = Shape.of(today);
		return Arrays.stream(Footprint.values())
			.filter((size) -> size.design() == Design.FULL)
			.map((size) -> new Shape(Design.FULL, size, advised.entry(), advised.platform()))
			.filter((shape) -> haveRoles(hosts, shape))
			.map(Built::of)
			.findFirst();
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
