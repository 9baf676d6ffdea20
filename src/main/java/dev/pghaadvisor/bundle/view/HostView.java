package dev.pghaadvisor.bundle.view;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.HbaRule;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.InboundRule;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.OwnHbaLine;
import dev.pghaadvisor.plan.network.SiteName;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.network.Urls;
import dev.pghaadvisor.plan.settings.PostgresSettings.Scope;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.rules.Chosen;

import org.springframework.util.function.SingletonSupplier;

/** A host as the templates see it. */
public final class HostView {

	private final ClusterPlan plan;

	private final Host host;

	private final Supplier<List<InboundRule>> inbound;

	public HostView(ClusterPlan plan, Host host) {
		this.plan = plan;
		this.host = host;
		this.inbound = SingletonSupplier.of(() -> plan.inbound(host));
	}

	public ClusterPlan plan() {
		return this.plan;
	}

	public Host host() {
		return this.host;
	}

	/** Value of an inventory field. */
	public String text(InventoryField<?> field) {
		return this.plan.inventory().get(field).toString();
	}

	public AddOns addOns() {
		return this.plan.shape().addOns();
	}

	public Urls urls() {
		return this.plan.urls();
	}

	/** Returns whether network traffic is encrypted. */
	public boolean tls() {
		return this.plan.transport() == Transport.TLS;
	}

	/** The etcdctl command for root, with the certificate that etcd requires. */
	public String etcdctl() {
		return tls() ? "/usr/local/sbin/pg-ha-etcdctl" : "etcdctl";
	}

	/** The curl command with the options for etcd, as shell words. */
	public String curlToEtcd() {
		return "curl --noproxy '*'" + (tls() ? " --cacert " + TlsFiles.ETCD_CA + " --cert " + TlsFiles.ETCD : "");
	}

	/** The curl command with the options for Patroni, as shell words. */
	public String curlToPatroni() {
		return "curl --noproxy '*'" + (tls() ? " --cacert " + TlsFiles.AUTHORITY : "");
	}

	public String name() {
		return this.host.name().value();
	}

	public String address() {
		return this.host.address().value();
	}

	public String cluster() {
		return this.plan.inventory().cluster().value();
	}

	public String database() {
		return this.plan.inventory().database().value();
	}

	public String applicationUser() {
		return this.plan.inventory().applicationUser().value();
	}

	public String networkInterface() {
		return this.plan.networkInterface(this.host).value();
	}

	/** Returns whether this host looks up the VIP's interface itself. */
	public boolean detectsInterface() {
		return keepalived() && this.plan.networkInterface(this.host).isAuto();
	}

	/** A suffix such as ", in site1". Empty unless hosts are spread over sites. */
	public String inSite() {
		SiteName site = this.plan.site(this.host);
		return (site != null) ? ", in " + site : "";
	}

	public String vip() {
		return this.plan.inventory().vip().address().value();
	}

	public int vipPrefix() {
		return this.plan.inventory().vip().prefix();
	}

	public String vipWithPrefix() {
		return vip() + "/" + vipPrefix();
	}

	/**
	 * Returns whether the bundle has a second cluster, in another site or on another
	 * server.
	 */
	public boolean paired() {
		return OtherSite.of(this.plan).isPresent();
	}

	public boolean second() {
		return this.plan.inventory().isSecondSite();
	}

	/** Returns whether both clusters use one backup host. */
	public boolean sharedBackupHost() {
		return OtherSite.of(this.plan).filter(OtherSite::sharesBackupHost).isPresent();
	}

	/** pgBackRest's name for this cluster's backups. */
	public String stanza() {
		return stanza(second());
	}

	/**
	 * After a takeover, both sites can use one timeline number, so they can't share a WAL
	 * archive.
	 */
	public String stanza(boolean ofSecondSite) {
		return (ofSecondSite && sharedBackupHost()) ? cluster() + "-" + OtherSite.FOLDER : cluster();
	}

	/** The addresses of the other cluster's database hosts. */
	public List<String> otherSite() {
		return OtherSite.of(this.plan).map(OtherSite::addresses).orElse(List.of());
	}

	/** Returns whether the cluster has one member, so that nothing can fail over. */
	public boolean single() {
		return this.plan.shape().single();
	}

	public boolean postgresql() {
		return is(Role.POSTGRESQL);
	}

	/**
	 * Returns whether clients connect to PostgreSQL through an address other than the
	 * host's own IP.
	 */
	public boolean everyAddress() {
		return direct() && this.plan.shape().entry() != ClientAccess.MULTI_HOST && !single();
	}

