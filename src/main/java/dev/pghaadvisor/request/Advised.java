package dev.pghaadvisor.request;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.earlier.EarlierAnswers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.StatedRoles;

/**
 * The advice for a request.
 *
 * @param recommendation the complete result
 * @param notices important defaults that were applied, one sentence each
 */
public record Advised(Recommendation recommendation, List<String> notices) {

	private static final List<Need> NEEDS = List.of(new Need("backupHostAddress", "backups", "host"),
			new Need("s3Bucket", "backups", "s3"), new Need("monitoringCidrs", "monitoring", "prometheus"),
			new Need("preloadLibraries", "extensions", "preloaded"));

	public static Advised of(Advisor advisor, ClusterRequest request) {
		ClusterRequest.Upgraded upgraded = request.upgrade(advisor.ruleBook());
		Recommendation recommendation = advisor.consult(upgraded.request().answers(), upgraded.request().inventory());
		List<String> notices = new ArrayList<>();
		for (EarlierAnswers.Unasked unasked : upgraded.unasked()) {
			notices
				.add("%s is %s, as in the release that wrote this answers.yaml. That release didn't ask this question."
					.formatted(unasked.id(), unasked.option()));
		}
		ClusterPlan plan = recommendation.plan();
		if (plan != null && plan.inventory().isExample()) {
			notices.add(
					"All hosts and addresses are examples. Enter your own in the inventory before you install the files.");
		}
		if (plan != null && !plan.shape().addOns().backupHost()
				&& request.inventory().get("hosts") instanceof List<?> hosts
				&& StatedRoles.of(request.inventory()).hosts().size() < hosts.size()) {
			notices.add("The host with the role pgbackrest is ignored, unless you answer backups: host.");
		}
		if (plan != null) {
			recommendation.warnings()
				.stream()
				.filter((finding) -> finding.rule()
					.matches(
							"running-cluster-.*|design-is-.*|replication-is-kept|standby-(has|lacks)-.*|roles-.*|config-files-only"))
				.forEach((finding) -> notices.add((finding.message() + " " + finding.change()).strip()));
			notices.addAll(ignored(request, plan));
			if (plan.shape().addOns().monitoring() && !plan.inventory().isExample()
					&& !request.inventory().containsKey("monitoringCidrs")) {
				notices.add("Metrics are open to the hosts' subnets. Set monitoringCidrs to your Prometheus servers.");
			}
			if (request.inventory().containsKey(Built.DESIGN) && !Built.isIn(request.inventory())
					&& !Built.asksForDesign(request.inventory())) {
				notices.add("design is ignored, unless it is simple, full or recommended.");
			}
		}
		return new Advised(recommendation, notices);
	}

	/**
	 * Someone who enters a backup host but leaves out the answer would otherwise get no
	 * backups without a word.
	 */
	private static List<String> ignored(ClusterRequest request, ClusterPlan plan) {
		Map<String, String> options = plan.advice().answers().options();
		return NEEDS.stream()
			.filter((need) -> !Set.of("", "[]").contains(Objects.toString(request.inventory().get(need.field()), ""))
					&& !need.option().equals(options.get(need.question())))
			.map((need) -> "%s is ignored, unless you answer %s: %s.".formatted(need.field(), need.question(),
					need.option()))
			.toList();
	}

	private record Need(String field, String question, String option) {
	}

}
