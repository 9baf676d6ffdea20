package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import dev.pghaadvisor.component.Components;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

class ManualTests {

	private static final List<String> PAGES = List.of("README.md", "INSTALL.md", "OPERATIONS.md", "TROUBLESHOOTING.md");

	@ParameterizedTest
	@EnumSource
	void theReadmeIsOnePageWithADurationForEachCommand(Persona persona) {
		String readme = Components.bundle(persona.plan(), Map.of()).file("README.md").text();
		assertThat(readme.lines()).hasSizeLessThanOrEqualTo(66);
		assertThat(find("(.*)\n\n    \\S", readme)).hasSizeGreaterThan(persona.plan().shape().single() ? 3 : 4)
			.allSatisfy((command) -> assertThat(command.group(1)).containsPattern("(second|minute)s?\\)"));
	}

	@ParameterizedTest
	@EnumSource
	void everyLinkPointsToAHeading(Persona persona) {
		Bundle bundle = Components.bundle(persona.plan(), Map.of());
		HtmlRenderer html = HtmlRenderer.builder().extensions(List.of(HeadingAnchorExtension.create())).build();
		for (String page : PAGES) {
			assertThat(find("]\\(([A-Z]+[.]md)?#([^)]+)\\)", bundle.file(page).text())).isNotEmpty()
				.allSatisfy((link) -> {
					String target = bundle.file((link.group(1) != null) ? link.group(1) : page).text();
					assertThat(html.render(Parser.builder().build().parse(target)))
						.contains("id=\"" + link.group(2) + "\"");
				});
		}
	}

	@ParameterizedTest
	@EnumSource
	void scriptsReferToSectionsThatExist(Persona persona) {
		Bundle bundle = Components.bundle(persona.plan(), Map.of());
		assertThat(bundle.files()
			.values()
			.stream()
			.flatMap((file) -> find("['\"]([\\w ]+)\\\\?['\"] in ([A-Z]+[.]md)", file.text()).stream())).isNotEmpty()
			.allSatisfy((section) -> assertThat(bundle.file(section.group(2)).text())
				.containsAnyOf("# " + section.group(1), "**" + section.group(1)));
	}

	private static List<MatchResult> find(String pattern, String text) {
		return Pattern.compile(pattern).matcher(text).results().toList();
	}

}
