package dev.pghaadvisor.report.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.ChangeCommands;
import dev.pghaadvisor.bundle.view.Ssh;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.PreloadedLibraries;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A change to a cluster without playbooks. It only gets commands if it replaces files
 * that a reload applies, or adds a replica.
 */
final class ManualChange {

	/** The paths that install.sh can apply with a reload. */
	private static final Pattern RELOADED = Pattern.compile("/etc/(patroni/[^/]+[.]yml|haproxy/haproxy[.]cfg|"
			+ "keepalived/keepalived[.]conf|pgbouncer/[^/]+|pg-ha/firewall[.]nft|.*pgbackrest[.]conf|systemd/.*|"
			+ "sysctl[.]d/.*|.*[.]sh)|/usr/.*");

	private static final int CONTEXT = 2;

	private final Procedure procedure;

	private final SiteChange change;

	private final Installed running;

	private final Installed wanted;

	/** The changed files of the hosts that stay, by their path in the zip. */
	private final List<String> files;

	/** The way to the wanted files from each pending change that had commands. */
	private final List<ManualChange> corrections;

	ManualChange(Procedure procedure, Installed running, List<Installed> attempts, Installed wanted) {
		this.procedure = procedure;
		this.change = procedure.change();
		this.running = running;
		this.wanted = wanted;
		this.files = wanted.changedSince(running)
			.stream()
			.filter((path) -> running.plan()
				.allHosts()
				.stream()
				.anyMatch((host) -> path.startsWith("hosts/" + host.name() + "/")))
			.sorted()
			.toList();
		this.corrections = attempts.stream()
			.filter((attempt) -> between(running, attempt).danger().isEmpty())
			.map((attempt) -> between(attempt, wanted))
			.filter((correction) -> !correction.files.isEmpty() || correction.goesBeyondFiles())
			.toList();
	}

	private static ManualChange between(Installed then, Installed now) {
		Procedure procedure = new Procedure(new SiteChange(then.plan(), now.plan()), SettingChanges.between(then, now),
				true);
		return new ManualChange(procedure, then, List.of(), now);
	}

	/** Returns whether a host can have other files from a pending change. */
	boolean corrects() {
		return !this.corrections.isEmpty();
	}

	/** The change from each state that a host can be in. */
	private Stream<ManualChange> fromEveryState() {
		return Stream.concat(Stream.of(this), this.corrections.stream());
	}

	/** The first reason why replacing files isn't enough. */
	private Optional<Message> danger() {
		Map<String, Boolean> dangers = new LinkedHashMap<>();
		dangers.put("version", this.procedure.upgrades() || this.procedure.updates());
		dangers.put("certificates", this.procedure.addsTls() || differs(InventoryFields.NAMES));
		dangers.put("roles",
				this.change.moves(Role.ETCD) || this.change.moves(Role.HAPROXY) || !this.change.removed().isEmpty()
						|| !this.change.stopping(Role.POSTGRESQL).isEmpty()
						|| !this.change.added().containsAll(this.change.starting(Role.POSTGRESQL)));
		dangers.put("programs",
				this.change.differs(Procedure.POOLED::test) || this.change.differs(Procedure.BACKED_UP::test)
						|| this.change.moves(Role.PGBACKREST) || this.change.differs(ClusterPlan::watchdog)
						|| Stream
							.of(InventoryFields.S3_BUCKET, InventoryFields.S3_ENDPOINT,
									InventoryFields.EXTENSION_PACKAGES, InventoryFields.LOGICAL_SLOTS)
							.anyMatch(this::differs)
						|| new PreloadedLibraries(this.change.now()).needPackagesBeyond(this.change.then()));
		dangers.put("files", this.files.stream().anyMatch((path) -> !canApply(path)));
		return dangers.entrySet()
			.stream()
			.filter(Map.Entry::getValue)
			.findFirst()
			.map((danger) -> Message.of("unsafe", Message.of("unsafe." + danger.getKey())));
	}

	private boolean canApply(String path) {
		String file = BundleFile.onHost(path);
		return RELOADED.matcher(file).matches() && (this.running.has(path) || ChangeCommands.ADDABLE.contains(file));
	}

	private boolean differs(InventoryField<?> field) {
		return this.change.differs((plan) -> plan.inventory().find(field));
	}

	/** The hosts whose firewalld rules differ. Those rules have no file of their own. */
	private List<Host> withOtherRules() {
		ClusterPlan then = this.change.then();
		ClusterPlan now = this.change.now();
		return then.allHosts()
			.stream()
			.filter((host) -> now.shape().platform().enterpriseLinux() && now.allHosts().contains(host)
					&& !then.inbound(host).equals(now.inbound(host)))
			.toList();
	}

	/**
	 * Packages, certificates and firewalld rules can change although no host file does.
	 */
	boolean goesBeyondFiles() {
		return danger().isPresent() || !withOtherRules().isEmpty();
	}

