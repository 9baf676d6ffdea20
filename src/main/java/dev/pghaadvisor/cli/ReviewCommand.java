package dev.pghaadvisor.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.review.Review;
import dev.pghaadvisor.review.ReviewDocument;
import dev.pghaadvisor.review.check.ConfigCheck;
import dev.pghaadvisor.review.check.ConfigChecks;
import dev.pghaadvisor.review.check.Severity;
import dev.pghaadvisor.review.config.Versions;
import dev.pghaadvisor.review.paste.Collected;
import dev.pghaadvisor.rules.RuleFileException;
import dev.pghaadvisor.yaml.Nearest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Reviews the files of an existing cluster. */
@Command(name = "review", description = "Reviews the config files of an existing cluster. Nothing leaves this machine.")
final class ReviewCommand implements Callable<Integer> {

	@Spec
	private @Nullable CommandSpec spec;

	@Parameters(paramLabel = "FILE_OR_FOLDER", arity = "0..*",
			description = "Config files, folders with them, or - for standard input.")
	private List<Path> paths = List.of();

	@Option(names = "--format", paramLabel = "text|json",
			description = "Markdown text by default. JSON is the same as the API's.")
	private AdviseCommand.Format format = AdviseCommand.Format.TEXT;

	@Option(names = "--fail-on", paramLabel = "SEVERITY",
			description = "The least severity that gives exit code 1: data-loss, outage, security, slow-failover, hygiene (the default) or never.")
	private String failOn = Severity.HYGIENE.id();

	@Option(names = "--ignore", paramLabel = "CHECK", split = ",", description = "Checks to leave out.")
	private List<String> ignored = new ArrayList<>();

	@Option(names = "--versions", paramLabel = "PROGRAM=VERSION", split = ",",
			description = "Such as patroni=4.0.7,etcd=3.5.16.")
	private Map<String, String> versions = new HashMap<>();

	@Option(names = "--patch", description = "Prints the fixes as a diff instead of the review. No file is changed.")
	private boolean patch;

	@Option(names = "--host", paramLabel = "NAME", description = "Limits --patch to one of the collected hosts.")
	private String host = "";

	@Option(names = "--collector", description = "Prints the script that collects a host's files.")
	private boolean collector;

	@Override
	public Integer call() throws RuleFileException {
		CommandLine command = Objects.requireNonNull(this.spec).commandLine();
		if (this.collector) {
			command.getOut().append(Collected.script()).flush();
			return 0;
		}
		if (this.paths.isEmpty()) {
			throw new CommandLine.ParameterException(command, "Missing required parameter: 'FILE_OR_FOLDER'");
		}
		if (this.patch ? this.format == AdviseCommand.Format.JSON : !this.host.isEmpty()) {
			throw Refusal
				.badInput(this.patch ? "--patch: Leave out either this option or --format. The JSON includes the patch."
						: "--host: Add --patch.");
		}
		int least = leastSeverity();
		List<String> ids = ConfigChecks.ALL.stream().map(ConfigCheck::id).toList();
		this.ignored.stream().filter((id) -> !ids.contains(id)).findFirst().ifPresent((id) -> {
			throw Refusal.badInput("--ignore: There is no check " + id + ". Did you mean " + Nearest.of(id, ids) + "?");
		});
		// patch refuses paths that leave its folder.
		boolean fromRoot = this.patch
				&& this.paths.stream().anyMatch((path) -> path.isAbsolute() || path.toString().contains(".."));
		Versions stated = new Versions(this.versions);
		ReviewFiles files = ReviewFiles.read(this.paths.stream()
			.map((path) -> (fromRoot && !path.toString().equals("-")) ? path.toAbsolutePath().normalize() : path)
			.toList());
		Review review = Review.of(Advisor.withRules(null, Measurements.of(Map.of())), files.uploads(), stated,
				Set.copyOf(this.ignored));
		if (this.patch) {
			new ReviewPatch(review, files, this.host).print(command, fromRoot);
		}
		else {
			review = review.alsoSkipping(files.skipped());
			command.getOut()
				.println((this.format == AdviseCommand.Format.JSON) ? Commands.json(ReviewDocument.of(review))
						: review.markdown().strip());
		}
		return review.findings().stream().anyMatch((one) -> one.severity().ordinal() <= least) ? 1 : 0;
	}

	private int leastSeverity() {
		String id = this.failOn.toLowerCase(Locale.ROOT).replaceAll("[ _]", "-");
		return id.equals("never") ? -1
				: Named.find(Severity.class, id)
					.orElseThrow(() -> Refusal
						.badInput("--fail-on: Enter data-loss, outage, security, slow-failover, hygiene or never."))
					.ordinal();
	}

}
