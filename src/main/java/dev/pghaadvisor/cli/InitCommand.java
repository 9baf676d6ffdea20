package dev.pghaadvisor.cli;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.rules.Preset;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints an answers.yaml to start from. */
@Command(name = "init",
		description = "Prints an answers.yaml with the wizard's suggestions, and every option in comments.")
final class InitCommand implements Runnable {

	@Spec
	private @Nullable CommandSpec spec;

	@Mixin
	private RulesOption rules = new RulesOption();

	@Option(names = "--preset", paramLabel = "ID",
			description = "Starts from one of the home page's examples, such as shop or payments.")
	private @Nullable String preset;

	@Override
	public void run() {
		Advisor advisor = this.rules.advisor();
		Map<String, String> answers = new HashMap<>();
		if (this.preset != null) {
			List<Preset> presets = advisor.ruleBook().presets();
			answers.putAll(presets.stream()
				.filter((one) -> one.id().equalsIgnoreCase(this.preset))
				.findFirst()
				.orElseThrow(() -> Refusal.badInput("There is no such preset. Enter "
						+ presets.stream().map(Preset::id).collect(Collectors.joining(" or ")) + "."))
				.answers());
		}
		ClusterPlan plan = Input.plan(Advised.of(advisor, new ClusterRequest(answers, Map.of(), null)));
		Objects.requireNonNull(this.spec).commandLine().getOut().print(new StartingFile(plan).text());
	}

}
