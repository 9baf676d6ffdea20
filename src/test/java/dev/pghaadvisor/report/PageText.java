package dev.pghaadvisor.report;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.web.util.HtmlUtils;

/** The text of the recommendation's page, with a line for each paragraph or cell. */
record PageText(String query, String html) {

	private static final String HOST = "\\b(?:pg|lb|etcd|witness|backup|site)\\d+(?:-b)?";

	/** All that a reader can unfold. */
	List<String> lines() {
		return lines(this.html);
	}

	/** What a reader sees before they unfold anything. */
	private List<String> visible() {
		return lines(this.html.replaceAll("(?s)<details(?![^>]* open)[^>]*>(.*?</summary>).*?</details>", "$1"));
	}

	int words() {
		return String.join(" ", visible()).split(" ").length;
	}

	Set<String> visibleSentences() {
		return kinds(visible()).filter((one) -> one.matches(".*[.?!]”?")).collect(Collectors.toSet());
	}

	/** The sentences, cells and labels. */
	Set<String> parts() {
		return kinds(lines()).collect(Collectors.toSet());
	}

	/**
	 * Sentences are the same if they only differ in figures, hosts, or the causes and
	 * requirements that they name.
	 */
	private static Stream<String> kinds(List<String> lines) {
		return lines.stream()
			.flatMap((line) -> Stream.of(line.split("(?<=[.?!;]) |(?<=^In return:|[.] In return:) ")))
			.map((one) -> one.replaceAll(HOST + "(?:(?:,| and| or) " + HOST + ")*", "HOSTS")
				.replaceAll("about \\d+½? (?:minutes|hours|days)|\\d+ (?:h|min) \\d+ (?:min|s)\\b", "TIME")
				.replaceAll("causes are “.*”", "CAUSES")
				.replaceAll("\\d+(?:\\.\\d+)?(?: (?:s|min|h)\\b)?", "N")
				.replaceAll("requirements? “.*”( isn't| aren't)?", "REQUIREMENTS")
				.replaceAll("^(Missed|Not covered): [\\w ]+\\.$", "$1: REQUIREMENT."));
	}

	private static List<String> lines(String page) {
		String report = page.substring(page.indexOf("<div class=\"report\""), page.indexOf("</main>"))
			.replaceAll(
					"(?s)<form class=\"actions next\".*?</form>|<figure.*?</figure>|<(div|b) class=\"on-paper\">.*?</\\1>",
					"")
			.replaceAll("\\s+", " ")
			.replaceAll(
					"</(?:p|li|h\\d|summary|dd|dt|div|td|th|button)>|(<span class=\"(?:stance|answered)\">[^<]*)|<small class=\"given\">",
					"$1\n")
			.replaceAll(",(?= (?:<strong>)?[^\n]*</small> ?\n)", "\n")
			.replaceAll("<[^>]+>", "");
		return HtmlUtils.htmlUnescape(report)
			.lines()
			.map((line) -> line.replace("\u2060", "").replaceAll("\\h+", " ").strip())
			.filter((line) -> !line.isEmpty())
			.toList();
	}

}
