package dev.pghaadvisor.advice;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.BestSize;
import dev.pghaadvisor.advice.layout.Trial;
import dev.pghaadvisor.forecast.Requirement.Status;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.text.Message;

/** Finds a smaller cluster that gets the same verdicts and the same estimate. */
final class FewerHosts {

	private FewerHosts() {
	}

	/** Returns empty for a layout that the rules didn't choose. */
	static Optional<Remedy> of(TradeOffs tradeOffs) {
		ClusterPlan plan = tradeOffs.plan();
		Map<String, Status> verdicts = Evaluation.statuses(tradeOffs.now().requirements());
		String percent = tradeOffs.cluster().availability().percent();
		return Stream.of(HostsAvailable.THREE, HostsAvailable.FIVE)
			.filter((limit) -> limit.most() < plan.hosts().size() && plan.advice().given().isEmpty())
			.flatMap((limit) -> answers(plan, limit).stream())
			.flatMap((change) -> tradeOffs.trials()
				.of(change, Map.of())
				.filter((trial) -> trial.nodes().design() == plan.shape().design() && keeps(trial, verdicts)
						&& trial.percent().equals(percent) && trial.isSound())
				.map((trial) -> new Remedy(words(plan, trial.nodes().hosts(), percent), change, tradeOffs.of(trial)))
				.stream())
			.findFirst();
	}

	/** Only a rule has a reason for the larger size. A search has none. */
	private static Message words(ClusterPlan plan, int hosts, String percent) {
		var reason = plan.advice().settings().reason(Footprint.CHOICE.id());
		Message same = Message.of(OtherSite.of(plan).isPresent() ? "fewer-hosts.site" : "fewer-hosts", hosts,
				Double.valueOf(percent));
		return reason.rule().equals(BestSize.RULE) ? same
				: same.then(Message.of("fewer-hosts.reason", plan.hosts().size()))
					.then(new Message("rule." + reason.rule() + ".because", List.of(), reason.because()));
	}

	private static Optional<Map<String, String>> answers(ClusterPlan plan, HostsAvailable limit) {
		Map<String, String> change = new HashMap<>(Map.of(HostsAvailable.CHOICE.id(), limit.id()));
		// The limit would otherwise have to hold the second site too.
		OtherSite.of(plan).ifPresent((other) -> change.put("second-site", other.shape().single() ? "one" : "three"));
		Questionnaire questionnaire = plan.advice().answers().questionnaire();
		return change.entrySet().stream().allMatch((one) -> questionnaire.offers(one.getKey(), one.getValue()))
				? Optional.of(change) : Optional.empty();
	}

	private static boolean keeps(Trial trial, Map<String, Status> verdicts) {
		return trial.statuses()
			.entrySet()
			.stream()
			.allMatch((one) -> one.getValue() == verdicts.getOrDefault(one.getKey(), Status.MET));
	}

}
