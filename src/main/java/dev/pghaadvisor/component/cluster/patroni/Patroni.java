package dev.pghaadvisor.component.cluster.patroni;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Cluster;
import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.HbaRule;
import dev.pghaadvisor.plan.Invariant;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.Rebuild;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.plan.settings.ImportMethod;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;

/**
 * Patroni and the PostgreSQL server that it manages.
 *
 * <p>
 * The passwords are in /etc/patroni_env.conf, which PostgreSQL doesn't inherit. Without
 * them, patronictl is read-only, so its wrapper hactl supplies them.
 *
 * <p>
 * remove_data_directory_on_diverged_timelines stays off, because it clones a member even
 * when a rewind is enough. synchronous_mode_strict is only written while it is on, so
 * that a value set by hand stays. Patroni 4.0.7 doesn't make a new strict cluster's
 * commits wait until a replica streams, so site.yml only opens the entry point after
 * that.
 */
public final class Patroni extends Component {

	/** The SQL that exempts the superuser from the applications' limits. */
	public static final String SUPERUSER = "/etc/patroni/superuser.sql";

	/** The SQL that describes a member's damaged pages. */
	public static final String DAMAGE = "/etc/patroni/damage.sql";

	private static final String CHECK = "/usr/local/sbin/pg-ha-patroni-check";

	public Patroni() {
		super("patroni", Phase.DATABASE);
	}

