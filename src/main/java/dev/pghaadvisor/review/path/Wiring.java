package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.ConfigTopic;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;
import dev.pghaadvisor.review.path.Link.State;

/**
 * A cluster's links, and what remains of them without each host.
 *
 * @param losses the weakest link that writes then depend on, for each host
 * @param failover the weakest link that any failover depends on
 */
public record Wiring(List<ReviewedMember> members, List<Link> links, List<Loss> losses, Link failover, Blame blame) {

	/** What is left without one host. */
	public record Loss(String host, Set<Program> programs, Link weakest) {

		public boolean isMember() {
			return this.programs.contains(Program.POSTGRESQL);
		}

	}

	public static Wiring of(Setup setup) {
		Members members = new Members(setup);
		Logins logins = new Logins(setup);
		Databases databases = new Databases(setup, members, logins);
		Proxies proxies = new Proxies(setup, members, databases);
		Dcs dcs = new Dcs(setup, members);
		// Files of two clusters needn't agree.
		State worst = setup.mightBeSeveral() ? State.DOUBTFUL : State.BROKEN;
		// Variables that couldn't be read can override Patroni's side of any link.
		UnaryOperator<Link> fair = (link) -> setup.companions().unread().contains(ConfigTopic.VARIABLES)
				&& link.lane() != Lane.BACKUP && link.program() != Program.VIP
						? link.atWorst(State.UNKNOWN, Need.UNREAD) : link.lines().stream().anyMatch(Line::isCut)
								? link.atWorst(State.UNKNOWN, Need.HIDDEN) : link.atWorst(worst, Need.LIST);
		Startup startup = new Startup(setup);
		List<Link> links = Stream
			.of(startup.entries(), new Vips(setup, members, databases).links(), new VrrpPeers(setup).links(),
					proxies.links(), databases.others(), direct(setup, members, logins),
					new Replication(setup, members, logins).links(), dcs.links(),
					new BackupLinks(setup, members).links())
			.flatMap(List::stream)
			.filter((link) -> link != Link.NONE)
			.map((link) -> isMisled(link, setup) ? link.because("ignored-address") : link)
			.map(fair)
			.collect(Collectors.toCollection(ArrayList::new));
		List<ReviewedMember> all = members.all();
		List<Address> fronts = new ArrayList<>(setup.isDirect() ? List.of() : proxies.sources());
		List<Loss> losses = new ArrayList<>();
		List<Link> needed = new ArrayList<>();
		Map<ReviewedMember, Link> running = new IdentityHashMap<>();
		List<Link> local = new ArrayList<>();
		for (ReviewedMember member : all) {
			List<Link> own = Stream.of(startup.of(member), logins.patroni(member))
				.filter((link) -> link != Link.NONE)
				.map(fair)
				.toList();
			local.addAll(own);
			// A single file stands for all members.
			running.put(member, Link.all(own.stream())
				.atWorst((member.file() == member.own() || setup.patroni().size() < 2) ? State.BROKEN : State.DOUBTFUL,
						Need.ALL_PATRONI));
		}
		Election election = new Election(setup, all);
		for (ReviewedMember lost : all) {
			Link weakest = fair.apply(without(lost, election, running, links, dcs));
			// A barred member is only a fault if no other can take over.
			if (weakest.check().equals(Election.CHECK)) {
				all.stream()
					.filter((next) -> next != lost)
					.map((next) -> election.candidacy(next, lost))
					.filter(Link::isFaulty)
					.forEach(local::add);
			}
			Set<Program> programs = EnumSet.of(Program.POSTGRESQL);
			if (dcs.isOn(lost)) {
				programs.add(Program.DCS);
			}
			if (fronts.stream().anyMatch(lost::isAt)
					|| setup.haproxy().stream().anyMatch((file) -> lost.has(file.line()))) {
				programs.add(Program.HAPROXY);
			}
			losses.add(new Loss(lost.name(), programs, weakest));
			needed.add(weakest);
		}
		links.addAll(local);
		// A failover can do without one member, but then nothing is left in reserve.
		Stream
			.concat(links.stream()
				.filter((link) -> (link.isFaulty() && link.lane() != Lane.READ && link.lane() != Lane.BACKUP)
						|| (link.lane() == Lane.REPLICATION && link.isUnclear()) || link.check().equals(Link.REJECTED)),
					all.stream().map(dcs::access).map(fair))
			.forEach((link) -> needed.add(link.atWorst(State.DOUBTFUL, Need.LIST)));
		if (setup.size() > Members.MOST
				|| setup.haproxy().stream().anyMatch((file) -> file.writes().size() > Proxies.MOST)) {
			needed.add(Link.NONE.unknown(Need.FEWER));
		}
		dcs.withoutOwnHosts().forEach((host, link) -> {
			boolean proxy = fronts.removeIf((front) -> front.host().equals(host));
			losses.add(new Loss(host, proxy ? Set.of(Program.DCS, Program.HAPROXY) : Set.of(Program.DCS), link));
			needed.add(fair.apply(link));
			links.add(fair.apply(link));
		});
		fronts.stream()
			.filter((front) -> members.at(front).isEmpty())
			.forEach((front) -> losses.add(new Loss(front.host(), Set.of(Program.HAPROXY),
					(proxies.sources().size() > 1) ? Link.NONE : Link.NONE.unknown(Need.PEER_KEEPALIVED))));
		all.forEach((lost) -> links.add(fair.apply(dcs.without(lost))));
		needed.sort(Comparator.comparing((Link link) -> !link.check().equals(Link.REJECTED))
			.thenComparing((link) -> !link.isUnclear()));
		return new Wiring(all, links, losses, Link.all(needed.stream()),
				new Blame(setup.companions().passages(), links));
	}

