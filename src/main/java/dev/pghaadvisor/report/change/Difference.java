package dev.pghaadvisor.report.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A difference between two reports. A missing value is shown as "-".
 *
 * @param what a setting, a rule or a file
 * @param then the earlier value
 * @param now the later value
 */
public record Difference(String what, String then, String now) {

	/** Placeholder for a missing value. */
	static final String ABSENT = "-";

	/** Compares two maps in the order of {@code then}, with new keys last. */
	static List<Difference> between(Map<String, String> then, Map<String, String> now) {
		List<Difference> differences = new ArrayList<>();
		then.forEach((name, value) -> {
			if (!value.equals(now.get(name))) {
				differences.add(new Difference(name, value, now.getOrDefault(name, ABSENT)));
			}
		});
		now.forEach((name, value) -> {
			if (!then.containsKey(name)) {
				differences.add(new Difference(name, ABSENT, value));
			}
		});
		return differences;
	}

}
