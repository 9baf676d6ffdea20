package dev.pghaadvisor.bundle;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

import static org.assertj.core.api.Assertions.assertThat;

class ManualTests {

	private static final String PLAYBOOK_ROW = "(?m)^\\| (`[^|]+[.]yml`) \\|.*\n";

	/** These have playbooks or sections that no persona has. */
	private static final List<Sample> VARIANTS = List.of(Sample.DEFAULT, Sample.IMPORT,
			Persona.WIKI.sample().with(Map.of("existing-data", "same"), Map.of("keptHost", "pg1")),
			variant(Persona.MONITORING, Map.of("sites", "two", "rpo", "seconds")),
			variant(Persona.WIKI, Map.of("sites", "distant", "existing-data", "other")),
			variant(Persona.MONITORING, Map.of("encryption", "plain", "watchdog", "softdog", "etcd", "existing")),
			variant(Persona.CLUB, Map.of("sites", "distant", "hosts", "two")));

	@ParameterizedTest
	@EnumSource
	void theReadmeIsOnePagePlusThePlaybooksWithADurationForEachCommand(Persona persona) {
		String readme = persona.bundle().file("README.md").text();
		assertThat(readme.replaceAll("(?s)## Playbooks.*(?=## Next)", "").lines()).hasSizeLessThanOrEqualTo(76);
		assertThat(find("(.*)\n\n    \\S", readme)).hasSizeGreaterThan(persona.plan().shape().single() ? 3 : 4)
			.allSatisfy((command) -> assertThat(command.group(1)).containsPattern("(second|minute)s?\\)"));
	}

	@ParameterizedTest
	@MethodSource("bundles")
	void theReadmeExplainsEveryInstalledFile(Bundle bundle) {
		String readme = bundle.file("README.md").text();
		String table = readme.substring(readme.indexOf("## What else is installed"));
		String[] explained = Stream
			.concat(find("]\\(hosts/[^/]+(/.+?)\\)", readme).stream(),
					find("`([^`\n]+)`(?=[^|\n]*\\| )", table).stream())
			.map((name) -> name.group(1))
			.toArray(String[]::new);
		assertThat(bundle.files().keySet()).filteredOn((path) -> path.matches("hosts/[^/]+/.+/.+"))
			.isNotEmpty()
			.allSatisfy((path) -> assertThat(path).containsAnyOf(explained));
	}

	@ParameterizedTest
	@MethodSource({ "bundles", "scriptZips" })
	void aGuideSaysWhatTurningOffEachOfOurUnitsCosts(Bundle bundle) {
		Set<String> enabled = bundle.files()
			.values()
			.stream()
			.filter((file) -> file.path().matches("hosts/[^/]+/etc/systemd/system/pg-ha-[^/]+"))
			.filter((file) -> file.text().contains("[Install]"))
			.map((file) -> file.path().replaceAll(".*/", ""))
			.collect(Collectors.toSet());

		String guide = bundle.files().containsKey("install.sh") ? "OPERATIONS.md" : "README.md";
		assertThat(find("(?m)^\\| `(pg-ha-[^`]+)` \\| .+ \\| .+ \\|$", bundle.file(guide).text()))
			.map((row) -> row.group(1))
			.isNotEmpty()
			.containsExactlyInAnyOrderElementsOf(enabled);
	}

	static Stream<Named<Bundle>> scriptZips() {
		return Stream
			.of(Sample.DEFAULT_SCRIPT,
					variant(Persona.WIKI, Map.of("platform", "rhel-9", "pooler", "transaction", "backups", "host")))
			.map(ManualTests::named);
	}

	@ParameterizedTest
	@MethodSource("bundles")
	void theReadmeListsEveryPlaybookOnce(Bundle bundle) {
		for (String folder : List.of("", "second/")) {
			if (!bundle.files().containsKey(folder + "README.md")) {
				continue;
			}
			List<String> listed = find(PLAYBOOK_ROW, bundle.file(folder + "README.md").text()).stream()
				.flatMap((row) -> find("`(.+?)`", row.group(1)).stream())
				.map((name) -> folder + name.group(1))
				.collect(Collectors.toCollection(ArrayList::new));

			assertThat(listed).containsExactlyInAnyOrderElementsOf(bundle.files()
				.values()
				.stream()
				.filter((file) -> file.path().matches(folder + "[^/]+[.]yml"))
				.filter((file) -> new Yaml().load(file.text()) instanceof List)
				.map(BundleFile::path)
				.toList());
		}
	}

	@ParameterizedTest
	@MethodSource({ "bundles", "scriptZips" })
	void everyLinkPointsToAFileAndAHeading(Bundle bundle) {
		Map<String, List<String>> anchors = new HashMap<>();
		pages(bundle).forEach((page) -> anchors.put(page.path(), anchors(page)));
		assertThat(pages(bundle)).isNotEmpty()
			.allSatisfy((page) -> assertThat(find("]\\((?!https?:)([^)#]*)(?:#([^)]+))?\\)", page.text()))
				.allSatisfy((link) -> {
					String target = link.group(1).isEmpty() ? page.path()
							: URI.create(page.path()).resolve(link.group(1)).toString();
					assertThat(bundle.files().keySet()).as(page.path()).contains(target);
					if (link.group(2) != null) {
						assertThat(anchors.get(target)).as(page.path()).contains(link.group(2));
					}
				}));
	}

	@ParameterizedTest
	@MethodSource("bundles")
	void operationsStartWithTheCommonTasksAndRepeatNoHeading(Bundle bundle) {
		assertThat(find("(?m)^##+ (.+)", bundle.file("OPERATIONS.md").text())).extracting((heading) -> heading.group(1))
			.startsWith("Common tasks", "Check the cluster")
			.doesNotHaveDuplicates();
	}

	@ParameterizedTest
	@MethodSource("bundles")
	void scriptsReferToSectionsThatExist(Bundle bundle) {
		assertThat(bundle.files()
			.values()
			.stream()
			// A standby site imports this module even if there are no backups.
			.filter((file) -> !file.path().endsWith("/repository.py") || bundle.files().containsKey("restore.yml"))
			.flatMap((file) -> find("['\"]([\\w ]+)\\\\?['\"] in ([A-Z]+[.]md)", file.text()).stream())).isNotEmpty()
			.allSatisfy((section) -> assertThat(bundle.file(section.group(2)).text())
				.containsPattern("(# (\\d+[.] )?|[*][*])" + section.group(1)));
	}

	static Stream<Named<Bundle>> bundles() {
		return Stream.concat(Persona.samples().stream(), VARIANTS.stream()).map(ManualTests::named);
	}

	private static Sample variant(Persona persona, Map<String, String> changes) {
		return persona.sample().with(changes, Map.of());
	}

	private static Named<Bundle> named(Sample sample) {
		return Named.of(sample.name(), sample.bundle());
	}

	private static List<BundleFile> pages(Bundle bundle) {
		return bundle.files().values().stream().filter((file) -> file.path().endsWith(".md")).toList();
	}

	private static List<String> anchors(BundleFile page) {
		HtmlRenderer html = HtmlRenderer.builder().extensions(List.of(HeadingAnchorExtension.create())).build();
		return find("<h\\d id=\"([^\"]+)\"", html.render(Parser.builder().build().parse(page.text()))).stream()
			.map((heading) -> heading.group(1))
			.toList();
	}

	private static List<MatchResult> find(String pattern, String text) {
		return Pattern.compile(pattern).matcher(text).results().toList();
	}

}
