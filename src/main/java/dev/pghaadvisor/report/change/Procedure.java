package dev.pghaadvisor.report.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.settings.Watchdog;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.text.Message;

/** The commands that apply a change, and what is left to do by hand. */
record Procedure(SiteChange change, SettingChanges settings, boolean sameFolder) {

	static final Predicate<ClusterPlan> PAIRED = (plan) -> OtherSite.of(plan).isPresent();

	static final Predicate<ClusterPlan> POOLED = (plan) -> plan.shape().addOns().pooled();

	static final Predicate<ClusterPlan> BACKED_UP = (plan) -> plan.shape().addOns().backedUp();

	static final Predicate<ClusterPlan> MONITORED = (plan) -> plan.shape().addOns().monitoring();

	boolean upgrades() {
		return this.change.differs((plan) -> plan.shape().platform().postgresql());
	}

	boolean updates() {
		return this.change.gains((plan) -> plan.shape().platform().pgdg());
	}

	boolean addsTls() {
		return this.change.gains((plan) -> plan.transport() == Transport.TLS);
	}

	private boolean beforeJoin() {
		return KeptServer.awaitedBy(this.change.now()).isPresent();
	}

	List<String> commands() {
		return beforeJoin() ? inOwnFolder().stream().map((command) -> in(KeptServer.FOLDER, command)).toList()
				: inOwnFolder();
	}

	private List<String> inOwnFolder() {
		List<String> commands = new ArrayList<>(
				List.of((this.sameFolder && !upgrades()) ? "sh prepare.sh" : "sh prepare.sh --from OLD_DIR"));
		if (addsTls()) {
			return commands;
		}
		commands.addAll(upgrades() ? upgrade() : bothSites());
		commands.add(play("verify.yml"));
		if (PAIRED.test(this.change.now())) {
			commands.add(inSecond(play("verify.yml")));
		}
		return commands;
	}

	private List<String> upgrade() {
		String upgrade = play("upgrade.yml -e really=yes");
		// After a failed upgrade, the standby must keep its data.
		return List.of(PAIRED.test(this.change.now())
				? upgrade + " && " + inSecond(play(this.change.gains(PAIRED) ? "site.yml" : "site.yml -e rejoin=copy"))
				: upgrade);
	}

	private List<String> bothSites() {
		Stream<String> first = plays(this.change).stream();
		Stream<String> second = this.change.second()
			.map(this::plays)
			.orElse(this.change.gains(PAIRED) ? List.of(play("site.yml")) : List.of())
			.stream()
			.map(Procedure::inSecond);
		// A standby needs higher limits and new packages before its leader has them, but
		// new hosts need its firewall rules.
		boolean standbyFirst = this.change.second().filter((site) -> !site.moves(Role.POSTGRESQL)).isPresent()
				&& this.settings.lowered().isEmpty();
		return (standbyFirst ? Stream.concat(second, first) : Stream.concat(first, second)).toList();
	}

	private static String inSecond(String command) {
		return in(OtherSite.FOLDER, command);
	}

	private static String in(String folder, String command) {
		return "(cd " + folder + " && " + command + ")";
	}

	private List<String> plays(SiteChange site) {
		String main = play(site.reshapes() ? "reshape.yml -e really=yes" : "site.yml");
		return updates() ? List.of(play("update.yml"), main) : List.of(main);
	}

	private static String play(String words) {
		return "ansible-playbook " + words;
	}

	List<Message> byHand() {
		ClusterPlan now = this.change.now();
		Map<String, Boolean> steps = new LinkedHashMap<>();
		steps.put("new-folder", !this.sameFolder);
		steps.put("old-dir", !this.sameFolder || upgrades());
		steps.put("before-join", beforeJoin());
		steps.put("tls", addsTls());
		steps.put("upgrade", upgrades());
		steps.put("leading-site", this.change.second().isPresent());
		steps.put("machines",
				this.change.gains(PAIRED) || this.change.sites()
					.stream()
					.anyMatch((site) -> !site.added().isEmpty() || !site.starting(Role.PGBACKREST).isEmpty()));
		steps.put("standby", this.change.gains(PAIRED));
		steps.put("two-stay",
				!this.change.stopping(Role.POSTGRESQL).isEmpty() && this.change.keeping(Role.POSTGRESQL).size() < 2);
		steps.put("s3", this.change.gains((plan) -> plan.shape().addOns().s3()));
		steps.put("repository", BACKED_UP.test(this.change.then()) && BACKED_UP.test(now)
				&& this.change.sites().stream().anyMatch((site) -> site.differs(Procedure::repository)));
		steps.put("watchdog", this.change.differs(ClusterPlan::watchdog) && now.watchdog() != Watchdog.NONE);
		steps.put("prometheus", MONITORED.test(now) && (this.change.gains(MONITORED) || this.change.gains(PAIRED)
				|| this.change.differs(ClusterPlan::allHosts)));
		steps.put("no-pooler", this.change.loses(POOLED));
		steps.put("no-backups", this.change.loses(BACKED_UP));
		steps.put("no-monitoring", this.change.loses(MONITORED));
		steps.put("no-standby", this.change.loses(PAIRED));
		steps.put("stays-pgdg", this.change.loses((plan) -> plan.shape().platform().pgdg()));
		return steps.entrySet()
			.stream()
			.filter(Map.Entry::getValue)
			.map((step) -> Message.of("by-hand." + step.getKey()))
			.toList();
	}

	private static List<?> repository(ClusterPlan plan) {
		return Stream.of(InventoryFields.BACKUP_HOST_ADDRESS, InventoryFields.S3_ENDPOINT, InventoryFields.S3_BUCKET)
			.map((field) -> plan.inventory().find(field))
			.toList();
	}

}
