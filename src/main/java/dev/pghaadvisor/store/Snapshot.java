package dev.pghaadvisor.store;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.report.view.CoverPage;
import tools.jackson.databind.JsonNode;

/**
 * A report's JSON as its release stored it. This class reads the few fields that today's
 * actions need, which every release has written under the same names.
 */
public record Snapshot(JsonNode json) {

	/** The subnet reserved for documentation (RFC 5737). */
	private static final String EXAMPLE_NETWORK = "192.0.2.";

	public String headline() {
		return text("/headline");
	}

	public String summary() {
		return text("/summary");
	}

	/** The id of the design, or empty if the advice was blocked. */
	public String design() {
		return text("/design");
	}

	/** Returns whether the author's hosts or choice overrode the advice. */
	public boolean overridesAdvice() {
		return !text("/advised").isEmpty();
	}

	/** The cluster's name, or empty if it has the example's. */
	public String name() {
		return text("/cluster").equals(Inventory.EXAMPLE_NAME.value()) ? "" : text("/cluster");
	}

	public CoverPage cover() {
		return new CoverPage(text("/sheet/madeFor"), text("/sheet/madeBy"), text("/sheet/purpose"),
				text("/sheet/revises"));
	}

	/** Returns whether the report describes a change to a running cluster. */
	public boolean isChange() {
		return this.json.hasNonNull("clusterChange");
	}

	public int machines() {
		return this.json.path("machines").size();
	}

	public boolean hasExampleAddresses() {
		return machines() > 0 && list("machines")
			.allMatch((machine) -> machine.path("address").asString().startsWith(EXAMPLE_NETWORK));
	}

	/** The value of each setting, by its name. */
	public Map<String, String> settings() {
		Map<String, String> settings = new HashMap<>();
		list("settings").forEach((one) -> settings.put(one.path("name").asString(), one.path("value").asString()));
		return settings;
	}

	/** The ids of the questions that the author answered. */
	public List<String> answered() {
		return list("answers").filter((answer) -> answer.path("source").asString().equals("given"))
			.map((answer) -> answer.path("id").asString())
			.toList();
	}

	/** The inventory fields that links keep, such as the database's size. */
	public Map<String, String> carried() {
		Map<String, String> carried = new HashMap<>();
		this.json.at("/facts/carried").forEachEntry((name, value) -> carried.put(name, value.asString()));
		return carried;
	}

	private Stream<JsonNode> list(String field) {
		return this.json.path(field).valueStream();
	}

	private String text(String pointer) {
		JsonNode value = this.json.at(pointer);
		return value.isString() ? value.asString() : "";
	}

}