	/**
	 * @param reverts whether the wanted files are the confirmed ones
	 */
	List<Message> byHand(boolean reverts) {
		Optional<Message> danger = danger();
		if (danger.isPresent()) {
			return this.procedure.sameFolder() ? List.of(danger.get(), Message.of("by-hand.confirm"))
					: List.of(danger.get());
		}
		Map<String, Boolean> steps = new LinkedHashMap<>();
		steps.put("corrects", corrects());
		steps.put("reverts", reverts);
		steps.put("attempted-host", this.corrections.stream()
			.anyMatch((one) -> !new SiteChange(this.change.then(), one.change.then()).added().isEmpty()));
		steps.put("new-folder", !this.procedure.sameFolder());
		steps.put("chain", true);
		steps.put("old-dir", !this.procedure.sameFolder());
		steps.put("pending", this.procedure.sameFolder());
		steps.put("old-rules", fromEveryState().anyMatch((one) -> !one.withOtherRules().isEmpty()));
		steps.put("new-host", !this.change.added().isEmpty());
		steps.put("roles", differs(InventoryFields.DATABASE_ROLES));
		steps.put("extension", new PreloadedLibraries(this.change.now()).goBeyond(this.change.then()));
		return steps.entrySet()
			.stream()
			.filter(Map.Entry::getValue)
			.map((step) -> Message.of("by-hand." + step.getKey()))
			.toList();
	}

	List<String> commands() {
		if (danger().isPresent()) {
			return List.of();
		}
		Map<Object, @Nullable Object> patch = patch(
				fromEveryState().<Map<?, ?>>map((one) -> one.running.shared()).toList(), this.wanted.shared());
		int ttl = fromEveryState().mapToInt((one) -> one.change.then().patroni().ttl()).max().orElseThrow();
		return List.of(new ChangeCommands(new Ssh(this.change.now()), this.procedure.sameFolder(), corrects(),
				replaced(), patch.isEmpty() ? "" : JsonMapper.shared().writeValueAsString(patch), restartOrder(),
				names(this.change.keeping(Role.POSTGRESQL)), ttl, names(this.change.added()))
			.chain());
	}

	/** The arguments of install.sh apply, for each running host that needs it. */
	private Map<String, List<String>> replaced() {
		Map<String, List<String>> replaced = new TreeMap<>();
		for (String host : names(this.change.then().allHosts())) {
			replaced.put(host, fromEveryState().flatMap((one) -> one.replacedOn(host)).distinct().sorted().toList());
		}
		replaced.values().removeIf(List::isEmpty);
		return replaced;
	}

	private Stream<String> replacedOn(String host) {
		Stream<String> paths = this.files.stream()
			.filter((path) -> path.startsWith("hosts/" + host + "/"))
			.map(BundleFile::onHost);
		return names(withOtherRules()).contains(host) ? Stream.concat(paths, Stream.of("firewalld")) : paths;
	}

	private static List<String> names(List<Host> hosts) {
		return hosts.stream().map((host) -> host.name().value()).toList();
	}

	/** A replica can't have lower limits than its leader. */
	private List<String> restartOrder() {
		if (fromEveryState().allMatch((one) -> one.procedure.settings().restarting().isEmpty())) {
			return List.of();
		}
		if (this.change.now().shape().single()) {
			return List.of("leader");
		}
		if (this.corrections.stream().anyMatch((one) -> !one.procedure.settings().restarting().isEmpty())) {
			// The leader's limits are unknown, and this order suits higher and lower
			// ones.
			return List.of("replica early", "leader", "replica");
		}
		return this.procedure.settings().lowered().isEmpty() ? List.of("replica", "leader")
				: List.of("leader", "replica");
	}

	/** The differences in Patroni's format, where null removes a setting. */
	private static Map<Object, @Nullable Object> patch(List<Map<?, ?>> states, Map<?, ?> now) {
		Map<Object, @Nullable Object> patch = new LinkedHashMap<>();
		Stream.<Object>concat(states.stream().flatMap((then) -> then.keySet().stream()), now.keySet().stream())
			.filter((key) -> states.stream().anyMatch((then) -> !Objects.equals(then.get(key), now.get(key))))
			.forEach((key) -> patch.put(key,
					(now.get(key) instanceof Map<?, ?> part)
							? patch(states.stream().<Map<?, ?>>map((then) -> Installed.part(then, key)).toList(), part)
							: now.get(key)));
		return patch;
	}

	String postgresql() {
		return !restartOrder().isEmpty() ? "restart" : replaces("/etc/patroni/") ? "reload" : "none";
	}

	private boolean replaces(String folder) {
		return fromEveryState().flatMap((one) -> one.files.stream()).anyMatch((path) -> path.contains(folder));
	}

	/**
	 * The commands restart the leader in place, where the playbooks would switch over.
	 */
	List<Message> clients(List<Message> withPlaybooks) {
		List<Message> clients = new ArrayList<>(withPlaybooks);
		clients.replaceAll((one) -> one.key().startsWith("clients.switchover") ? Message.of("clients.restart") : one);
		if (!restartOrder().isEmpty() && this.procedure.settings().restarting().isEmpty()) {
			clients.remove(Message.of("clients.nothing"));
			clients.add(Message.of("clients.restart-again"));
		}
		if (replaces("/etc/haproxy/")) {
			clients.remove(Message.of("clients.nothing"));
			clients.add(Message.of("clients.haproxy"));
		}
		return danger().isPresent() ? List.of() : clients.stream().distinct().toList();
	}

	String diff() {
		return this.files.stream().flatMap((path) -> {
			List<String> old = this.running.lines(path);
			return UnifiedDiffUtils
				.generateUnifiedDiff("old/" + path, "new/" + path, old, DiffUtils.diff(old, this.wanted.lines(path)),
						CONTEXT)
				.stream();
		}).collect(Collectors.joining("\n"));
	}

}
