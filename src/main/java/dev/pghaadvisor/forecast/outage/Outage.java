package dev.pghaadvisor.forecast.outage;

import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/**
 * A write outage with its explanation.
 *
 * @param span the duration, measured from the repair if the outage is unbounded
 * @param unbounded whether the failure needs a manual repair
 * @param how an explanation of the calculation
 */
record Outage(Span span, boolean unbounded, Message how) {

	static Outage bounded(Span span, Message how) {
		return new Outage(span, false, how);
	}

	/** Adds sentences to the explanation. */
	Outage noting(Message more) {
		return new Outage(this.span, this.unbounded, this.how.then(more));
	}

	/** Formats seconds for {@link #how}. */
	static Decimal seconds(double value) {
		return Decimal.of(value, (value == Math.rint(value)) ? 0 : 1);
	}

}
