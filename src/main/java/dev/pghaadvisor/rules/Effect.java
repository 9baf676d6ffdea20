package dev.pghaadvisor.rules;

import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.text.Message;

/** The effect that a rule has when it fires. */
public sealed interface Effect {

	/** The effect's keyword in rule files. */
	default String word() {
		return "warn";
	}

	/** A short form of the effect, such as "full +2" or "ttl = 20". */
	default String detail() {
		return message().english();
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

		@Override
		public String word() {
			return "require";
		}

		@Override
		public String detail() {
			return Design.FULL.id();
		}

	}

	/**
	 * The simple design is enough regardless of weights, unless the full design is
	 * required.
	 */
	record SimpleSuffices() implements Effect {

		@Override
		public String word() {
			return "suffice";
		}

		@Override
		public String detail() {
			return Design.SIMPLE.id();
		}

	}

	/**
	 * No host can take over by itself. This selects the simple design, whatever else is
	 * required.
	 */
	record ManualFailover() implements Effect {

		@Override
		public String word() {
			return Failover.CONDITION;
		}

		@Override
		public String detail() {
			return Failover.MANUAL.id();
		}

	}

	/**
	 * The planner found that this design beats the rules' favourite. No rule file has
	 * this effect.
	 */
	record Prevail(Design design) implements Effect {

		@Override
		public String word() {
			return (this.design == Design.FULL) ? "require" : "suffice";
		}

		@Override
		public String detail() {
			return this.design.id();
		}

		@Override
		public Optional<Design> side() {
			return Optional.of(this.design);
		}

	}

	/** Adds a weight from 1 to 9 in favour of one design. */
	record Favour(Design design, int weight) implements Effect {

		public Favour {
			if (weight < 1 || weight > 9) {
				throw new IllegalArgumentException("A weight must be from 1 to 9, not " + weight);
			}
		}

		@Override
		public String word() {
			return "favour";
		}

		@Override
		public String detail() {
			return this.design.id() + " +" + this.weight;
		}

	}

	/** Assigns a value to a setting. */
	record SetValue(String setting, String value) implements Effect {

		@Override
		public String word() {
			return "set";
		}

		@Override
		public String detail() {
			return this.setting + " = " + this.value;
		}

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

		@Override
		public String word() {
			return "block";
		}

	}

}
