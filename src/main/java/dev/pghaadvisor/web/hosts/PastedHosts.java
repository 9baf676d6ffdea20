package dev.pghaadvisor.web.hosts;

import java.text.Normalizer;
import java.util.List;
import java.util.Set;

import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * The hosts in a pasted text.
 *
 * @param hosts the cluster's hosts, database hosts first
 * @param skipped each line, host and variable that isn't used
 * @param doubt why the hosts might not be one cluster, or empty
 * @param vip the address that the text calls the virtual IP, or empty
 * @param stated whether the text gives a role to any host but a backup host
 */
public record PastedHosts(List<PastedHost> hosts, List<Message> skipped, Message doubt, String vip, boolean stated) {

	/** The form field that contains the pasted text. */
	public static final String FIELD = "hostList";

	static final int MOST = 50;

	private static final int LONGEST = 20_000;

	/** Refuses a text that is too long, or has no hosts or too many. */
	public static PastedHosts read(String text) {
		if (text.length() > LONGEST) {
			throw new InvalidInputException(Message.of("hosts.text-too-long", LONGEST));
		}
		String plain = PasteFormatting.withoutBrackets(Normalizer.normalize(text, Normalizer.Form.NFKC))
			.replaceAll("[\\ufeff\\u200b]|\\e\\[[0-9;]*m|(?m)^```.*", "")
			.replaceAll("[\\u201c\\u201d\\u201e]", "\"")
			.replaceAll("\\R", "\n");
		List<String> lines = plain.lines().toList();
		Listing listing = new Listing();
		if (new TreeReader(listing).read(plain) || new LineReader(listing, lines).readSshConfig()) {
			lines.forEach(listing::noteComment);
		}
		else {
			List<String> bare = PasteFormatting.withoutStyles(lines, listing);
			if (!TableReader.read(bare, listing)) {
				new LineReader(listing, bare).read();
			}
		}
		PastedHosts pasted = new Selection(listing).hosts();
		if (pasted.hosts.size() > MOST) {
			throw new InvalidInputException(Message.of("hosts.too-many", MOST));
		}
		if (pasted.hosts.stream()
			.allMatch((host) -> host.question().isEmpty() && "".equals(host.fields().get("address")))
				&& listing.hosts().stream().allMatch((host) -> host.groups().isEmpty())) {
			throw new InvalidInputException(
					Message.of(Addresses.ANYWHERE.test(plain) ? "hosts.no-host-lines" : "hosts.no-addresses"));
		}
		// A backup host among other systems' hosts is probably theirs.
		if (pasted.hosts.size() < listing.hosts().size() && pasted.hosts.stream().allMatch(PastedHost::isBackupHost)) {
			throw new InvalidInputException(Message.of("hosts.all-unrelated"));
		}
		return pasted;
	}

	/** Returns whether the text only has names and addresses, which need no check. */
	public boolean isPlain() {
		return this.skipped.isEmpty() && this.vip.isEmpty() && !isAmbiguous() && this.hosts.stream()
			.allMatch(
					(host) -> host.roles().isEmpty() && Set.of("name", "address").containsAll(host.fields().keySet()));
	}

	public boolean isAmbiguous() {
		return !this.doubt.isEmpty()
				|| this.hosts.stream().anyMatch((host) -> host.isUnclear() || !host.question().isEmpty());
	}

}
