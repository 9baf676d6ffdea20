package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;

/**
 * A bundle as its difference from files that are stored in full: <pre>
 * copy debian-13-full-8/hosts/etcd1 debian-13-full-2w/hosts/witness1
 * diff debian-13-full-8/hosts/etcd1/install.sh debian-13-full-2w/hosts/witness1/install.sh
 * &#64;&#64;
 * -node=etcd1
 * +node=witness1
 * delete debian-13-full-2w/hosts/witness1/etc/motd
 * </pre> {@code copy} takes all files of one host, or those beside the README. A change
 * has no line number and only as much context as it takes to find it, so it stays the
 * same when the lines around it change.
 */
final class BundleDiff {

	private static final Pattern FOLDER = Pattern.compile("[^/]+(/second(?=/))?(/hosts/[^/]+)?");

	private BundleDiff() {
	}

	/**
	 * Returns the diff between a bundle and the stored files, which can include files
	 * from the same bundle.
	 */
	static String write(Map<String, String> bundle, Map<String, String> stored) {
		Map<String, String> known = new LinkedHashMap<>(stored);
		List<String> lines = new ArrayList<>();
		for (String folder : folders(bundle)) {
			Map<String, String> files = in(folder, bundle);
			if (!files.equals(in(folder, known))) {
				lines.addAll(write(folder, files, known));
				files.forEach((name, text) -> known.put(folder + name, text));
			}
		}
		return text(lines) + "\n";
	}

	private static List<String> write(String folder, Map<String, String> files, Map<String, String> known) {
		String nearest = Collections.min(folders(known),
				Comparator.comparing((other) -> different(in(other, known), files).size()));
		List<String> lines = new ArrayList<>(List.of("copy " + nearest + " " + folder));
		for (String name : different(in(nearest, known), files)) {
			String text = files.get(name);
			if (text == null) {
				lines.add("delete " + folder + name);
			}
			else {
				String source = known.containsKey(nearest + name) ? nearest + name : find(name, known);
				lines.add("diff " + source + " " + folder + name);
				lines.addAll(changes(lines(known.getOrDefault(source, "")), lines(text)));
			}
		}
		return lines;
	}

	/** Finds a file with the given name on any host. */
	private static String find(String name, Map<String, String> known) {
		return known.keySet()
			.stream()
			.filter((path) -> path.equals(folder(path) + name))
			.findFirst()
			.orElse("/dev/null");
	}

	private static List<String> changes(List<String> source, List<String> target) {
		List<String> lines = new ArrayList<>();
		List<AbstractDelta<String>> changes = DiffUtils.diff(source, target).getDeltas();
		int done = 0;
		for (int i = 0; i < changes.size(); i++) {
			Chunk<String> old = changes.get(i).getSource();
			int start = old.getPosition();
			int end = start + old.size();
			int next = (i + 1 < changes.size()) ? changes.get(i + 1).getSource().getPosition() : source.size();
			int before = 0;
			int after = 0;
			List<String> rest = source.subList(done, source.size());
			// Try one line of context before the change, then one after, then two before,
			// and so on.
			for (int n = 2; Collections.indexOfSubList(rest, source.subList(start - before, end + after)) != start
					- before - done; n++) {
				before = (n % 2 == 0) ? Math.min(n / 2, start - done) : 0;
				after = (n % 2 == 1) ? Math.min(n / 2, next - end) : 0;
			}
			lines.add("@@");
			source.subList(start - before, start).forEach((line) -> lines.add(" " + line));
			old.getLines().forEach((line) -> lines.add("-" + line));
			changes.get(i).getTarget().getLines().forEach((line) -> lines.add("+" + line));
			source.subList(end, end + after).forEach((line) -> lines.add(" " + line));
			done = end + after;
		}
		return lines;
	}

	/** Reads the stored files and applies the diff to them. */
	static Map<String, String> read(String diff, Map<String, String> stored) {
		Map<String, String> files = new TreeMap<>(stored);
		for (String step : diff.split("\n(?=copy |diff |delete |\\z)")) {
			List<String> changes = List.of(step.split("\n@@\n"));
			String[] words = changes.get(0).split(" ");
			switch (words[0]) {
				case "copy" -> in(words[1], files).forEach((name, text) -> files.put(words[2] + name, text));
				case "diff" -> files.put(words[2], change(words[1], files, changes.subList(1, changes.size())));
				case "delete" -> files.remove(words[1]);
				default -> throw new IllegalArgumentException("Neither copy, diff nor delete: " + step);
			}
		}
		return files;
	}

	private static String change(String source, Map<String, String> files, List<String> changes) {
		List<String> result = new ArrayList<>();
		List<String> rest = lines(files.getOrDefault(source, ""));
		for (String change : changes) {
			List<String> old = side(change, '+');
			int start = Collections.indexOfSubList(rest, old);
			if (start < 0) {
				throw new IllegalArgumentException(source + " has no such lines:\n" + text(old));
			}
			result.addAll(rest.subList(0, start));
			result.addAll(side(change, '-'));
			rest = rest.subList(start + old.size(), rest.size());
		}
		result.addAll(rest);
		return text(result);
	}

	private static List<String> side(String change, char other) {
		return lines(change).stream()
			.filter((line) -> line.charAt(0) != other)
			.map((line) -> line.substring(1))
			.toList();
	}

	/** Returns the names of files that differ or exist on only one side. */
	static Set<String> different(Map<String, String> some, Map<String, String> others) {
		Set<String> names = new TreeSet<>(some.keySet());
		names.addAll(others.keySet());
		names.removeIf((name) -> Objects.equals(some.get(name), others.get(name)));
		return names;
	}

	private static Set<String> folders(Map<String, String> files) {
		return files.keySet().stream().map(BundleDiff::folder).collect(Collectors.toCollection(LinkedHashSet::new));
	}

	private static String folder(String path) {
		Matcher folder = FOLDER.matcher(path);
		return folder.lookingAt() ? folder.group() : path;
	}

	private static Map<String, String> in(String folder, Map<String, String> files) {
		Map<String, String> found = new TreeMap<>();
		files.forEach((path, text) -> {
			if (folder(path).equals(folder)) {
				found.put(path.substring(folder.length()), text);
			}
		});
		return found;
	}

	/**
	 * Splits the text into lines, keeping carriage returns. A trailing newline produces
	 * an empty last line.
	 */
	static List<String> lines(String text) {
		return Arrays.asList(text.split("\n", -1));
	}

	private static String text(List<String> lines) {
		return String.join("\n", lines);
	}

}
