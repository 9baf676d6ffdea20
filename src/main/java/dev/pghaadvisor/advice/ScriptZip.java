package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.forecast.requirement.Requirements;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.text.Message;

/**
 * What to say about the download with config files only, before someone chooses it.
 *
 * @param offered whether there is such a download besides the Ansible zip. There is none
 * without a design, after a refusal, or where the bundle only has config files anyway
 * @param gaps the requirements that only the Ansible zip meets, one sentence each
 * @param refusal why the config files can't build this cluster, or {@link Message#NONE}
 */
public record ScriptZip(boolean offered, List<Message> gaps, Message refusal) {

	public static final ScriptZip NONE = new ScriptZip(false, List.of(), Message.NONE);

	public ScriptZip {
		gaps = List.copyOf(gaps);
		if (offered ? !refusal.equals(Message.NONE) : !gaps.isEmpty()) {
			throw new IllegalArgumentException("Only an offered zip has gaps, and it has no refusal");
		}
	}

	public static ScriptZip of(Recommendation recommendation) {
		ClusterPlan full = recommendation.plan();
		if (full == null || !full.shape().platform().installed()) {
			return NONE;
		}
		return refusal(full).map((reason) -> new ScriptZip(false, List.of(), reason))
			.orElseGet(() -> new ScriptZip(true, gaps(recommendation, full), Message.NONE));
	}

	/** Like {@link #offered()}, but assesses nothing. */
	public static boolean isOffered(Recommendation recommendation) {
		ClusterPlan full = recommendation.plan();
		return full != null && full.shape().platform().installed() && refusal(full).isEmpty();
	}

	static Optional<Message> refusal(ClusterPlan full) {
		if (KeptServer.of(full).isPresent()) {
			return Optional.of(Message.of("small-zip.kept-host"));
		}
		// Half of a pair would leave the second server without files.
		return (full.shape().platform().installed() && full.advice().settings().value(Standby.CHOICE) == Standby.SERVER)
				? Optional.of(Message.of("small-zip.two-servers")) : Optional.empty();
	}

	/** The same hosts and settings, without what only the playbooks provide. */
	public static ClusterPlan plan(ClusterPlan full) {
		return Components.plan(full.advice(), full.shape().with(BundleKind.CONFIGS), full.inventory());
	}

	private static List<Message> gaps(Recommendation recommendation, ClusterPlan full) {
		return Requirements.of(recommendation.assess(plan(full)))
			.stream()
			.filter((one) -> isGap(one, recommendation.requirements())
					|| one.question().equals("sites") && OtherSite.of(full).isPresent())
			.map(Requirement::reason)
			.toList();
	}

	static boolean isGap(Requirement verdict, List<Requirement> ofAnsibleZip) {
		return !verdict.met()
				&& ofAnsibleZip.stream().noneMatch((one) -> one.question().equals(verdict.question()) && !one.met());
	}

	/** Thrown when the config files are requested despite a refusal. */
	public static final class RefusedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		RefusedException(Message reason) {
			super(reason.english());
		}

	}

}
