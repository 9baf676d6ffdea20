package dev.pghaadvisor.report.document;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.report.offers.Offer;
import dev.pghaadvisor.report.view.ReportView;

/**
 * Where the sections of a report can link to.
 *
 * @param online whether the site's other pages are within reach
 * @param posted whether the page has typed hosts, which a button keeps and a link would
 * lose
 * @param carried the parameters that a link to other answers keeps
 * @param details the address of the details, or empty if there are none
 */
public record ReportLinks(boolean online, boolean posted, Map<String, String> carried, String details) {

	public ReportLinks {
		carried = Map.copyOf(carried);
		if (posted && !online) {
			throw new IllegalArgumentException("A file can't link to other answers");
		}
	}

	static ReportLinks inFile(String details) {
		return new ReportLinks(false, false, Map.of(), details);
	}

	/** The link to a new cluster with other answers. */
	public String advice(String query) {
		return link(query, Built.FIELDS);
	}

	/**
	 * The link to a remedy, which keeps a chosen design and a running cluster's layout.
	 */
	public String remedy(String query) {
		return link(query, query.matches("(.*&)?design=.*") ? Built.FIELDS : List.of());
	}

	public String to(Offer offer) {
		return (offer.kind() == Offer.Kind.DESIGN) ? advice(offer.query()) : remedy(offer.query());
	}

	/** The link to a topic's questions. */
	public String questions(String query, String topic) {
		return link(query, List.of()).replaceFirst("/advice", "/advisor") + "&step=" + topic;
	}

	/** Returns whether a remedy's link leads to the cluster that the remedy is about. */
	public boolean offers(ReportView view) {
		return this.online && (view.advised().isEmpty() || this.posted || this.carried.containsKey(Built.DESIGN));
	}

	private String link(String query, List<String> dropped) {
		return "/advice?" + query
				+ new TreeMap<>(this.carried).entrySet()
					.stream()
					.filter((one) -> !dropped.contains(one.getKey()))
					.map((one) -> "&" + one.getKey() + "=" + URLEncoder.encode(one.getValue(), StandardCharsets.UTF_8))
					.collect(Collectors.joining());
	}

}
