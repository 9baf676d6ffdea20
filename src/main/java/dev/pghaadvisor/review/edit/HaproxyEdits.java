package dev.pghaadvisor.review.edit;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.Proxy;
import dev.pghaadvisor.review.paste.Line;

/**
 * Changes one proxy. {@code defaults} stays as it is, because other services can depend
 * on it.
 */
public final class HaproxyEdits {

	private HaproxyEdits() {
	}

	/** Sets a directive such as "timeout tunnel". */
	public static Change directive(Proxy proxy, String keywords, String value) {
		Directive now = proxy.get(keywords);
		return Change.of(proxy.owns(now) ? Edit.value(now.line(), keywords.replace(" ", "\\s+"), value)
				: added(proxy, keywords + " " + value));
	}

	/**
	 * Sets options such as "inter 1s" for all servers, on the line that wins for each.
	 */
	public static Change serverOptions(Proxy proxy, String... options) {
		List<Edit> edits = new ArrayList<>();
		Set<String> absent = new LinkedHashSet<>();
		for (String option : options) {
			String[] pair = option.split(" ");
			for (Proxy.Server server : proxy.servers()) {
				Directive now = server.option(pair[0]);
				// A later default-server overrides a line that a diff can't repeat.
				if (proxy.owns(now) && (now.line().equals(server.line()) || SafeLines.asChanged(now.line().text()))) {
					edits.add(Edit.value(now.line(), pair[0], pair[1]));
				}
				else if (!now.last().equals(pair[1])) {
					absent.add(option);
				}
			}
		}
		Directive shared = proxy.get("default-server");
		if (!absent.isEmpty()) {
			String words = String.join(" ", absent);
			boolean usable = proxy.owns(shared) && shared.line().number() < proxy.servers().get(0).line().number()
					&& SafeLines.asChanged(shared.line().text());
			edits.add(usable ? Edit.append(shared.line(), words) : added(proxy, "default-server " + words));
		}
		return Change.of(edits);
	}

	/** Makes the health check ask Patroni for the leader. */
	public static Change leaderCheck(Proxy proxy) {
		Directive now = proxy.request();
		String check = "option httpchk GET /primary";
		return Change.of(!proxy.owns(now) ? added(proxy, check)
				: proxy.checksHttp() ? Edit.replace(now.line(), "(?<=\\s)/\\S*", "/primary")
						: Edit.replace(now.line(), "option[^#]*[^#\\s]", check));
	}

	private static Edit added(Proxy proxy, String text) {
		Line first = proxy.servers().get(0).line();
		return Edit.insert(Edit.Position.BEFORE, first, first, text);
	}

}