	@Override
	public void configure(HostView host, HostFiles.Builder files) {
		if (host.postgresql()) {
			addServerPackages(host, files);
			files.file("/etc/sysctl.d/60-pg-ha-postgresql.conf", "sysctl")
				.secret("/etc/patroni_env.conf", "root", "root", "0600")
				.secret("/etc/patroni/application_password", "root", "postgres", "0640")
				.shellScript("/etc/patroni/post_bootstrap.sh", "postbootstrap")
				.file(host.platform().paths().patroni(), "config",
						Map.of("dynamic", new DynamicSettings(host), "rebuild", Rebuild.of(host.plan())))
				.dropIn("patroni", "unit")
				.service("patroni.service");
			addStrictMode(host, files);
			addApplicationPackages(host, files);
		}
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.is(Role.POSTGRESQL)) {
			addServerPackages(host, files);
			files.user("postgres")
				.file("/etc/postgresql-common/createcluster.d/pg-ha.conf", "createcluster")
				.beforePackages()
				.file("/etc/sysctl.d/60-pg-ha-postgresql.conf", "sysctl")
				.thenRestart("systemd-sysctl.service")
				.folder("/etc/patroni")
				.secret("/etc/patroni_env.conf", "root", "root", "0600")
				.secret("/etc/patroni/application_password", "root", "postgres", "0640")
				.file(SUPERUSER, "superuser")
				.file(DAMAGE, "damage")
				.shellScript("/etc/patroni/post_bootstrap.sh", "postbootstrap")
				.shellScript(CHECK, "validate")
				.file("/etc/patroni/config.yml", "config",
						Map.of("dynamic", new DynamicSettings(host), "rebuild", Rebuild.of(host.plan())))
				.checkedBy(CHECK)
				.thenReload("patroni.service")
				.program("/usr/local/sbin/pg-ha-cluster", "cluster")
				.program("/usr/local/sbin/pg-ha-logins", "logins")
				.programSettings("settings")
				.shellScript("/usr/local/sbin/hactl", "hactl")
				.dropIn("patroni", "unit")
				.bootstrapService("patroni.service");
			addStrictMode(host, files);
			addApplicationPackages(host, files);
		}
	}

	private static void addServerPackages(HostView host, HostFiles.Builder files) {
		int major = host.platform().postgresql();
		if (host.platform().enterpriseLinux()) {
			files.packages("postgresql" + major + "-server", "postgresql" + major + "-contrib", "patroni",
					"patroni-etcd");
		}
		else {
			files.packages("patroni", "postgresql-" + major, "python3-etcd");
		}
	}

	private static void addApplicationPackages(HostView host, HostFiles.Builder files) {
		Inventory inventory = host.plan().inventory();
		boolean apt = !host.platform().enterpriseLinux();
		// Imported databases can have any locale, and PostgreSQL only sees those that
		// existed when it started.
		if (!inventory.locale().builtIn()
				|| apt && host.plan().advice().settings().value(ImportMethod.CHOICE) != ImportMethod.NONE) {
			files.packages(apt ? "locales-all" : "glibc-all-langpacks");
		}
		inventory.get(InventoryFields.EXTENSION_PACKAGES)
			.forEach((wanted) -> wanted.packages(host.platform()).forEach(files::packages));
		// Starting with PostgreSQL 18, the JIT compiler is a separate package.
		if (apt && host.platform().postgresql() >= 18 && host.plan().postgres().value("jit").equals("on")) {
			files.packages("postgresql-" + host.platform().postgresql() + "-jit");
		}
	}

	private static void addStrictMode(HostView host, HostFiles.Builder files) {
		if (host.plan().synchronous().strict()) {
			files.file(StrictMode.SETTING, "strict")
				.thenReload("patroni.service")
				.shellScript(StrictMode.CALLBACK, "callback");
		}
	}

	@Override
	public List<String> secrets() {
		return List.of("replication", "rewind", "restapi", "application");
	}

	@Override
	public List<Choice<?>> choices() {
		return List.of(DatabaseSize.CHOICE, Work.CHOICE, Sizes.MAX_CONNECTIONS, PostgresTuning.RANDOM_PAGE_COST,
				PostgresTuning.EFFECTIVE_IO_CONCURRENCY, Reads.STANDBY_DELAY, Conflicts.FEEDBACK);
	}

	@Override
	public List<Flow> flows(Shape shape) {
		List<Flow> flows = new ArrayList<>();
		if (shape.design() == Design.SIMPLE) {
			flows
				.add(Flow.tcp(Party.APPLICATIONS, Party.POSTGRESQL, Ports.POSTGRESQL, Message.of("port.applications")));
			if (shape.entry().balanced()) {
				flows
					.add(Flow.tcp(Party.BALANCER, Party.POSTGRESQL, Ports.PATRONI, Message.of("port.balancer-checks")));
			}
		}
		flows.add(Flow.tcp(Party.POSTGRESQL, Party.POSTGRESQL, Ports.POSTGRESQL, Message.of("port.replication")));
		flows.add(Flow.tcp(Party.POSTGRESQL, Party.POSTGRESQL, Ports.PATRONI, Message.of("port.patroni")));
		flows.add(Flow.tcp(Party.POSTGRESQL, Party.ETCD, Ports.ETCD_CLIENT, Message.of("port.leader-key")));
		return flows;
	}

	@Override
	public Map<Role, Set<Integer>> listens(Shape shape) {
		return Map.of(Role.POSTGRESQL, Set.of(Ports.POSTGRESQL, Ports.PATRONI));
	}

	@Override
	public List<HbaRule> access(ClusterPlan plan) {
		return PatroniAccess.of(plan);
	}

	@Override
	public PostgresSettings.Layer layer() {
		return PostgresSettings.Layer.TUNING;
	}

	@Override
	public List<Setting> settings(Advice advice, Shape shape, Inventory inventory) {
		return PostgresTuning.of(advice, shape, inventory);
	}

	@Override
	public List<Finding> concerns(ClusterPlan plan) {
		return SizeConcerns.of(plan);
	}

	@Override
	public List<Invariant> invariants() {
		return Stream.concat(TimerInvariants.ALL.stream(), PostgresInvariants.ALL.stream()).toList();
	}

	@Override
	public Map<String, Object> playValues(Cluster cluster) {
		Map<String, Object> pages = new TreeMap<>(Map.of("requested", 0, "buffers", 0));
		HugePages.of(cluster.plan())
			.ifPresent((huge) -> pages.putAll(Map.of("requested", huge.count(), "buffers", huge.buffers())));
		return Map.of("huge_pages", pages);
	}

}
