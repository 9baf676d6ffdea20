package dev.pghaadvisor.advice.earlier;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.RuleBook;

/**
 * Keeps today's advice from changing a cluster that an earlier release's request might
 * have built. Each upgrade returns the request unchanged unless it applies.
 */
public final class Upgrades {

	/** An upgrade can ask the rules, and sees the changes of those before it. */
	private static final List<BiFunction<RuleBook, Intent, Intent>> IN_ORDER = List.of(
			(book, intent) -> EarlierAdvice.keepBackupHost(intent), EarlierEntryPoint::keep, EarlierAdvice::keepDesign,
			EarlierInventory::keepFullDesign, (book, intent) -> EarlierAdvice.keepNoRepository(intent),
			(book, intent) -> EarlierAdvice.keepMirroredStandby(intent),
			(book, intent) -> EarlierAdvice.keepSuggestions(intent),
			(book, intent) -> EarlierAdvice.keepPlainQuorum(intent),
			(book, intent) -> EarlierAdvice.keepReplication(intent));

	private Upgrades() {
	}

	public static Intent apply(RuleBook book, Intent asked) {
		Intent intent = asked;
		for (BiFunction<RuleBook, Intent, Intent> upgrade : IN_ORDER) {
			intent = upgrade.apply(book, intent);
		}
		return intent;
	}

	/**
	 * The earlier suggestions that depend on the layout's hosts, so that they can't be
	 * restored sooner.
	 */
	public static Map<String, String> suggestions(Intent intent, Answers answers) {
		Map<String, String> earlier = new HashMap<>();
		if (intent.kept().contains(Intent.Kept.PLAIN_QUORUM) && answers.is("replication", "strict")) {
			earlier.put("replication", "quorum");
		}
		if (intent.kept().contains(Intent.Kept.SUGGESTIONS)) {
			if (answers.is("replication", "sync")
					|| answers.is("replication", "strict") && answers.is("sites", "two-and-witness")) {
				earlier.put("replication", "by-need");
			}
			if (answers.is("watchdog", "softdog") && answers.is("criticality", "business")) {
				earlier.put("watchdog", "none");
			}
			if (answers.is("read-age", "minutes", "reports")) {
				earlier.put("read-age", answers.is("rto", "hour", "minutes") ? "minute" : "seconds");
			}
		}
		earlier.keySet().removeIf((question) -> !answers.isOpen(question));
		return earlier;
	}

}
