package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.HbaLine;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;
import dev.pghaadvisor.review.path.Link.State;

/** Follows a login through a member's pg_hba rules, of which the first match decides. */
final class Logins {

	static final Address ANYWHERE = Address.of("");

	private static final String LOGIN = "replication-login-fails";

	private static final int MOST_REJECTS = 16;

	private final Setup setup;

	private final Map<Line, List<HbaLine>> lists = new HashMap<>();

	private final Map<Line, List<HbaLine>> local = new HashMap<>();

	private final Map<List<Object>, Optional<HbaLine>> decisions = new HashMap<>();

	Logins(Setup setup) {
		this.setup = setup;
	}

	/** Replicas copy the rules of the member that ran the bootstrap. */
	private PatroniFile file(ReviewedMember server) {
		return Stream.concat(Stream.of(server.file()), this.setup.patroni().stream())
			.filter((file) -> HbaLine.source(this.setup, file).isSet())
			.findFirst()
			.orElse(server.file());
	}

	/** An application's login. Its user and database are unknown, so any will do. */
	Link application(ReviewedMember server, Address source) {
		Link link = from(server, source);
		// Unknown clients are often in the members' own network.
		Link nearby = (source == ANYWHERE && server.address().isIp()) ? from(server, server.address()) : link;
		return (link.state() == State.SOUND && nearby.why().equals("rejected"))
				? nearby.atWorst(State.DOUBTFUL, Need.HBA) : link;
	}

	private Link from(ReviewedMember server, Address source) {
		PatroniFile file = file(server);
		Entry rules = HbaLine.source(this.setup, file);
		Link link = Link.of(Lane.WRITE, Program.POSTGRESQL, "hba-clients-rejected", server.name(),
				rules.line().keyOnly());
		// The rules under bootstrap follow those of initdb, which admit loopback.
		if (!rules.isSet() || (source.isLoopback() && rules.line().equals(file.at("bootstrap/pg_hba").line()))) {
			return rules.isSet() ? link : link.unknown(Need.HBA);
		}
		List<String> own = Stream.of("replication", "rewind")
			.map((role) -> file.login(role).at("username").text())
			.toList();
		return judge(link, server, file, "prefer",
				(tls) -> first(rules, source, tls, List.of(own),
						(rule) -> rule.rejects() ? rule.databases().contains("all") && rule.users().contains("all")
								: !rule.databases().equals(List.of("replication")) && !own.containsAll(rule.users())),
				false);
	}

	/**
	 * Patroni's login to its own server (postgresql/config.py,
	 * resolve_connection_addresses).
	 */
	Link patroni(ReviewedMember member) {
		PatroniFile file = file(member);
		Entry rules = HbaLine.source(this.setup, file);
		List<Address> binds = member.postgresql(this.setup.vips()).binds();
		Link link = Link.of(Lane.REPLICATION, Program.POSTGRESQL, "patroni-login-fails", member.name(),
				rules.line().keyOnly());
		if (!rules.isSet() || binds.isEmpty()) {
			return link.assuming(rules.isSet() ? Need.WHOLE_PATRONI : Need.HBA);
		}
		Entry folders = this.setup.managed(member.file(), "parameters/unix_socket_directories");
		boolean socket = this.setup.managed(member.file(), "use_unix_socket").isOn()
				&& (!folders.isPresent() || folders.text().matches("(.*,)? *+/.*"));
		Address source = member.file("postgresql/listen").localAddress().isLoopback() ? Address.of("127.0.0.1")
				: binds.get(0);
		// The rules under bootstrap follow those of initdb, which admit the host itself.
		if (rules == file.at("bootstrap/pg_hba") && (socket || source.isLoopback() || this.setup.streams())) {
			return link;
		}
		Entry login = member.file().login("superuser");
		if (login.line().isCut() && !login.at("username").isSet()) {
			return link.calledAt(login.line()).unknown(Need.HIDDEN);
		}
		String user = login.at("username").isSet() ? login.at("username").text() : "postgres";
		Entry named = this.setup.managed(member.file(), "database");
		Predicate<HbaLine> concerns = (rule) -> rule.isFor(named.isSet() ? named.text() : "postgres", user);
		boolean ipv6 = binds.stream().anyMatch((bind) -> bind.host().matches("[*]|localhost|::1?"));
		List<HbaLine> own = this.local.computeIfAbsent(rules.line(),
				(line) -> HbaLine.all(rules).filter((rule) -> !rule.address().isIp()).toList());
		Function<Boolean, Optional<HbaLine>> first = (tls) -> socket
				? own.stream().filter((rule) -> rule.type().equals("local")).filter(concerns).findFirst()
				: first(rules, source, tls, List.of(user, named.text()), concerns).or(() -> own.stream()
					.filter(concerns)
					.filter((rule) -> rule.address().host().equals("samehost")
							|| (ipv6 && rule.address().host().matches("::[01]?")))
					.findFirst());
		Link judged = judge(link, member, file, socket ? "disable" : login.at("sslmode").word(), first, true);
		if (judged.state() == State.SOUND) {
			return first.apply(true)
				.or(() -> first.apply(false))
				.filter((rule) -> !this.setup.streams())
				.map((rule) -> superuser(link, member, user, rule))
				.orElse(link);
		}
		// Patroni keeps a connection that it opened before the rules changed.
		return (judged.why().equals("no-rule") ? link.faulty(judged.state() == State.BROKEN,
				socket ? "no-local-rule" : "no-rule", member.at("postgresql/listen").line()) : judged)
			.atWorst(this.setup.streams() ? State.DOUBTFUL : State.BROKEN, Need.HBA);
	}

