package dev.pghaadvisor.web.reports;

import java.util.Map;
import java.util.stream.Collectors;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.report.machines.ChosenSettings;
import dev.pghaadvisor.report.machines.Machines;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormValues;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.stereotype.Component;

/**
 * What today's rules make of a stored report's form. Only the first visit plans it,
 * because the rules don't change while the advisor runs.
 */
@Component
class TodaysClusters {

	private final Drafts drafts;

	/** A form can have the user's addresses, so its digest is the key. */
	private final Cache<String, Outline> known = Caffeine.newBuilder().maximumSize(500).build();

	/**
	 * A cluster without its names and addresses.
	 *
	 * @param nodes null if no design fits the answers
	 * @param settings the value of each setting, by its name
	 */
	record Outline(Answers answers, @Nullable Topology nodes, int machines, Map<String, String> settings) {
	}

	TodaysClusters(Drafts drafts) {
		this.drafts = drafts;
	}

	Outline of(Map<String, String> fields) {
		return this.known.get(Sha256.hex(JsonMapper.shared().writeValueAsBytes(fields)),
				(_) -> outline(this.drafts.ofForm(FormValues.of(fields)).recommendation()));
	}

	private static Outline outline(Recommendation today) {
		ClusterPlan plan = today.plan();
		if (plan == null) {
			return new Outline(today.advice().answers(), null, 0, Map.of());
		}
		return new Outline(today.advice().answers(), plan.shape().nodes(), Machines.of(plan).size(),
				ChosenSettings.of(plan, today.advice())
					.stream()
					.collect(Collectors.toMap(ReportView.Chosen::name, ReportView.Chosen::value)));
	}

}