	/**
	 * Returns whether Patroni must accept a load balancer's probes on any local address.
	 */
	public boolean probedEverywhere() {
		return direct() && this.plan.shape().entry().balanced();
	}

	public boolean keepalived() {
		return is(Role.KEEPALIVED);
	}

	public List<String> roles() {
		return Arrays.stream(Role.values()).filter(this::is).map(Role::id).toList();
	}

	public boolean is(Role role) {
		return this.host.roles().contains(role);
	}

	/** Returns whether clients reach PostgreSQL without HAProxy in between. */
	public boolean direct() {
		return !this.plan.shape().nodes().has(Role.HAPROXY);
	}

	/** Returns whether the entry point runs on the database hosts. */
	public boolean entryOnDatabaseHosts() {
		return this.plan.shape().entryOnDatabaseHosts();
	}

	/** The hosts with the given role, in order. */
	public List<Member> members(Role role) {
		return this.plan.with(role)
			.stream()
			.map((member) -> new Member(member.name().value(), member.address().value()))
			.toList();
	}

	/** Other hosts with the given role, in order. */
	public List<Member> others(Role role) {
		return members(role).stream().filter((member) -> !member.name().equals(name())).toList();
	}

	/** Names of the hosts with the given role, separated by spaces. */
	public String names(Role role) {
		return members(role).stream().map(Member::name).collect(Collectors.joining(" "));
	}

	/** Addresses of the other hosts with the given role, separated by spaces. */
	public String otherAddresses(Role role) {
		return others(role).stream().map(Member::address).collect(Collectors.joining(" "));
	}

	/**
	 * How Patroni reaches etcd.
	 */
	public EtcdClient etcd() {
		return new EtcdClient(this.plan);
	}

	/** The lines that the user added to pg_hba.conf. */
	public List<String> ownHba() {
		return this.plan.inventory().get(InventoryFields.PG_HBA).stream().map(OwnHbaLine::text).toList();
	}

	/** Quotes a word for the shell. */
	public String shell(String text) {
		return Quoting.shell(text);
	}

	public String etcdDataDir() {
		return "/var/lib/etcd/" + cluster();
	}

	public String postgresDataDir() {
		return platform().paths().home() + "/" + platform().postgresql() + "/patroni";
	}

	public Platform platform() {
		return this.plan.shape().platform();
	}

	/** Returns whether Patroni uses etcd's v2 API. */
	public boolean etcdV2() {
		return platform().etcdApi() == Platform.EtcdApi.V2;
	}

	/** PostgreSQL settings that all hosts share. */
	public List<Value> sharedSettings() {
		return settings(Scope.DCS);
	}

	public List<Value> localSettings() {
		return settings(Scope.LOCAL);
	}

	private List<Value> settings(Scope scope) {
		return this.plan.postgres()
			.in(scope)
			.stream()
			.map((setting) -> new Value(setting.name(), setting.value(), setting.because().english()))
			.toList();
	}

	/** The rules in pg_hba.conf, where the first match wins. */
	public List<HbaRule> hba() {
		return this.plan.hba();
	}

	public List<Firewall.Rule> firewallRules() {
		return Firewall.rules(this.inbound.get());
	}

	public String guardedPorts() {
		return Firewall.guardedPorts(this.inbound.get(), this.plan.localPorts(this.host));
	}

	public List<String> ufwRules() {
		return Firewall.forUfw(this.inbound.get());
	}

	/**
	 * Looks up a setting chosen by the rules and returns it under the name used in the
	 * config file.
	 */
	public <T> Value chosen(String name, Choice.Ruled<T> choice) {
		Chosen<T> chosen = this.plan.advice().settings().get(choice);
		return new Value(name, String.valueOf(chosen.value()), chosen.reason().explained().english());
	}

	public String yaml(String text) {
		return Quoting.yaml(text);
	}

	/** A TOML basic string, which has the same escapes as a double-quoted YAML scalar. */
	public String toml(String text) {
		return Quoting.yaml(text);
	}

	/** A TOML array of strings. */
	public String toml(List<String> texts) {
		return texts.stream().map(this::toml).collect(Collectors.joining(", ", "[", "]"));
	}

	public String decimal(double number) {
		return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
	}

	/**
	 * The URL of the local etcd member, or of the first member if this host doesn't run
	 * etcd.
	 */
	public String etcdUrl() {
		return urls().etcd(is(Role.ETCD) ? Urls.LOOPBACK : members(Role.ETCD).get(0).address());
	}

}
