package dev.pghaadvisor.rules;

import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.text.Message;

/** The effect that a rule has when it fires. */
public sealed interface Effect {

	/** The effect's keyword in rule files. */
	default String word() {
		return switch (this) {
			case Warn _, Suggest _, Miss _ -> "warn";
			case SetValue _ -> "set";
			case Favour _ -> "favour";
			case RequireFull _ -> "require";
			case SimpleSuffices _ -> "suffice";
			case Prevail prevail -> (prevail.design() == Design.FULL) ? "require" : "suffice";
			case ManualFailover _ -> Failover.CONDITION;
			case Block _ -> "block";
		};
	}

	/** A short form of the effect, such as "full +2" or "ttl = 20". */
	default String detail() {
		return switch (this) {
			case Warn _, Suggest _, Miss _, Block _ -> message().english();
			case SetValue set -> set.setting() + " = " + set.value();
			case Favour favour -> favour.design().id() + " +" + favour.weight();
			case RequireFull _, SimpleSuffices _, Prevail _ -> side().orElseThrow().id();
			case ManualFailover _ -> Failover.MANUAL.id();
		};
	}

	/** The effect as the pages tell it, such as "favour full +2". */
	default Message told() {
		if (this instanceof Favour favour) {
			return Message.of("rule-effect.favour-" + favour.design().id(), favour.weight());
		}
		if (side().isPresent()) {
			return Message.of("rule-effect." + word());
		}
		return Message.of("rule-effect." + word(), (this instanceof SetValue) ? detail() : message());
	}

	/** The headline, or empty if there is none. */
	default Message message() {
		return Message.NONE;
	}

	/** The suggested fix for a warning or blocker. Empty if no fix is known. */
	default Message change() {
		return Message.NONE;
	}

	/** How much a warning matters. */
	default Harm harm() {
		return Harm.SERIOUS;
	}

	/** The answers that remove a warning, or empty if no answer does. */
	default Map<String, String> fix() {
		return Map.of();
	}

	/** The design that the effect argues for, if any. */
	default Optional<Design> side() {
		return switch (this) {
			case Favour favour -> Optional.of(favour.design());
			case Prevail prevail -> Optional.of(prevail.design());
			case RequireFull _ -> Optional.of(Design.FULL);
			case SimpleSuffices _ -> Optional.of(Design.SIMPLE);
			case ManualFailover _ -> Optional.of(Design.SIMPLE);
			default -> Optional.empty();
		};
	}

	/** Returns whether the effect influences the choice of design. */
	default boolean decides() {
		return !(this instanceof SetValue || word().equals("warn"));
	}

	/** Requires the full design. */
	record RequireFull() implements Effect {

	}

	/**
	 * The simple design is enough regardless of weights, unless the full design is
	 * required.
	 */
	record SimpleSuffices() implements Effect {

	}

	/**
	 * No host can take over by itself. This selects the simple design, whatever else is
	 * required.
	 */
	record ManualFailover() implements Effect {

	}

	/**
	 * The planner found that this design beats the rules' favourite. No rule file has
	 * this effect.
	 */
	record Prevail(Design design) implements Effect {

	}

	/** Adds a weight from 1 to 9 in favour of one design. */
	record Favour(Design design, int weight) implements Effect {

		public Favour {
			if (weight < 1 || weight > 9) {
				throw new IllegalArgumentException("A weight must be from 1 to 9, not " + weight);
			}
		}

	}

	/** Assigns a value to a setting. */
	record SetValue(String setting, String value) implements Effect {

	}

	/** A warning, with an optional fix in {@code change}. */
	record Warn(Message message, Message change, Harm harm, Map<String, String> fix) implements Effect {

	}

	/**
	 * An alternative to consider before building the cluster, shown beside the verdict. A
	 * suggestion is treated as a warning.
	 */
	record Suggest(Message message, Message change, Map<String, String> fix) implements Effect {

		public Suggest(Message message, Message change) {
			this(message, change, Map.of());
		}

	}

	/**
	 * Warns of a missed target. This effect comes only from forecasts, never from rule
	 * files.
	 */
	record Miss(Message message, Message change, Map<String, String> fix) implements Effect {

	}

	/**
	 * Rules out both designs. {@code change} describes how to make a design possible.
	 */
	record Block(Message message, Message change) implements Effect {

	}

}
