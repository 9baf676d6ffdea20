package dev.pghaadvisor.review.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.HbaLine;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.edit.Change;
import dev.pghaadvisor.review.edit.Edit;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.review.path.ReviewedMember;

/** Checks PostgreSQL's access rules. */
final class AccessChecks {

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("hba-replication-missing",
			AccessChecks::replication, "hba-absent", AccessChecks::absent, "hba-trust-remote", AccessChecks::trust,
			"hba-open-to-all", AccessChecks::open);

	/** A list of rules, and a member that uses it. */
	private record Rules(PatroniFile file, Entry source, List<HbaLine> lines) {

		Rules(PatroniFile file, Entry source) {
			this(file, source, HbaLine.of(source));
		}

		List<String> meaning() {
			return this.lines.stream()
				.map((rule) -> List.of(rule.databases(), rule.users(), rule.address(), rule.prefix(), rule.method())
					.toString())
				.toList();
		}

		Entry login() {
			return this.file.login("replication");
		}

		boolean isWhole(Setup setup) {
			return HbaLine.isWhole(setup, this.file, this.source);
		}

	}

	private AccessChecks() {
	}

	/**
	 * Each distinct list. A pg_hba.conf that was edited by hand counts until Patroni
	 * overwrites it.
	 */
	private static List<Rules> lists(Setup setup, Verdict verdict) {
		Set<Line> seen = new HashSet<>();
		List<Rules> lists = new ArrayList<>();
		for (PatroniFile file : setup.filesOrNone()) {
			Entry source = HbaLine.source(setup, file);
			if (verdict.given(source.isSet(), Need.HBA) && seen.add(source.line())) {
				lists.add(new Rules(file, source));
			}
		}
		Set<List<String>> known = lists.stream().map(Rules::meaning).collect(Collectors.toSet());
		setup.companions()
			.hba()
			.stream()
			.map((sent) -> new Rules(setup.filesOrNone().get(0), sent.rules()))
			.filter((sent) -> !known.contains(sent.meaning()))
			.forEach(lists::add);
		return lists;
	}

	private static void absent(Setup setup, Verdict verdict) {
		// Replicas copy the rules of the member that ran the bootstrap.
		if (setup.filesOrNone().stream().noneMatch((file) -> HbaLine.source(setup, file).isSet())) {
			PatroniFile file = setup.filesOrNone().get(0);
			if (verdict.given(file.isWhole() && setup.shared().whole() && !setup.streams() && !setup.isDemo()
					&& !setup.shared().isStandbyCluster() && !setup.managed(file, "parameters/hba_file").isSet(),
					Need.HBA)) {
				verdict.found(file.at("postgresql").line().keyOnly(), "");
			}
		}
	}

	private static void replication(Setup setup, Verdict verdict) {
		List<Rules> lists = lists(setup, verdict);
		List<ReviewedMember> members = verdict.wiring().members();
		Set<String> refused = verdict
			.follow((link) -> HbaCorrections.replication(setup, link,
					members.stream().map(ReviewedMember::address).toList()))
			.stream()
			.map(Link::from)
			.collect(Collectors.toSet());
		for (Rules list : lists) {
			members.stream()
				.filter((member) -> refused.contains(member.name()) && list.lines()
					.stream()
					.noneMatch((rule) -> rule.isForReplication("") && rule.covers(member.address()).orElse(true)))
				.forEach((member) -> verdict.repair(() -> admit(setup, list, member.address())));
		}
	}

	/**
	 * Needs every member's address. Editing a list under bootstrap or in show-config
	 * would change nothing.
	 */
	private static Change admit(Setup setup, Rules list, Address member) {
		String user = list.login().at("username").text();
		boolean yaml = list.source() == list.file().at("postgresql/pg_hba");
		boolean file = setup.companions().hba().stream().anyMatch((sent) -> sent.rules() == list.source())
				&& !setup.managed(list.file(), "pg_hba").isSet();
		if (!(yaml || file) || list.lines().isEmpty() || !member.isIp() || setup.members().size() != setup.size()
				|| !user.matches("\\w{1,63}") || !list.login().at("password").isSet()) {
			return Change.NONE;
		}
		Line last = list.lines().getLast().line();
		return Change.of(Edit.insert(Edit.Position.AFTER, last, last,
				HbaCorrections.rule(setup, list.file(), "replication " + user + " " + member.host() + "/32")));
	}

	private static void trust(Setup setup, Verdict verdict) {
		for (Rules list : lists(setup, verdict)) {
			verdict.given(list.isWhole(setup), Need.HBA);
			// The first matching rule wins, so an earlier rule for every address hides
			// later ones.
			Set<String> hidden = new HashSet<>();
			for (HbaLine rule : list.lines()) {
				String family = rule.address().host().contains(":") ? "6" : "4";
				String databases = String.join(",", rule.databases());
				String users = String.join(",", rule.users());
				boolean reachable = Stream
					.of(databases + " " + users, databases + " all", databases.contains("replication") ? "" : "all all")
					.noneMatch((key) -> hidden.contains(family + key));
				if (reachable && rule.method().equals("trust") && !rule.isLoopback()
						&& !list.file().listensOnLoopback("postgresql")) {
					verdict.found(rule.line(),
							rule.line().shown().replaceAll("(?<=\\s)trust(?=\\s*(?:$|[\"',\\]]))", "scram-sha-256"));
				}
				if (rule.prefix() == 0 && rule.type().equals("host")) {
					hidden.add(family + databases + " " + users);
				}
			}
		}
	}

	private static void open(Setup setup, Verdict verdict) {
		lists(setup, verdict).stream()
			.filter((list) -> !list.file().listensOnLoopback("postgresql"))
			.flatMap((list) -> list.lines().stream())
			.filter((rule) -> rule.prefix() == 0 && !rule.rejects())
			// A list in brackets has several rules on one line.
			.collect(Collectors.groupingBy(HbaLine::line, LinkedHashMap::new,
					Collectors.mapping((rule) -> HbaCorrections.narrowed(setup, rule), Collectors.joining("\n"))))
			.forEach(verdict::found);
	}

}
