package dev.pghaadvisor.request;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.earlier.EarlierAnswers;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.questionnaire.RequestVersion;
import dev.pghaadvisor.rules.RuleBook;
import org.jspecify.annotations.Nullable;

/**
 * What a user asks for, before it is validated.
 *
 * @param answers the option for each question, as submitted
 * @param inventory the inventory as submitted, made up of maps, lists, strings and
 * numbers
 * @param rulesVersion the rules version from a bundle's answers.yaml, or null for other
 * requests
 * @param files the kind of zip that the answers.yaml came in
 */
public record ClusterRequest(Map<String, String> answers, Map<String, Object> inventory, @Nullable String rulesVersion,
		BundleKind files, RequestVersion version) {

	/**
	 * The largest request, which is far larger than any valid one but still safe to
	 * process.
	 */
	public static final int MAX_BYTES = 64 * 1024;

	public ClusterRequest {
		answers = Collections.unmodifiableMap(new LinkedHashMap<>(answers));
		inventory = Collections.unmodifiableMap(new LinkedHashMap<>(inventory));
	}

	public ClusterRequest(Map<String, String> answers, Map<String, Object> inventory, @Nullable String rulesVersion) {
		this(answers, inventory, rulesVersion, BundleKind.FULL, RequestVersion.UNSTATED);
	}

	/**
	 * Adds what an earlier release's answers.yaml left out, so that its cluster stays the
	 * same.
	 */
	public Upgraded upgrade(RuleBook book) {
		EarlierAnswers earlier = EarlierAnswers.ofFile(book, this.answers, this.inventory, this.rulesVersion);
		Map<String, Object> complete = new LinkedHashMap<>(this.inventory);
		complete.putAll(earlier.built());
		if (Built.isIn(complete) && Built.asksForDesign(complete)) {
			// The user says that this bundle was never installed.
			complete = Built.forgotten(complete);
		}
		Map<String, String> answers = new LinkedHashMap<>(earlier.answers());
		// A generated answers.yaml pins its cluster, whatever version is added to it.
		boolean pinned = this.rulesVersion != null && Built.isIn(complete);
		if (this.version == RequestVersion.TWO && !pinned) {
			stateVersion(book.questionnaire(), answers, complete);
		}
		return new Upgraded(new ClusterRequest(answers, complete, null), earlier.unasked());
	}

	/**
	 * The advisor reads the version among the answers, as in a link, unless own rules
	 * have a question of that name.
	 */
	private static void stateVersion(Questionnaire questionnaire, Map<String, String> answers,
			Map<String, Object> inventory) {
		if (!questionnaire.asks(RequestVersion.KEY)) {
			answers.put(RequestVersion.KEY, RequestVersion.LATEST);
			return;
		}
		Derive.wizardDefaults(questionnaire).forEach(answers::putIfAbsent);
		inventory.putIfAbsent(Built.DESIGN, Built.RECOMMENDED);
	}

	public ClusterRequest in(RequestVersion other) {
		return new ClusterRequest(this.answers, this.inventory, this.rulesVersion, this.files, other);
	}

	/**
	 * A request in today's format.
	 *
	 * @param unasked the answers that were added for newer questions
	 */
	public record Upgraded(ClusterRequest request, List<EarlierAnswers.Unasked> unasked) {
	}

}
