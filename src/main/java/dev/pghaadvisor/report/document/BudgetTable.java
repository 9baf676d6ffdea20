package dev.pghaadvisor.report.document;

import java.math.BigDecimal;
import java.util.Locale;

import dev.pghaadvisor.advice.OutageFigures;
import dev.pghaadvisor.report.view.Budget;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Messages;

/**
 * Formats the yearly downtime.
 *
 * @param single whether the cluster has one member
 */
public record BudgetTable(Budget budget, boolean single) {

	public String allowed() {
		return (this.budget.allowedSeconds() > 0) ? minutes(this.budget.allowedSeconds())
				: Messages.text("budget.no-limit");
	}

	/** The downtime from automatic failovers. */
	public String machines() {
		return minutes(this.budget.machineSeconds());
	}

	/** The downtime from manual repairs. */
	public String people() {
		return minutes(this.budget.peopleSeconds());
	}

	/**
	 * Says whether the estimate is within the budget, and what causes the most downtime.
	 */
	public String verdict() {
		double left = this.budget.allowedSeconds() - this.budget.machineSeconds() - this.budget.peopleSeconds();
		if (this.budget.allowedSeconds() == 0) {
			return Messages.text("budget.about", this.budget.percent());
		}
		if (this.budget.fits()) {
			return Message.of("budget.meets", this.budget.percent(), minutes(left)).english();
		}
		return Message.of("budget.misses", this.budget.percent(), minutes(-left))
			.then(Message.of(mainCause()))
			.english();
	}

	private String mainCause() {
		if (this.single) {
			return "budget.no-failover";
		}
		return (this.budget.peopleSeconds() > this.budget.machineSeconds()) ? "budget.repairs" : "budget.failovers";
	}

	public String times(Budget.Assumed term) {
		return plain(term.perYear());
	}

	/** One event's duration, in minutes for manual repairs. */
	public String each(Budget.Assumed term, boolean tenths) {
		if (term.people()) {
			return plain(term.seconds() / 60) + " min";
		}
		return tenths ? String.format(Locale.ROOT, "%.1f s", term.seconds()) : OutageFigures.seconds(term.seconds());
	}

	public String inYear(Budget.Assumed term) {
		return minutes(term.perYear() * term.seconds());
	}

	private static String minutes(double seconds) {
		return String.format(Locale.ROOT, "%.1f min", seconds / 60);
	}

	private static String plain(double number) {
		return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
	}

}
