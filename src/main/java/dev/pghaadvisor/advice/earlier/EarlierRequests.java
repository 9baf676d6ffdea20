package dev.pghaadvisor.advice.earlier;

import dev.pghaadvisor.advice.intent.ImpliedAnswers;
import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.rules.RuleBook;

/**
 * Converts a request without a version. Its hosts might already run the cluster that an
 * earlier release gave them, so the result states what that release would have chosen.
 * Each step changes nothing unless it applies.
 */
public final class EarlierRequests {

	private EarlierRequests() {
	}

	public static Intent convert(RuleBook book, Intent asked) {
		Intent intent = EarlierSuggestions.keepWaitingCommits(asked);
		if (!mightRun(intent) || EarlierInventory.sharesOneSubnet(intent)) {
			intent = ImpliedAnswers.assumeOneSubnetPerSite(intent);
		}
		intent = ImpliedAnswers.useNamedBackupHost(intent);
		intent = ImpliedAnswers.keepWritingIfAsked(intent);
		intent = EarlierEntryPoint.keep(book, intent);
		intent = EarlierInventory.keepFullDesign(book, intent);
		intent = EarlierInventory.keepMirroredStandby(intent);
		intent = EarlierSuggestions.keep(intent);
		if (takesTodaysSizes(intent)) {
			intent = ImpliedAnswers.takeThirdHostAsWitness(intent);
		}
		return EarlierDesign.keep(book, intent);
	}

	/** With derive: all or a design, a request said that its cluster is new. */
	static boolean isNew(Intent intent) {
		return !Built.isIn(intent.fields())
				&& (intent.answers().derive() == Derive.ALL || Built.asksForDesign(intent.fields()));
	}

	/**
	 * Returns whether a request names hosts, but neither records their layout nor says
	 * that they are new.
	 */
	static boolean mightRun(Intent intent) {
		return !isNew(intent) && !Built.isIn(intent.fields()) && !intent.layout().hosts().isEmpty();
	}

	static boolean asksForRecommendation(Intent intent) {
		return Built.asksForDesign(intent.fields()) && Built.chosen(intent.fields()).isEmpty();
	}

	/** Hosts without roles otherwise get one of the {@link EarlierSizes}. */
	static boolean takesTodaysSizes(Intent intent) {
		return asksForRecommendation(intent) || intent.layout().asksForHaproxy();
	}

}
