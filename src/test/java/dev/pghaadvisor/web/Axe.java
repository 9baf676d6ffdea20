package dev.pghaadvisor.web;

import java.util.List;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;

/**
 * Checks a page's accessibility. Unlike {@link AxeBuilder}, it loads axe once for each
 * page, and only sends the violations back.
 */
final class Axe {

	private static final String RUN = """
			async (rules) => {
			  const found = await axe.run({ resultTypes: ['violations'], ...(rules.length ? { runOnly: rules } : {}) });
			  return found.violations.map((rule) =>
			    rule.id + ' ' + rule.nodes.slice(0, 3).map((node) => node.html + ' ' + node.failureSummary));
			}""";

	private Axe() {
	}

	/** Runs the named rules, or else axe's default ones. */
	static List<String> violations(Page page, String... rules) {
		if (page.evaluate("() => typeof axe").equals("undefined")) {
			page.evaluate(AxeBuilder.getAxeScript());
		}
		return ((List<?>) page.evaluate(RUN, List.of(rules))).stream().map(String::valueOf).toList();
	}

}
