package dev.pghaadvisor.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Where the sections of a report can link to.
 *
 * @param online whether the site's other pages are within reach
 * @param offers whether a fix is a link. On a page with typed hosts, it would lose them
 * @param carried the parameters that a link to other answers keeps
 * @param details the address of the details, or empty if there are none
 * @param compare the start of a link that compares these answers with others, or empty
 */
public record ReportLinks(boolean online, boolean offers, Map<String, String> carried, String details, String compare) {

	public ReportLinks {
		carried = Map.copyOf(carried);
		if (offers && !online) {
			throw new IllegalArgumentException("A file can't link to other answers");
		}
	}

	static ReportLinks inFile(String details) {
		return new ReportLinks(false, false, Map.of(), details, "");
	}

	public String advice(String query) {
		return "/advice?" + query
				+ new TreeMap<>(this.carried).entrySet()
					.stream()
					.map((one) -> "&" + one.getKey() + "=" + URLEncoder.encode(one.getValue(), StandardCharsets.UTF_8))
					.collect(Collectors.joining());
	}

}
