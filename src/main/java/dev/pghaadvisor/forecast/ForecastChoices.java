package dev.pghaadvisor.forecast;

import java.util.List;

import dev.pghaadvisor.questionnaire.Choice;

/** The questions whose answers a forecast needs in addition to the plan. */
public final class ForecastChoices {

	public static final List<Choice<?>> ALL = List.of(Rto.CHOICE, Rpo.CHOICE, Promise.CHOICE, Team.CHOICE,
			FailureDomains.CHOICE);

	private ForecastChoices() {
	}

}
