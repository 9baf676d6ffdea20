package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Companions;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.HbaLine;
import dev.pghaadvisor.review.config.IniFile;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;
import dev.pghaadvisor.review.syntax.Flaw;
import dev.pghaadvisor.review.syntax.HaproxySyntax;
import dev.pghaadvisor.review.syntax.KeepalivedSyntax;
import dev.pghaadvisor.review.syntax.PostgresSyntax;
import dev.pghaadvisor.review.syntax.ScriptSyntax;
import dev.pghaadvisor.review.syntax.SettingSyntax;
import dev.pghaadvisor.review.syntax.SystemdSyntax;

/** Whether each program accepts its files, and whether the review understands them. */
final class Startup {

	private final Setup setup;

	/** Members share most of their rules and parameters. */
	private final Map<Entry, List<Flaw>> judged = new IdentityHashMap<>();

	Startup(Setup setup) {
		this.setup = setup;
	}

	/** The programs in front of the members. */
	List<Link> entries() {
		List<Link> links = new ArrayList<>(Link.withSpares(this.setup.haproxy()
			.stream()
			.map((file) -> Link.to(Lane.WRITE, Program.HAPROXY, "", HaproxySyntax.flaws(file).stream()))
			.toList(), true));
		List<VrrpInstance> instances = this.setup.writeVips().stream().limit(2L * Members.MOST).toList();
		links.addAll(Link.withSpares(instances.stream()
			.map((instance) -> Link.to(Lane.WRITE, Program.VIP, "", KeepalivedSyntax.flaws(instance).stream()))
			.toList(), !this.setup.isDirect()));
		this.setup.pgbouncer()
			.forEach((file) -> links
				.add(Link.to(Lane.WRITE, Program.PGBOUNCER, "", SettingSyntax.flaws(file).stream())));
		// In front of HAProxy, a weighted check can't take the address from all hosts.
		instances.stream()
			.flatMap((instance) -> instance.tracked().stream().limit(Members.MOST))
			.filter((one) -> this.setup.isDirect() || one.weight() == 0)
			.forEach((one) -> links.add(script(one)));
		return links;
	}

	private Link script(VrrpInstance.Tracked tracked) {
		if (tracked.script().code().isEmpty()) {
			return this.setup.isDirect()
					? Link.of(Lane.WRITE, Program.VIP, "vip-check-cannot-pass", "", Line.NONE).unknown(Need.SCRIPT)
					: Link.NONE;
		}
		return ScriptSyntax.flaw(tracked)
			.map((flaw) -> Link.of(Lane.WRITE, Program.VIP, Link.REJECTED, "", flaw.line())
				.unknown(flaw.line().isCut() ? Need.HIDDEN : Need.SCRIPT_TEST))
			.orElse(Link.NONE);
	}

	/** Patroni and PostgreSQL on one member. */
	Link of(ReviewedMember member) {
		PatroniFile file = member.file();
		Companions companions = this.setup.companions();
		List<Flaw> flaws = new ArrayList<>(SettingSyntax.flaws(this.setup, member.own()));
		List<Line> sent = companions.hba().stream().map((one) -> one.rules().line()).toList();
		Entry rules = HbaLine.source(this.setup, file);
		// A running cluster has left the rules of its bootstrap behind.
		if (!this.setup.streams() || rules != file.at("bootstrap/pg_hba")) {
			rules(rules).forEach((flaw) -> flaws
				.add(certainIf(!sent.contains(rules.line()) || isFor(file, rules.line(), sent.size()), flaw)));
		}
		// Any member can have run the bootstrap.
		Entry first = this.setup.shared().live() ? Entry.ABSENT : file.at("bootstrap/dcs/postgresql");
		if (!file.at("postgresql/pg_hba").isSet()) {
			rules(first.at("pg_hba")).forEach((flaw) -> flaws.add(certainIf(false, flaw)));
		}
		if (sent.contains(rules.line())) {
			companions.hba()
				.stream()
				.filter((other) -> !isAnothers(file, other.rules().line(), sent.size()))
				.forEach((other) -> rules(other.rules()).forEach((flaw) -> flaws.add(certainIf(false, flaw))));
		}
		Stream.of(member.own().at("postgresql"), this.setup.shared().at("postgresql"), first)
			.forEach((section) -> flaws.addAll(parameters(section.at("parameters"), true)));
		List<IniFile> confs = companions.of(Passage.Kind.POSTGRESQL)
			.stream()
			.filter((conf) -> !conf.hint().matches(".*[.](toml|py|ini)"))
			.toList();
		for (IniFile conf : confs) {
			if (isAnothers(file, conf.root().line(), confs.size())) {
				continue;
			}
			boolean own = isFor(file, conf.root().line(), confs.size());
			// PostgreSQL doesn't check a value that Patroni overrides.
			for (Flaw flaw : parameters(conf.root(), false)) {
				Entry managed = this.setup.managed(file, "parameters/" + flaw.line().text().strip().split("\\W", 2)[0]);
				flaws.add(certainIf(own && (conf.hint().contains(".auto.") || !managed.isSet()), flaw));
			}
		}
		List<Passage> units = companions.passages().stream().filter(Passage::isPatronisEnvironment).toList();
		units.stream()
			.filter((unit) -> !isAnothers(file, unit.first(), units.size()))
			.flatMap(SystemdSyntax::flaws)
			.forEach(flaws::add);
		return Link.to(Lane.REPLICATION, Program.POSTGRESQL, member.name(), flaws.stream());
	}

	private List<Flaw> rules(Entry rules) {
		return this.judged.computeIfAbsent(rules, (first) -> PostgresSyntax.rules(rules));
	}

	private List<Flaw> parameters(Entry parameters, boolean managed) {
		return this.judged.computeIfAbsent(parameters,
				(first) -> PostgresSyntax.parameters(this.setup, parameters, managed));
	}

	/**
	 * A single pasted file stands for all members. Others belong to the nearest member.
	 */
	private boolean isFor(PatroniFile member, Line line, int files) {
		Map<Integer, Long> ranks = this.setup.patroni()
			.stream()
			.collect(Collectors.groupingBy((other) -> line.closeness(other.root().line()), Collectors.counting()));
		int own = line.closeness(member.root().line());
		return (files == 1 && !line.isFromFile()) || (ranks.keySet().stream().allMatch((rank) -> rank <= own)
				&& (files == 1 || ranks.getOrDefault(own, 0L) == 1));
	}

	private boolean isAnothers(PatroniFile member, Line line, int files) {
		return !isFor(member, line, files)
				&& this.setup.patroni().stream().anyMatch((other) -> isFor(other, line, files));
	}

	private static Flaw certainIf(boolean certain, Flaw flaw) {
		return new Flaw(flaw.line(), flaw.why(), certain && flaw.certain());
	}

}
