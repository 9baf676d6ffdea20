package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.IniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;

/** The links from pgBackRest's stanza to the members. It must find the leader itself. */
record BackupLinks(Setup setup, Members members) {

	private static final String CHECK = "backup-config-mismatch";

	List<Link> links() {
		List<Link> links = new ArrayList<>();
		String stanza = this.setup.stanza(this.members.all().get(0).file());
		for (IniFile file : this.setup.companions().of(Passage.Kind.PGBACKREST)) {
			List<Entry> stanzas = file.root()
				.map()
				.values()
				.stream()
				.filter((one) -> one.at("pg1-path").isSet())
				.toList();
			Entry section = (stanza.isEmpty() && stanzas.size() == 1) ? stanzas.get(0)
					: file.root().map().getOrDefault(stanza, Entry.ABSENT);
			// With a repository host, the backup runs there and reads that host's file.
			if (section.isSet() && !file.fragment() && file.all("repo\\d*-host").isEmpty()) {
				follow(file, section, links);
			}
		}
		return links;
	}

	private void follow(IniFile file, Entry stanza, List<Link> links) {
		List<String> names = IntStream.rangeClosed(1, Members.MOST)
			.mapToObj((number) -> "pg" + number)
			.filter((name) -> stanza.at(name + "-path").or(stanza.at(name + "-host")).isSet())
			.toList();
		List<Address> hosts = names.stream().map((name) -> Address.of(stanza.at(name + "-host").text())).toList();
		names.forEach((name) -> links.add(reach(stanza, name)));
		Stream.of(stanza, file.root().at("global"), file.root().at("global:backup"))
			.map((section) -> section.at("backup-standby"))
			.filter(Entry::isSet)
			.findFirst()
			.filter((standby) -> standby.word().equals("y") && names.size() == 1)
			.ifPresent((standby) -> links
				.add(link("", standby.line()).broken("no-standby", stanza.at("pg1-path").line())));
		if (!hosts.isEmpty() && hosts.stream().allMatch((host) -> this.members.at(host).isPresent())) {
			this.members.all()
				.stream()
				.filter((member) -> member.promotable() && hosts.stream().noneMatch(member::isAt))
				.forEach((member) -> links
					.add(link(member.name(), stanza.line()).broken("no-server", member.advertised())));
		}
	}

	private Link reach(Entry stanza, String name) {
		Entry host = stanza.at(name + "-host");
		Entry port = stanza.at(name + "-port");
		Address address = Address.of(host.text());
		Optional<ReviewedMember> member = this.members.at(address);
		if (this.setup.vips().contains(address.host())) {
			return link(Members.label(address.host()), host.line()).broken("vip", this.setup.vipLine(address.host()));
		}
		if (member.isEmpty() && this.setup.size() > 1
				&& this.members.all().stream().allMatch((one) -> one.address().isNeighbourOf(address))) {
			return link(Members.label(address.host()), host.line()).broken("no-member", Line.NONE);
		}
		// pgBackRest uses the host's own socket, so only the port matters.
		Listener listener = member.orElse(this.members.all().get(0)).postgresql(this.setup.vips());
		Link link = link(member.map(ReviewedMember::name).orElse(""),
				port.or(host).or(stanza.at(name + "-path")).line());
		String used = port.isSet() ? port.word() : "5432";
		return (!(used + " " + listener.port()).matches("\\d+ \\d+") || listener.hasPort(used)) ? link
				: link.faulty(listener.certain(), "port", listener.line());
	}

	private static Link link(String to, Line caller) {
		return Link.of(Lane.BACKUP, Program.POSTGRESQL, CHECK, to, caller);
	}

}
