package dev.pghaadvisor.web.files;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.text.Message;

/**
 * A bundle's files as a tree. Hosts with the same files share one entry.
 *
 * @param groups the file groups, with the admin's machine listed before the hosts
 */
record FileTree(List<Group> groups) {

	private static final String HOSTS = "hosts/";

	/** A file that makes the design, by the name of its program. */
	record Config(String title, String path, boolean current) {
	}

	/**
	 * Hosts with the same file names. The group for the admin's machine has an empty host
	 * list.
	 */
	record Group(List<String> hosts, List<Entry> files) {

		/** Heading of the group. */
		public Message title() {
			return this.hosts.isEmpty() ? Message.of("files.your-machine") : Message.joined(", ", this.hosts);
		}

		/** The files by folder, with the README first. */
		public SortedMap<String, List<Entry>> folders() {
			return this.files.stream()
				.sorted(Comparator.comparing((file) -> !file.name().equals("README.md")))
				.collect(Collectors.groupingBy(Entry::folder, TreeMap::new, Collectors.toList()));
		}

		/** Returns whether this group contains the displayed file. */
		public boolean current() {
			return this.files.stream().anyMatch(Entry::current);
		}

	}

	/**
	 * A file in the tree.
	 *
	 * @param name the file's path on its host, or in the bundle
	 * @param path the path in the bundle for the displayed host, falling back to the
	 * group's first host
	 * @param current whether this file is currently displayed
	 */
	record Entry(String name, String path, boolean current) {

		String folder() {
			return this.name.substring(0, this.name.lastIndexOf('/') + 1);
		}

		public String fileName() {
			return this.name.substring(folder().length());
		}

	}

	static FileTree of(SortedMap<String, byte[]> files, String current) {
		SortedMap<String, List<String>> byHost = new TreeMap<>();
		files.keySet()
			.forEach((path) -> byHost.computeIfAbsent(host(path), (host) -> new ArrayList<>()).add(name(path)));
		Map<List<String>, List<String>> alike = new LinkedHashMap<>();
		byHost.forEach((host, names) -> alike.computeIfAbsent(names, (same) -> new ArrayList<>()).add(host));
		List<Group> groups = new ArrayList<>();
		alike.forEach((names, hosts) -> {
			String shown = hosts.contains(host(current)) ? host(current) : hosts.get(0);
			groups.add(new Group(hosts.stream().filter((host) -> !host.isEmpty()).toList(),
					names.stream().map((name) -> entry(shown, name, current)).toList()));
		});
		return new FileTree(groups);
	}

	/** The first copy of each file that makes the design, starting with Patroni's. */
	static List<Config> configs(SortedMap<String, byte[]> files, String current) {
		return Stream.of(MainConfig.values())
			.flatMap((config) -> files.keySet()
				.stream()
				.filter((path) -> !host(path).isEmpty() && config.isAt(name(path)))
				.limit(1)
				.map((path) -> new Config(config.title(), path, name(path).equals(name(current)))))
			.toList();
	}

	private static Entry entry(String host, String name, String current) {
		String path = path(host, name);
		return new Entry(name, path, path.equals(current));
	}

	/** The host that a file is for, or empty if the file stays on the admin's machine. */
	static String host(String path) {
		return path.startsWith(HOSTS) ? path.split("/", 3)[1] : "";
	}

	/**
	 * A file's path on its host. The path has no slash if the file stays in the host's
	 * bundle folder.
	 */
	static String name(String path) {
		return host(path).isEmpty() ? path : BundleFile.onHost(path);
	}

	private static String path(String host, String name) {
		return host.isEmpty() ? name : HOSTS + host + (name.startsWith("/") ? "" : "/") + name;
	}

	/** Finds the same file on other hosts. */
	static List<String> elsewhere(SortedMap<String, byte[]> files, String path) {
		return host(path).isEmpty() ? List.of()
				: files.keySet()
					.stream()
					.filter((other) -> !other.equals(path) && !host(other).isEmpty() && name(other).equals(name(path)))
					.toList();
	}

}
