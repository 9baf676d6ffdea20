package dev.pghaadvisor.report.document;

import java.util.HashMap;
import java.util.Map;

import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.report.offers.Offers;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Message;

/** Gives advice in the words of answers.yaml, for readers without the wizard. */
public record InYaml(ReportView view, Questionnaire questionnaire) {

	public static String line(Decision.Verdict verdict) {
		return Message.of("terminal." + verdict.label().key(), verdict.title(), verdict.reason()).english();
	}

	public WrittenOffers offers() {
		return new WrittenOffers(new Offers(this.view).withRemedies()
			.withTopics()
			.withFixes(this.view.blockers())
			.withFixes(new Brief(this.view).allRisks())
			.withLayers());
	}

	/**
	 * The answers of a request that differ from this report's, without those that are
	 * derived from them.
	 */
	public Map<String, String> differing(Map<String, String> request) {
		Map<String, String> changed = new HashMap<>();
		Answers others = Answers.of(this.questionnaire, request);
		this.view.answers()
			.stream()
			.filter((answer) -> !others.is(answer.id(), answer.option()) && !answer.source().equals("changed")
					&& (request.containsKey(answer.id())
							|| !others.derives(answer.id()) && !answer.source().equals("derived")))
			// A stated size answers this question, whatever the request says.
			.filter((answer) -> !answer.id().equals(DatabaseSize.CHOICE.id()) || this.view.facts().carried().isEmpty())
			.forEach((answer) -> changed.put(answer.id(), others.option(answer.id())));
		return changed;
	}

}
