package dev.pghaadvisor.rules;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

/** An effect of a rule that fires. */
public sealed interface Effect {

	/** The effect's keyword in rule files. */
	default String word() {
		return "warn";
	}

	/** A short form of the effect, such as "full +2" or "ttl = 20". */
	default String detail() {
		return message();
	}

	/** The headline, or empty if there is none. */
	default String message() {
		return "";
	}

	/** How to resolve a warning or blocker. Empty if no fix is known. */
	default String change() {
		return "";
	}

	/** Whether the effect influences the choice of design. */
	default boolean decides() {
		return !(this instanceof SetValue || word().equals("warn"));
	}

	/** Only the full design will do. */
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
	 * The simple design is enough regardless of weights, unless the full one is required.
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

	/** Adds a weight from 1 to 9 in favour of one design. */
	record Favour(Design design, int weight) implements Effect {

		public Favour {
			if (weight < 1 || weight > 9) {
				throw new IllegalArgumentException("A weight is 1 to 9, not " + weight);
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

	/** Gives a setting its value. */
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

	/** A warning. {@code change} says how to resolve it and may be empty. */
	record Warn(String message, @JsonSetter(nulls = Nulls.AS_EMPTY) String change) implements Effect {

	}

	/** Something to consider first, shown beside the verdict. It counts as a warning. */
	record Suggest(String message, String change) implements Effect {
	}

	/** Warns of a missed target. Only forecasts produce this effect, not rule files. */
	record Miss(String message, String change) implements Effect {

	}

	/** Rules out both designs. {@code change} says how to make a design possible. */
	record Block(String message, String change) implements Effect {

		@Override
		public String word() {
			return "block";
		}

	}

}
