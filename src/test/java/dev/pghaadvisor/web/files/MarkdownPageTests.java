package dev.pghaadvisor.web.files;

import java.util.Set;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MarkdownPageTests {

	@Test
	void rendersHeadingsTablesAndCommands() {
		assertThat(html("# Start over\n\n| a |\n|---|\n| b |\n\n    sh prepare.sh\n"))
			.contains("<h2 id=\"start-over\">", "<td>b</td>", "sh prepare.sh\n</code></pre><span data-copy");
	}

	@Test
	void escapesRawHtml() {
		assertThat(html("<script>x</script>\n\nA <pre> [link](javascript:x)")).contains("&lt;script&gt;", "&lt;pre&gt;")
			.doesNotContain("<script", "<pre", "javascript:");
	}

	@Test
	void linksToOtherFilesKeepTheAnswers() {
		assertThat(html("[a](INSTALL.md#check) [b](#top)")).contains("href=\"/files/INSTALL.md?rpo=zero#check\"",
				"href=\"#top\"");
	}

	private static String html(String markdown) {
		return MarkdownPage.html(markdown, Set.of("INSTALL.md"), new FileLinks("/files/", "/raw/", "?rpo=zero"));
	}

}
