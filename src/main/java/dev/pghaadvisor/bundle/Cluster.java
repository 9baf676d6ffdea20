package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.view.EntryPoint;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.bundle.view.Member;
import dev.pghaadvisor.bundle.view.Ssh;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Disk;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.network.InterfaceName;
import dev.pghaadvisor.plan.network.Urls;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;

/**
 * A view of the whole cluster, used for files that aren't specific to one host.
 *
 * @param plan the plan
 * @param components the plan's components, in start order
 * @param hosts each host's files, in the plan's order
 */
public record Cluster(ClusterPlan plan, List<Component> components, List<HostFiles> hosts) {

	public Cluster {
		components = List.copyOf(components);
		hosts = List.copyOf(hosts);
	}

	/**
	 * Lists the files for every host.
	 * @param all all known components
	 */
	static Cluster of(ClusterPlan plan, List<Component> all) {
		return new Cluster(plan, components(plan, all),
				plan.allHosts().stream().map((host) -> files(new HostView(plan, host), all)).toList());
	}

	/** A shared backup host gets the same files from either site's folder. */
	static HostFiles files(HostView host, List<Component> all) {
		ClusterPlan owner = (host.second() && host.is(Role.PGBACKREST) && host.sharedBackupHost())
				? OtherSite.of(host.plan()).orElseThrow().plan() : host.plan();
		return HostFiles.of(new HostView(owner, host.host()), components(owner, all));
	}

	private static List<Component> components(ClusterPlan plan, List<Component> all) {
		return plan.upwards().stream().map((part) -> all.get(all.indexOf(part))).toList();
	}

	/** Whether any host gets a file with this text in its path. */
	public boolean installs(String part) {
		return this.hosts.stream().anyMatch((host) -> host.installs(part));
	}

	/** Renders each component's template for a snippet, in start order. */
	public List<String> each(Snippet snippet) {
		return Templates.snippets(this.components, snippet, Map.of("cluster", this));
	}

	/**
	 * Renders a host's template as the body of a shell function. It only branches on
	 * {@code $host} if the hosts differ.
	 */
	public String byHost(String template) {
		Map<String, String> bodies = this.hosts.stream()
			.collect(Collectors.groupingBy((host) -> Templates.render(template, Map.of("host", host)).strip(),
					LinkedHashMap::new,
					Collectors.mapping((host) -> "'" + host.name() + "'", Collectors.joining(" | "))));
		if (bodies.size() == 1 && !bodies.containsKey("")) {
			return indented(bodies.keySet().iterator().next());
		}
		bodies.remove("");
		return indented(bodies.entrySet()
			.stream()
			.map((body) -> body.getValue() + ")\n" + indented(body.getKey() + "\n;;") + "\n")
			.collect(Collectors.joining("", "case $host in\n", "esac")));
	}

	/** Renders a template that is the same for all hosts. */
	public String ofFirstHost(String template) {
		return this.hosts.get(0).render(template);
	}

	public static String indented(String lines) {
		return lines.replaceAll("(?m)^(?=.)", "\t");
	}

	public Plays plays() {
		return new Plays(this);
	}

	/** Renders each component's README snippet, in order from client to database. */
	public List<String> chapters(Snippet snippet) {
		return Templates.snippets(
				this.plan.parts().stream().filter(this.components::contains).map(Component.class::cast).toList(),
				snippet, Map.of("cluster", this));
	}

	/** Returns the first host's view, used for values that are the same on all hosts. */
	public HostView view() {
		return this.hosts.get(0).view();
	}

	public String name() {
		return view().cluster();
	}

	/**
	 * Returns whether the bundle has a second cluster, in another site or on another
	 * server.
	 */
	public boolean paired() {
		return view().paired();
	}

	/** Returns whether these are the second cluster's files. */
	public boolean second() {
		return view().second();
	}

	/**
	 * Tells the two clusters apart where they meet: in Prometheus and in the secrets
	 * folder.
	 */
	public String ofSite(String name) {
		return second() ? name + "-" + OtherSite.FOLDER : name;
	}

	public String database() {
		return view().database();
	}

	public String applicationUser() {
		return view().applicationUser();
	}

	public String vip() {
		return view().vip();
	}

	/**
	 * Returns the README chapter number, adding one if the load balancer has its own
	 * chapter.
	 */
	public int step(int number) {
		return (this.plan.balancer() != null) ? number + 1 : number;
	}

	public String dataDir() {
		return view().postgresDataDir();
	}

	/** Returns whether the cluster has one member, so that nothing can fail over. */
	public boolean single() {
		return this.plan.shape().single();
	}

	/** Returns whether a second server follows this one. */
	public boolean hasStandbyServer() {
		return this.plan.hasStandbyServer();
	}