	/** Replicas copy the superuser's password from the first leader. */
	private static Link superuser(Link link, ReviewedMember member, String user, HbaLine rule) {
		Entry login = member.file().login("superuser");
		Entry own = login.at("password");
		Entry usual = member.like().login("superuser").at("password");
		if (rule.method().matches("md5|password|scram-sha-256") && own.mightDifferFrom(usual)) {
			Link compared = link.calledAt(own.line().with("password: …"));
			return own.contradicts(usual) ? compared.faulty(false, "login", usual.line().with("password: …"))
					: compared.unknown(Need.HIDDEN);
		}
		boolean peer = rule.type().equals("local") && rule.method().matches("peer|ident")
				&& (user.equals("postgres") || rule.hasOptions());
		return (peer || isUsual(rule, login)) ? link : link.calledAt(rule.line()).unknown(Need.LINE);
	}

	/** Other methods depend on a service that the files don't show. */
	private static boolean isUsual(HbaLine rule, Entry login) {
		return (rule.method().equals("cert") || rule.line().text().contains("clientcert="))
				? login.at("sslcert").isSet() : rule.method().matches("trust|md5|password|scram-sha-256");
	}

	Link replication(ReviewedMember replica, ReviewedMember leader) {
		PatroniFile file = file(leader);
		Entry rules = HbaLine.source(this.setup, file);
		Entry login = replica.file().login("replication");
		String user = login.at("username").text();
		Link link = Link
			.of(Lane.REPLICATION, Program.POSTGRESQL, "hba-replication-missing", leader.name(), rules.line().keyOnly())
			.from(replica);
		Link named = compared(replica, leader, "username");
		if (named.isFaulty()) {
			return named;
		}
		// The file can have been edited since the bootstrap, and a streaming replica
		// suggests that it was.
		boolean outdated = this.setup.streams() && (!rules.isSet() || rules == file.at("bootstrap/pg_hba"));
		if (!rules.isSet()) {
			return outdated ? link.assuming(Need.HBA) : link.unknown(Need.HBA);
		}
		Address source = replica.address().isLoopback() ? ANYWHERE : replica.address();
		Function<Boolean, Optional<HbaLine>> first = (tls) -> first(rules, source, tls, user,
				(rule) -> rule.isForReplication(user));
		Link judged = judge(link, leader, file, login.at("sslmode").word(), first, true);
		Optional<HbaLine> rule = first.apply(true).or(() -> first.apply(false));
		if (judged.why().equals("tls") && login.at("sslmode").word().equals("disable")) {
			judged = judged.calledAt(login.at("sslmode").line());
		}
		if (judged.state() != State.SOUND || rule.isEmpty()) {
			return outdated ? judged.atWorst(State.SOUND, Need.HBA) : judged;
		}
		Link admitted = rule.get().covers(source).isPresent() ? judged : judged.assuming(Need.ADDRESSES);
		return Link.all(Stream.of(admitted, credentials(replica, leader, rule.get()))
			.sorted(Comparator.comparing((one) -> one.need().isEmpty())));
	}

	private Link credentials(ReviewedMember replica, ReviewedMember leader, HbaLine rule) {
		Entry login = replica.file().login("replication");
		Link link = Link.of(Lane.REPLICATION, Program.POSTGRESQL, LOGIN, leader.name(), rule.line()).from(replica);
		if (rule.method().equals("cert") && replica.file().isWhole() && !login.at("sslcert").isSet()) {
			return link.calledAt(login.line().keyOnly()).faulty(false, "certificate", rule.line());
		}
		Entry hashes = this.setup.postgresql(leader.file(), "parameters/password_encryption");
		return Link.all(Stream
			.of(compared(replica, leader, "username"),
					rule.method().matches("md5|password|scram-sha-256") ? compared(replica, leader, "password") : link,
					(isUsual(rule, login) || this.setup.streams()) ? link : link.unknown(Need.LINE),
					(rule.method().startsWith("scram") && hashes.word().equals("md5"))
							? link.faulty(false, "hash", hashes.line()) : link)
			.sorted(Comparator.comparing((one) -> one.need().isEmpty())));
	}

