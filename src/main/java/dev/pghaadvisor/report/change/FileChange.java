package dev.pghaadvisor.report.change;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import com.github.difflib.DiffUtils;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import org.jspecify.annotations.Nullable;

/**
 * A host file that differs between two sets of answers. A file that exists on several
 * hosts is counted once.
 *
 * @param path the file's path in the bundle, for the first host where it differs
 * @param name the file's path on the host
 * @param presence which side has the file
 * @param lines the number of new or changed lines (0 for a removed file)
 * @param before the file's lines on the first side
 * @param after the file's lines on the second side
 */
public record FileChange(String path, String name, Presence presence, int lines, List<String> before,
		List<String> after) {

	private static final String HOSTS = "hosts/";

	/** Indicates which sides of the comparison have a file. */
	public enum Presence {

		/** Both sides have the file, but its content differs. */
		CHANGED,

		/** Only the first side has the file. */
		FIRST,

		/** Only the second side has the file. */
		SECOND

	}

	/**
	 * Compares the host files. The rest of a bundle only repeats the answers and reasons.
	 */
	static List<FileChange> between(@Nullable ClusterPlan first, @Nullable ClusterPlan second) {
		return between(onHosts(first), onHosts(second));
	}

	private static List<FileChange> between(Map<String, String> one, Map<String, String> other) {
		Map<String, FileChange> changes = new LinkedHashMap<>();
		Map<String, String> all = new TreeMap<>(one);
		all.putAll(other);
		all.keySet().forEach((path) -> {
			String before = one.get(path);
			String after = other.get(path);
			String name = onHost(path);
			if (after == null) {
				changes.computeIfAbsent(name + Presence.FIRST, (key) -> new FileChange(path, name, Presence.FIRST, 0,
						lines(Objects.requireNonNull(before)), List.of()));
			}
			else if (before == null) {
				changes.computeIfAbsent(name + Presence.SECOND, (key) -> new FileChange(path, name, Presence.SECOND,
						lines(after).size(), List.of(), lines(after)));
			}
			else if (!before.equals(after)) {
				changes.computeIfAbsent(name + Presence.CHANGED, (key) -> new FileChange(path, name, Presence.CHANGED,
						changed(before, after), lines(before), lines(after)));
			}
		});
		return List.copyOf(changes.values());
	}

	private static Map<String, String> onHosts(@Nullable ClusterPlan plan) {
		return (plan != null) ? Components.hostTexts(plan) : Map.of();
	}

	/**
	 * Path of a file on its host. The path has no slash if the file stays in the bundle's
	 * folder.
	 */
	public static String onHost(String path) {
		String rest = path.substring(path.indexOf('/', HOSTS.length()) + 1);
		return rest.contains("/") ? "/" + rest : rest;
	}

	/** A deleted line counts as one change. */
	private static int changed(String before, String after) {
		return DiffUtils.diff(lines(before), lines(after))
			.getDeltas()
			.stream()
			.mapToInt((delta) -> Math.max(1, delta.getTarget().size()))
			.sum();
	}

	private static List<String> lines(String file) {
		return file.lines().toList();
	}

}
