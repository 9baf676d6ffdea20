package dev.pghaadvisor.report.document;

import java.math.BigDecimal;

import dev.pghaadvisor.advice.OutageFigures;
import dev.pghaadvisor.report.view.Budget;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/**
 * Formats the yearly downtime.
 *
 * @param single whether the cluster has one member
 */
public record BudgetTable(Budget budget, boolean single) {

	public Message allowed() {
		return (this.budget.allowedSeconds() > 0) ? minutes(this.budget.allowedSeconds())
				: Message.of("budget.no-limit");
	}

	/** The downtime from automatic failovers. */
	public Message machines() {
		return minutes(this.budget.machineSeconds());
	}

	/** The downtime from manual repairs. */
	public Message people() {
		return minutes(this.budget.peopleSeconds());
	}

	/**
	 * Says whether the estimate is within the budget, and what causes the most downtime.
	 */
	public Message verdict() {
		double left = this.budget.allowedSeconds() - this.budget.machineSeconds() - this.budget.peopleSeconds();
		if (this.budget.allowedSeconds() == 0) {
			return Message.of("budget.about", this.budget.percent());
		}
		if (this.budget.fits()) {
			return Message.of("budget.meets", this.budget.percent(), minutes(left));
		}
		return Message.of("budget.misses", this.budget.percent(), minutes(-left)).then(Message.of(mainCause()));
	}

	private String mainCause() {
		if (this.single) {
			return "budget.no-failover";
		}
		return (this.budget.peopleSeconds() > this.budget.machineSeconds()) ? "budget.repairs" : "budget.failovers";
	}

	public Decimal times(Budget.Assumed term) {
		return plain(term.perYear());
	}

	/** One event's duration, in minutes for manual repairs. */
	public Message each(Budget.Assumed term) {
		if (term.people()) {
			return Message.of("unit.minutes", plain(term.seconds() / 60));
		}
		return OutageFigures.seconds(term.seconds());
	}

	public Message inYear(Budget.Assumed term) {
		return minutes(term.perYear() * term.seconds());
	}

	private static Message minutes(double seconds) {
		return Message.of("unit.minutes", Decimal.of(seconds / 60, 1));
	}

	private static Decimal plain(double number) {
		return new Decimal(BigDecimal.valueOf(number)).trimmed();
	}

}