	/** Only the first leader creates the role, so all members need the same login. */
	private Link compared(ReviewedMember replica, ReviewedMember leader, String key) {
		Entry other = leader.file().login("replication").at(key);
		// libpq prefers this variable to the password file that Patroni writes.
		Entry variable = key.equals("password") ? replica.file().at("pgpassword") : Entry.ABSENT;
		Entry own = variable.isSet() ? variable : replica.file().login("replication").at(key);
		// The finding is at the member that differs from most.
		boolean odd = own.contradicts(replica.like().login("replication").at(key));
		Link link = Link
			.of(Lane.REPLICATION, Program.POSTGRESQL, LOGIN, leader.name(),
					(odd ? own : other).line().with(key + ": …"))
			.from(replica);
		if (variable.contradicts(other)) {
			return link.calledAt(variable.line().with("PGPASSWORD=…"))
				.faulty(!this.setup.streams(), "pgpassword", Line.NONE);
		}
		if (own.contradicts(other)) {
			return link.faulty(!this.setup.streams(), "login", (odd ? other : own).line().with(key + ": …"));
		}
		return own.mightDifferFrom(other)
				? link.unknown(Need.HIDDEN).atWorst(this.setup.streams() ? State.SOUND : State.UNKNOWN, Need.HIDDEN)
				: link;
	}

	/**
	 * Tries the login with and without TLS, as libpq does.
	 * @param needed whether the cluster can't work without a rule for this login
	 */
	private Link judge(Link link, ReviewedMember server, PatroniFile file, String sslmode,
			Function<Boolean, Optional<HbaLine>> first, boolean needed) {
		Entry stated = this.setup.postgresql(server.file(), "parameters/ssl");
		// Any member can have run the bootstrap, with its own settings.
		Entry own = server.own().at("bootstrap/dcs/postgresql");
		boolean open = !this.setup.shared().live() && !this.setup.streams() && own.at("pg_hba").isSet()
				&& stated == this.setup.shared().at("postgresql/parameters/ssl");
		Entry ssl = open ? own.at("parameters/ssl") : stated;
		Optional<HbaLine> plain = first.apply(false);
		Optional<HbaLine> encrypted = first.apply(true);
		boolean admitsPlain = plain.filter((rule) -> !rule.rejects()).isPresent();
		boolean admitsTls = encrypted.filter((rule) -> !rule.rejects()).isPresent();
		boolean triesPlain = !sslmode.matches("require|verify-.*");
		boolean triesTls = !sslmode.equals("disable");
		if ((triesPlain && admitsPlain) || (triesTls && admitsTls && ssl.isOn())) {
			return link;
		}
		Entry rules = HbaLine.source(this.setup, file);
		boolean certain = server.file() == server.own() || rules == this.setup.shared().at("postgresql/pg_hba");
		if (!HbaLine.isWhole(this.setup, file, rules)) {
			return link.unknown(Need.HBA);
		}
		Optional<HbaLine> rule = admitsPlain ? plain : encrypted.or(() -> plain);
		if (rule.isEmpty()) {
			return link.faulty(certain && needed, "no-rule", Line.NONE);
		}
		Link ruled = link.calledAt(rule.get().line());
		// PostgreSQL's own files could turn TLS on.
		if (!rule.get().rejects() && triesTls && !ssl.isOn()) {
			Line off = ssl.or(own.at("ssl")).or(this.setup.managed(server.file(), "ssl")).line();
			return link.as(Program.POSTGRESQL, "postgresql-tls-off")
				.calledAt(off.or(link.caller()))
				.faulty(certain && ssl.isSet() && !stated.isOn(), "tls", rule.get().line());
		}
		return rule.get().rejects() ? ruled.faulty(certain, "rejected", Line.NONE)
				: ruled.faulty(certain, "tls", ssl.line());
	}

	/**
	 * @param who what tells this login from the others with the same source
	 */
	private Optional<HbaLine> first(Entry rules, Address source, boolean tls, Object who, Predicate<HbaLine> concerns) {
		return this.decisions.computeIfAbsent(List.of(rules.line(), source.host(), tls, who), (key) -> {
			List<HbaLine> rejects = new ArrayList<>();
			for (HbaLine rule : this.lists.computeIfAbsent(rules.line(), (line) -> HbaLine.of(rules))) {
				if (rule.type().equals(tls ? "hostnossl" : "hostssl") || rule.type().equals("hostgssenc")
						|| !concerns.test(rule)) {
					continue;
				}
				Optional<Boolean> covers = rule.covers(source);
				if (covers.orElse(false)) {
					return Optional.of(rule);
				}
				// An unknown source can be in any network that no earlier rule rejects.
				if (covers.isEmpty() && !rule.rejects() && rejects.stream().noneMatch((reject) -> reject.hides(rule))) {
					return Optional.of(rule);
				}
				if (covers.isEmpty() && rule.rejects() && rejects.size() < MOST_REJECTS) {
					rejects.add(rule);
				}
			}
			return Optional.empty();
		});
	}

}
