package dev.pghaadvisor.web.files;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.PlacedFile;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.Role;

import org.springframework.http.ContentDisposition;
import org.springframework.http.ResponseEntity;

/**
 * The file that step three shows beside the form.
 *
 * @param names every host's name
 * @param hosts each host's files, or those of an earlier host with the same roles
 * @param host the index of the host whose copy is shown
 */
public record FilePreview(List<String> names, List<HostFiles> hosts, int host, PlacedFile file) {

	private static final Pattern COMMENT = Pattern.compile("(?m)^\\h*#.*");

	/** A button that shows another file, or another host's copy. */
	record Choice(String label, String value, boolean current) {
	}

	/**
	 * Selects a file. Hosts come and go while the user types, so an unknown file falls
	 * back to Patroni's config, and an unknown host to the first one that has the file.
	 * @param path the file's path on its host
	 * @param host the host's index
	 */
	public static FilePreview of(ClusterPlan plan, String path, String host) {
		Map<String, HostFiles> byName = byName(plan, host);
		List<String> names = List.copyOf(byName.keySet());
		List<HostFiles> hosts = List.copyOf(byName.values());
		List<FilePreview> copies = copies(names, hosts, path::equals);
		if (copies.isEmpty()) {
			copies = copies(names, hosts, MainConfig.PATRONI::isAt);
		}
		return copies.stream()
			.filter((copy) -> String.valueOf(copy.host).equals(host))
			.findFirst()
			.orElse(copies.get(0));
	}

	/** Only the shown host needs its own texts, and the sites can share a backup host. */
	private static Map<String, HostFiles> byName(ClusterPlan plan, String shown) {
		Map<String, HostFiles> hosts = new LinkedHashMap<>();
		for (ClusterPlan site : Stream.concat(Stream.of(plan), OtherSite.of(plan).map(OtherSite::plan).stream())
			.toList()) {
			Map<Set<Role>, HostFiles> byRoles = new HashMap<>();
			for (Host host : site.allHosts()) {
				boolean own = String.valueOf(hosts.size()).equals(shown);
				hosts.computeIfAbsent(host.name().value(), (name) -> byRoles.compute(Set.copyOf(host.roles()),
						(roles, earlier) -> (own || earlier == null) ? Components.filesOf(site, host) : earlier));
			}
		}
		return hosts;
	}

	private static List<FilePreview> copies(List<String> names, List<HostFiles> hosts, Predicate<String> path) {
		List<FilePreview> copies = new ArrayList<>();
		for (int host = 0; host < hosts.size(); host++) {
			for (PlacedFile file : hosts.get(host).files()) {
				if (!file.secret() && path.test(file.path())) {
					copies.add(new FilePreview(names, hosts, host, file));
				}
			}
		}
		return copies;
	}

	private String text() {
		return Objects.requireNonNull(this.file.content());
	}

	public ResponseEntity<byte[]> download() {
		return Downloads.text(text().getBytes(StandardCharsets.UTF_8), this.file.path(),
				ContentDisposition.attachment());
	}

	public boolean isFromAnsibleZip() {
		return this.hosts.get(this.host).view().platform().installed();
	}

	public String html(Marks marks) {
		String text = marks.withGaps(text());
		return SourceHtml.of(Lines.of(this.file.path(), text, text).stream().map((row) -> row.with(marks)).toList(),
				false);
	}

	/** A tab for each main config that any host has. */
	public List<Choice> tabs() {
		return Stream.of(MainConfig.values())
			.flatMap((config) -> copies(this.names, this.hosts, config::isAt).stream()
				.limit(1)
				.map((first) -> new Choice(config.title(), first.file.path(), config.isAt(this.file.path()))))
			.toList();
	}

	/** The hosts that have this file. */
	public List<Choice> owners() {
		return copies(this.names, this.hosts, this.file.path()::equals).stream()
			.map((copy) -> new Choice(this.names.get(copy.host), String.valueOf(copy.host), copy.host == this.host))
			.toList();
	}

	/** The zip's other files that this one needs on its host. */
	public List<Choice> neededFiles() {
		return needed().filter((other) -> !other.secret())
			.map((other) -> new Choice(shortName(other), other.path(), false))
			.toList();
	}

	/** The certificates and passwords that it needs, which prepare.sh creates. */
	public List<String> neededSecrets() {
		return needed().filter(PlacedFile::secret).map(FilePreview::shortName).toList();
	}

	private Stream<PlacedFile> needed() {
		List<PlacedFile> others = new ArrayList<>(this.hosts.get(this.host).files());
		others.remove(this.file);
		List<PlacedFile> companions = others.stream()
			.filter((other) -> MainConfig.needs(this.file.path(), other.path()))
			.toList();
		// A unit can call a script that the config relies on, but doesn't name.
		String settings = Stream.concat(Stream.of(this.file), companions.stream())
			.map((one) -> COMMENT.matcher(Objects.toString(one.content(), "")).replaceAll(""))
			.collect(Collectors.joining());
		return others.stream().filter((other) -> companions.contains(other) || settings.contains(other.path()));
	}

	/** Every unit's drop-in has the same name, so it keeps its folder. */
	private static String shortName(PlacedFile file) {
		return file.path().replaceFirst("^/etc/systemd/system/|.*/", "");
	}

}
