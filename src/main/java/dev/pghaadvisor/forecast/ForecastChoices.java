package dev.pghaadvisor.forecast;

import java.util.List;

import dev.pghaadvisor.questionnaire.Choice;

/** The questions that provide forecast inputs not found in the plan. */
public final class ForecastChoices {

	public static final List<Choice<?>> ALL = List.of(Rto.CHOICE, Rpo.CHOICE, Promise.CHOICE, Team.CHOICE,
			FailureDomains.CHOICE);

	private ForecastChoices() {
	}

}