	/** Returns whether listen_addresses suggests an address that listen lacks. */
	private static boolean isMisled(Link link, Setup setup) {
		return link.why().equals("address") && setup.patroni()
			.stream()
			.anyMatch((file) -> link.lines().contains(file.at("postgresql/listen").line())
					&& setup.postgresql(file, "parameters/listen_addresses").isSet());
	}

	/** Without an entry point, applications connect to each member themselves. */
	private static List<Link> direct(Setup setup, Members members, Logins logins) {
		return (!setup.isDirect() || !setup.vips().isEmpty() || !setup.pgbouncer().isEmpty()) ? List.of()
				: members.all().stream().map((member) -> logins.application(member, Logins.ANYWHERE)).toList();
	}

	/**
	 * The host is assumed to lead. One replica must be able to take over, but Patroni can
	 * choose any, so writes must reach them all.
	 */
	private static Link without(ReviewedMember lost, Election election, Map<ReviewedMember, Link> running,
			List<Link> links, Dcs dcs) {
		List<ReviewedMember> all = election.all();
		List<ReviewedMember> candidates = all.stream().filter((other) -> other != lost && other.promotable()).toList();
		Link successor = Link.any(all.stream()
			.filter((next) -> next != lost)
			.map((next) -> Link.all(Stream.concat(
					Stream.of(election.candidacy(next, lost), running.getOrDefault(next, Link.NONE), dcs.access(next)),
					links.stream()
						.filter((link) -> lost.promotable() && link.lane() == Lane.REPLICATION
								&& link.program() == Program.POSTGRESQL && link.to().equals(lost.name())
								&& (link.from().isEmpty() || link.from().equals(next.name())))))));
		Set<String> others = all.stream()
			.filter((member) -> all.size() > 1 && !candidates.contains(member))
			.map(ReviewedMember::name)
			.collect(Collectors.toSet());
		Link writes = Link.all(links.stream()
			.filter((link) -> (link.lane() == Lane.WRITE || link.lane() == Lane.HEALTH)
					&& !others.contains(link.to())));
		// With one known member, the links to it stand for those to the others.
		Link own = Link.all(links.stream()
			.filter((link) -> all.size() == 1 && link.lane() == Lane.REPLICATION
					&& link.program() == Program.POSTGRESQL));
		return Link.all(Stream.of(
				all.stream().allMatch((member) -> running.getOrDefault(member, Link.NONE).state() == State.BROKEN)
						? running.getOrDefault(lost, Link.NONE) : Link.NONE,
				writes, successor, own, dcs.without(lost),
				(all.size() < 2) ? Link.NONE.unknown(Need.LIST) : Link.NONE));
	}

	public List<Link> of(String check) {
		return this.links.stream().filter((link) -> link.check().equals(check)).toList();
	}

}
