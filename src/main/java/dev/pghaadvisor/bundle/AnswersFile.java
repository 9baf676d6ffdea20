package dev.pghaadvisor.bundle;

import java.util.LinkedHashMap;
import java.util.Map;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.BundleKind;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Generates answers.yaml, which records the input so that the wizard can reload it. */
public final class AnswersFile {

	/** The copy that stays as it is while people edit answers.yaml. */
	public static final String PRISTINE = "generated-from.yaml";

	private AnswersFile() {
	}

	/** Two plans with equal values are the same cluster. */
	public static Map<String, Object> values(ClusterPlan plan) {
		Map<String, Object> answers = new LinkedHashMap<>();
		plan.advice().answers().all().forEach((answer) -> answers.put(answer.question().id(), answer.option().id()));
		answers.putAll(plan.advice().answers().settled());
		Map<String, Object> map = new LinkedHashMap<>();
		map.put("answers", answers);
		map.put("inventory", plan.record());
		if (plan.shape().platform().smallZip()) {
			map.put("files", BundleKind.CONFIGS.id());
		}
		map.put("rulesVersion", plan.advice().rulesVersion());
		return map;
	}

	public static String yaml(ClusterPlan plan) {
		DumperOptions options = new DumperOptions();
		options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
		options.setLineBreak(DumperOptions.LineBreak.UNIX);
		options.setSplitLines(false);
		return "# The input used to generate these files.\n" + new Yaml(options).dump(values(plan));
	}

}
