package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.forecast.availability.YearlyDowntime;
import dev.pghaadvisor.plan.inventory.AskedCluster;

/** Plans one server, and the changes that lower a cluster's yearly downtime most. */
record DowntimeOptions(TradeOffs tradeOffs) {

	private static final int FEWEST = 2;

	private static final int MOST = 4;

	/** The assumptions are too rough to advertise a smaller gain. */
	private static final double NOTICEABLE_SHARE = 0.05;

	private static final Map<String, String> CLUSTER = Map.of("hosts", "eight-or-more");

	/** Of each question's answers, the first one that helps is shown. */
	private static final List<Map.Entry<String, String>> UPGRADES = List.of(Map.entry("team", "pager"),
			Map.entry("team", "dba-on-call"), Map.entry("sites", "three"), Map.entry("sites", "two"),
			Map.entry("backups", "host"), Map.entry("monitoring", "prometheus"),
			Map.entry("failure-domains", "separate"));

	/** If little is left to improve, these show what the user's answers buy. */
	private static final List<Map<String, String>> STEPS_BACK = List.of(Map.of("team", "generalist"),
			Map.of("hosts", "two"), Map.of("team", "none"));

	List<DowntimeOption> all() {
		boolean single = this.tradeOffs.current().nodes().single();
		List<DowntimeOption> options = new ArrayList<>();
		ofOtherKind(single ? CLUSTER : oneServer()).ifPresent(options::add);
		// Hiding that a pager can beat more machines would oversell the cluster.
		if (!single && isUpgrade("team", "pager")) {
			Map<String, String> onCall = oneServer();
			onCall.put("team", "pager");
			ofOtherKind(onCall).filter(this::lowersDowntime).ifPresent(options::add);
		}
		options.addAll(upgrades().stream().limit(MOST - options.size()).toList());
		for (Map<String, String> change : STEPS_BACK) {
			if (options.size() < FEWEST) {
				planned(change).filter((one) -> one.minutes() > ownMinutes()).ifPresent(options::add);
			}
		}
		return options;
	}

	private Map<String, String> oneServer() {
		Map<String, String> change = new HashMap<>(Map.of("hosts", "one"));
		if (this.tradeOffs.plan().advice().answers().is("host-failures", "two")) {
			// No design fits otherwise.
			change.put("host-failures", "one");
		}
		return change;
	}

	/** The largest gain comes first. */
	private List<DowntimeOption> upgrades() {
		Map<String, DowntimeOption> byQuestion = new LinkedHashMap<>();
		for (Map.Entry<String, String> answer : UPGRADES) {
			if (!byQuestion.containsKey(answer.getKey()) && isUpgrade(answer.getKey(), answer.getValue())) {
				// Some platforms have no files for an answer.
				planned(Map.ofEntries(answer)).filter((one) -> one.cluster().meets(answer.getKey()))
					.filter(this::lowersDowntime)
					.ifPresent((option) -> byQuestion.put(answer.getKey(), option));
			}
		}
		return byQuestion.values().stream().sorted(Comparator.comparing(DowntimeOption::minutes)).toList();
	}

	private boolean isUpgrade(String question, String option) {
		boolean hasBackups = question.equals("backups") && this.tradeOffs.plan().shape().addOns().backedUp();
		if (hasBackups || !isOffered(Map.of(question, option))) {
			return false;
		}
		String given = this.tradeOffs.plan().advice().answers().option(question);
		return this.tradeOffs.book()
			.questionnaire()
			.question(question)
			.lever("availability", given)
			.filter((lever) -> lever.after(given).contains(option))
			.isPresent();
	}

	/** One server beside a cluster, or a cluster beside one server. */
	private Optional<DowntimeOption> ofOtherKind(Map<String, String> change) {
		boolean reachable = !this.tradeOffs.hasOwnLayout();
		return planned(change, reachable ? this.tradeOffs.newCluster() : AskedCluster.RECOMMENDED, reachable)
			.filter((one) -> one.cluster().nodes().single() != this.tradeOffs.current().nodes().single());
	}

	private Optional<DowntimeOption> planned(Map<String, String> change) {
		return planned(change, this.tradeOffs.keptLayout(), true);
	}

	private Optional<DowntimeOption> planned(Map<String, String> change, AskedCluster layout, boolean reachable) {
		if (!isOffered(change)) {
			return Optional.empty();
		}
		return this.tradeOffs.trials().of(change, layout).map((trial) -> new DowntimeOption(change, trial, reachable));
	}

	/** A custom rules folder can lack a question. */
	private boolean isOffered(Map<String, String> change) {
		return this.tradeOffs.book().questionnaire().offers(change);
	}

	private boolean lowersDowntime(DowntimeOption option) {
		YearlyDowntime own = this.tradeOffs.current().assessment().availability().downtime();
		return option.minutes() < (1 - NOTICEABLE_SHARE) * own.exactMinutes()
				&& new YearlyDowntime(option.minutes()).minutes() < own.minutes();
	}

	private double ownMinutes() {
		return this.tradeOffs.current().assessment().availability().downtime().exactMinutes();
	}

}
