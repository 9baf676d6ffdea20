package dev.pghaadvisor.advice;

import java.util.Map;

import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.Answers;

/** The needs that only the playbooks meet, which RHEL's files lack. */
public final class PlatformGap {

	/** The tested platform that has the playbooks. */
	static final Map<String, String> WAY_OUT = Map.of("platform", "debian-13");

	private PlatformGap() {
	}

	public static boolean isOne(Requirement requirement, ClusterPlan plan) {
		if (requirement.met() || !plan.shape().platform().enterpriseLinux()) {
			return false;
		}
		Answers answers = plan.advice().answers();
		return switch (requirement.question()) {
			case "existing-data", "monitoring" -> true;
			case "sites" ->
				answers.is("sites", "two", "distant") && !answers.is("hosts", "one") && !plan.shape().hasExistingEtcd();
			case "hosts" -> ThirdMachine.isAdded(plan);
			default -> false;
		};
	}

}