	public boolean keepalived() {
		return this.plan.shape().entry() == ClientAccess.KEEPALIVED;
	}

	public AddOns addOns() {
		return this.plan.shape().addOns();
	}

	public Urls urls() {
		return this.plan.urls();
	}

	public Platform platform() {
		return view().platform();
	}

	public boolean direct() {
		return view().direct();
	}

	/** Returns whether network traffic is encrypted. */
	public boolean tls() {
		return view().tls();
	}

	/** The etcdctl command for playbooks, with its path if it is a wrapper. */
	public String etcdctl() {
		return view().etcdctl();
	}

	/** The etcdctl command for the README, without a path. */
	public String etcdctlByName() {
		return existingEtcd() ? "etcdctl" : etcdctl().substring(etcdctl().lastIndexOf('/') + 1);
	}

	public boolean existingEtcd() {
		return this.plan.shape().hasExistingEtcd();
	}

	/** Returns whether etcd runs on the database hosts. */
	public boolean etcdOnDatabaseHosts() {
		return this.plan.shape().etcdOnDatabaseHosts();
	}

	public boolean etcdV2() {
		return view().etcdV2();
	}

	/** Describes which network interface carries the virtual IP on each host. */
	public String interfaces() {
		Map<String, List<String>> hosts = this.plan.with(Role.KEEPALIVED)
			.stream()
			.collect(Collectors.groupingBy((host) -> inWords(this.plan.networkInterface(host)), LinkedHashMap::new,
					Collectors.mapping((host) -> host.name().value(), Collectors.toList())));
		return (hosts.size() == 1) ? hosts.keySet().iterator().next()
				: hosts.entrySet()
					.stream()
					.map((entry) -> entry.getKey() + " on " + String.join(", ", entry.getValue()))
					.collect(Collectors.joining("; "));
	}

	private static String inWords(InterfaceName name) {
		return name.isAuto() ? "the interface that has the host's address" : "the interface `" + name + "`";
	}

	/** Each kind of disk, with the names of the hosts that need one. */
	public Map<Disk, List<String>> disks() {
		Map<Disk, List<String>> disks = new LinkedHashMap<>();
		for (HostFiles host : this.hosts) {
			for (Disk disk : Disk.of(this.plan, host.view().host())) {
				disks.computeIfAbsent(disk, (kind) -> new ArrayList<>()).add(host.name());
			}
		}
		return disks;
	}

	/** The etcd member that the README uses as an example. */
	public Member lastEtcd() {
		List<Member> members = view().members(Role.ETCD);
		return members.getLast();
	}

	public EntryPoint entryPoint() {
		return new EntryPoint(this.plan);
	}

	public Ssh ssh() {
		return new Ssh(this.plan);
	}

	public int writePort() {
		return this.plan.write().port();
	}

	/** The host on which Patroni starts first. */
	public String firstDatabase() {
		return view().members(Role.POSTGRESQL).get(0).name();
	}

	/**
	 * Lists the hosts in the order in which install.sh must run: backups, etcd,
	 * databases, HAProxy.
	 */
	public String installOrder() {
		return Stream.of(Role.PGBACKREST, Role.ETCD, Role.POSTGRESQL, Role.HAPROXY)
			.flatMap((role) -> names(role).stream())
			.distinct()
			.collect(Collectors.joining(", "));
	}

	/**
	 * A command's recorded output as a README block, or empty if there is none. All
	 * recordings come from clusters with TLS.
	 */
	public String captured(String command) {
		return tls() ? Captured.of(this.plan.shape().withoutAddOns().id()).block(command) : "";
	}

	/** The expected write outage for clients that bypass the load balancer. */
	public Forecast forecast(Scenario scenario) {
		return Forecasts.aroundBalancer(this.plan, scenario);
	}

	/** Maximum data loss in a failover. */
	public DataLoss dataLoss() {
		return DataLoss.of(this.plan);
	}

	/** Names of the passwords that prepare.sh generates, as shell words. */
	public String secretNames() {
		return this.components.stream()
			.flatMap((component) -> component.secrets().stream())
			.collect(Collectors.joining(" "));
	}

	/** Names of the database hosts, as shell words. */
	public String databaseNames() {
		return String.join(" ", names(Role.POSTGRESQL));
	}

	/** The host roles used in this cluster. */
	public List<Role> roles() {
		return Stream.of(Role.values()).filter((role) -> !this.plan.with(role).isEmpty()).toList();
	}

	/** Names of the hosts with the given role. */
	public List<String> names(Role role) {
		return this.plan.with(role).stream().map((host) -> host.name().value()).toList();
	}

}
