package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.settings.KeepalivedTimers;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;

/**
 * A {@code vrrp_instance}, with the checks that it or its sync group tracks.
 *
 * @param file the number of its file, which stands for its host
 * @param undefined tracked scripts that the file doesn't define
 * @param otherChecks whether it tracks processes or files, or has virtual servers
 */
public record VrrpInstance(int file, Block block, Globals globals, List<Tracked> tracked, List<Line> undefined,
		boolean otherChecks, boolean fragment) {

	private static final int OWNER = 255;

	/** What {@code global_defs} sets for all instances. */
	public record Globals(Block root, Directive strict, Directive version, Directive security, Directive user) {
	}

	/**
	 * A tracked {@code vrrp_script}.
	 *
	 * @param weightLine the line that sets the weight
	 */
	public record Tracked(Directive command, CheckScript script, int weight, Line weightLine, KeepalivedTimers timers,
			Directive user) {

		Tracked weighted(int other, Line line) {
			return new Tracked(this.command, this.script, other, line, this.timers, this.user);
		}

	}

	/**
	 * Reads a file's instances.
	 * @param scripts finds the check script that a command runs
	 */
	static List<VrrpInstance> parse(Passage passage, int file, Function<String, Optional<CheckScript>> scripts,
			List<HaproxyFile> proxies) {
		Block root = Block.parse(passage);
		Map<String, Tracked> defined = new HashMap<>();
		root.all("vrrp_script").forEach((script) -> defined.put(script.name(), definition(script, scripts, proxies)));
		Map<String, Boolean> groups = new HashMap<>();
		for (Block group : root.all("vrrp_sync_group")) {
			boolean tracks = group.has("track_script") || group.has("track_process") || group.has("track_file");
			group.items("group").forEach((name) -> groups.put(name, tracks));
		}
		boolean servers = root.has("virtual_server") || root.has("include");
		Globals globals = new Globals(root, root.block("global_defs").get("vrrp_strict"),
				root.block("global_defs").get("vrrp_version"), root.block("global_defs").get("enable_script_security"),
				root.block("global_defs").get("script_user"));
		List<VrrpInstance> instances = new ArrayList<>();
		// A misspelt keyword must not make the instance disappear.
		for (Block block : root.children()
			.stream()
			.filter((one) -> one.directive().word(0).equals("vrrp_instance") || one.has("virtual_router_id"))
			.toList()) {
			List<Tracked> tracked = new ArrayList<>();
			List<Line> undefined = new ArrayList<>();
			for (Block item : block.block("track_script").children()) {
				Tracked script = defined.get(item.directive().word(0));
				if (script == null) {
					undefined.add(item.directive().line());
				}
				else {
					// Members of a sync group ignore weights.
					tracked.add(groups.containsKey(block.name()) ? script.weighted(0, Line.NONE)
							: overridden(script, item.directive()));
				}
			}
			instances.add(new VrrpInstance(file, block, globals, tracked, undefined,
					servers || groups.getOrDefault(block.name(), false) || block.has("track_process")
							|| block.has("track_file"),
					passage.fragment()));
		}
		return instances;
	}

	private static Tracked definition(Block script, Function<String, Optional<CheckScript>> scripts,
			List<HaproxyFile> proxies) {
		Directive command = script.get("script");
		String text = command.words().stream().skip(1).collect(Collectors.joining(" "));
		boolean trivial = text.matches("(\\S*/)?true|exit 0");
		CheckScript inline = trivial ? new CheckScript(CheckScript.Tests.NOTHING, command.line(), "", List.of())
				: CheckScript.of(List.of(command.line()));
		boolean isFile = !trivial && (text.matches("(\\S*sh )?\\S*[.](sh|py|bash)( .*)?|\\S+(?<!pg_isready)")
				|| inline.tests() == CheckScript.Tests.UNKNOWN);
		CheckScript tests = isFile ? scripts.apply(text)
			.orElse(new CheckScript(CheckScript.Tests.UNKNOWN, command.line(), "",
					text.matches("(\\S*/)?(psql|curl|wget|nc|pgrep|pidof|killall|systemctl|(ba)?sh -c) .*")
							? inline.code() : List.of()))
				: inline;
		int interval = count(script.get("interval"), 1);
		return new Tracked(command, tests.beside(proxies), weight(script.get("weight")), script.get("weight").line(),
				new KeepalivedTimers(1, interval, count(script.get("timeout"), interval), count(script.get("fall"), 1),
						count(script.get("rise"), 1)),
				script.get("user"));
	}

	private static Tracked overridden(Tracked script, Directive item) {
		return item.after("weight").isEmpty() ? script : script.weighted(weight(item), item.line());
	}

	private static int weight(Directive directive) {
		String weight = directive.after("weight");
		return weight.matches("[+-]?\\d{1,3}")
				? Integer.parseInt(weight) * (directive.words().contains("reverse") ? -1 : 1) : 0;
	}

	private static int count(Directive directive, int usual) {
		return (int) Math.clamp(directive.number(usual), 1, 3600);
	}

	public Directive source() {
		return this.block.get("unicast_src_ip");
	}

	/** The line that shows what the first check tests. */
	public Line checkLine() {
		return this.tracked.isEmpty() ? this.block.directive().line() : this.tracked.get(0).script().line();
	}

	public int priority() {
		return count(this.block.get("priority"), 100);
	}

	/** The owner of an address ignores weights and always accepts its traffic. */
	public boolean isOwner() {
		return priority() == OWNER;
	}

	/** {@code state MASTER} cancels {@code nopreempt}. */
	public boolean preempts() {
		return !this.block.has("nopreempt") || this.block.get("state").last().equalsIgnoreCase("MASTER");
	}

	public double advertInterval() {
		return Math.clamp(this.block.get("advert_int").number(1), 0.01, 255);
	}

	public int version() {
		return count(this.block.get("version").or(this.globals.version()), 2);
	}

	/** The virtual IPs, without placeholders. */
	public Set<String> vips() {
		return this.block.items("virtual_ipaddress")
			.stream()
			.map(Address::of)
			.filter(Address::isKnown)
			.map(Address::host)
			.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	public boolean followsLeader() {
		return tests(CheckScript.Tests.LEADER) || tests(CheckScript.Tests.ROLE_IN_JSON);
	}

	public boolean lacksScript() {
		return this.tracked.stream().anyMatch((one) -> one.script().code().isEmpty());
	}

	public boolean tests(CheckScript.Tests what) {
		return this.tracked.stream().anyMatch((one) -> one.script().tests() == what);
	}

	/**
	 * Returns whether every check only changes the priority instead of releasing the VIP.
	 */
	public boolean isOnlyWeighted() {
		return !this.tracked.isEmpty() && !isOwner() && this.tracked.stream().allMatch((one) -> one.weight() != 0);
	}

	/** The priority when all checks pass, or when all fail. */
	public int priority(boolean healthy) {
		return weighted((one) -> healthy);
	}

	/**
	 * The priority on a replica's host, or empty if a failed check releases the address.
	 */
	public OptionalInt onReplica() {
		Predicate<Tracked> passes = (one) -> one.script().tests() != CheckScript.Tests.LEADER
				&& one.script().tests() != CheckScript.Tests.ROLE_IN_JSON;
		return this.tracked.stream().anyMatch((one) -> !passes.test(one) && (one.weight() == 0 || isOwner()))
				? OptionalInt.empty() : OptionalInt.of(weighted(passes));
	}

	/** Keepalived keeps the result between 1 and 254. */
	private int weighted(Predicate<Tracked> passes) {
		int change = this.tracked.stream()
			.filter((one) -> one.weight() > 0 == passes.test(one))
			.mapToInt(Tracked::weight)
			.sum();
		return isOwner() ? OWNER : Math.clamp(priority() + change, 1, OWNER - 1);
	}

	/** The addresses of its own host and its peers, if it uses unicast. */
	public List<Address> hosts() {
		return Stream.concat(Stream.of(source().last()), this.block.items("unicast_peer").stream())
			.map(Address::of)
			.filter(Address::isKnown)
			.distinct()
			.toList();
	}

	/**
	 * Returns whether the other is on another host, and competes for the same address.
	 */
	public boolean isPeerOf(VrrpInstance other) {
		return other.file != this.file && (vips().isEmpty() ? other.block.name().equals(this.block.name())
				: !Collections.disjoint(vips(), other.vips()));
	}

}
