package dev.pghaadvisor.plan.inventory;

import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

import dev.pghaadvisor.plan.inventory.InventoryField.Group;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.DomainName;
import dev.pghaadvisor.plan.network.EtcdEndpoint;
import dev.pghaadvisor.plan.network.EtcdNamespace;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.InterfaceName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.SiteName;
import dev.pghaadvisor.plan.network.SshAddress;
import dev.pghaadvisor.plan.network.SshUser;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The inventory fields, in the order in which they appear in answers.yaml. To add a
 * field, declare it here and read it with {@link Inventory#get} or
 * {@link HostEntry#find}.
 */
// NullAway rejects a non-null reader where a nullable one is expected.
@SuppressWarnings("NullAway")
public final class InventoryFields {

	private static final List<InventoryField<?>> CLUSTER_FIELDS = new ArrayList<>();

	private static final List<InventoryField<?>> OF_HOST = new ArrayList<>();

	/** The documentation subnet (RFC 5737), which contains all example hosts. */
	static final Cidr EXAMPLE_NETWORK = Cidr.parse("192.0.2.0/24");

	static final Vip EXAMPLE_VIP = Vip.parse("192.0.2.100/24");

	private static final BiPredicate<Settings, Set<Role>> KEEPALIVED = (settings, roles) -> roles
		.contains(Role.KEEPALIVED);

	static final int MAX_CIDRS = 64;

	private static final int MAX_PORT = 65_535;

	/** The assumed bandwidth between the database hosts. */
	public static final int USUAL_LINK_MBIT = 1000;

	public static final InventoryField<ClusterName> CLUSTER = ofCluster("cluster",
			FieldType.name(ClusterName::new, ClusterName.VALID, "-"), Inventory.EXAMPLE_NAME)
		.in(Group.CLUSTER, Message.of("field.cluster"), Message.of("field.cluster.hint"));

	public static final InventoryField<Vip> VIP = ofCluster("vip", FieldType.text(Vip::parse, Vip.VALID), EXAMPLE_VIP)
		.in(Group.MAIN, Message.of("field.vip"), Message.of("field.vip.hint"))
		.askedIf(KEEPALIVED)
		.readBy(InventoryReader::readVip);

	public static final InventoryField<InterfaceName> INTERFACE = ofCluster("interface",
			FieldType.text(InterfaceName::parse, InterfaceName.VALID), new InterfaceName("eth0"))
		.in(Group.MAIN, Message.of("field.interface"), Message.of("field.interface.hint"))
		.askedIf(KEEPALIVED);

	public static final InventoryField<Integer> VIRTUAL_ROUTER_ID = computed("virtualRouterId",
			FieldType.number(Measure.COUNT, 255), (reader) -> Inventory.routerIdFor(reader.get(VIP)))
		.in(Group.NETWORK, Message.of("field.router-id"), Message.of("field.router-id.hint"))
		.askedIf(KEEPALIVED)
		.derived();

	public static final InventoryField<List<Cidr>> APPLICATION_CIDRS = ofCluster("applicationCidrs",
			cidrs("field.application-subnets.length", 1), List.of(EXAMPLE_NETWORK))
		.in(Group.NETWORK, Message.of("field.application-subnets.label"), Message.of("field.application-subnets"))
		.described("Subnets allowed to connect (default: the hosts' subnets)")
		.derived()
		.readBy(InventoryReader::readApplicationCidrs);

	public static final InventoryField<SqlName> DATABASE = ofCluster("database",
			FieldType.name(SqlName::new, SqlName.VALID, "_"), new SqlName("app"))
		.in(Group.CLUSTER, Message.of("field.database"), (inventory, settings) -> ImportedRole.isAsked(settings)
				? Message.of("field.extra-database") : Message.of("field.database.hint"));

	public static final InventoryField<SqlName> APPLICATION_USER = ofCluster("applicationUser",
			FieldType.name(SqlName::new, SqlName.VALID, "_"), new SqlName("app"))
		.in(Group.CLUSTER, Message.of("field.application-user"), (inventory, settings) -> ImportedRole.isAsked(settings)
				? Message.of("field.extra-user") : Message.of("field.application-user.hint"));

	public static final InventoryField<List<DatabaseRole>> DATABASE_ROLES = ofCluster(DatabaseRolesReader.FIELD,
			DatabaseRolesReader.TYPE, List.of())
		.in(Group.CLUSTER, Message.of("field.roles"),
				(inventory, settings) -> Message.of("field.roles.hint", inventory.database()))
		.described("Additional database roles, one per line: name, databases, then optional subnets. Add =write "
				+ "or =owner to a database to grant more than read access. A database is created if a role owns"
				+ " it. The word postgres lets a role connect to that database, and createdb=yes lets it create databases. The application user can have a line with these two words.",
				List.of("billing billing=owner", "analyst app billing 192.0.2.0/25"))
		.inLines()
		.readBy(InventoryReader::readDatabaseRoles);

	public static final InventoryField<HostName> KEPT_HOST = computed("keptHost",
			FieldType.text(HostName::parse, HostName.VALID), (reader) -> null)
		.in(Group.MAIN, Message.of("field.kept-host"), Message.of("field.kept-host.hint"))
		.described("The name of the database host that is your existing server, if you answered existing-data=same",
				"pg1")
		.derived();

	public static final InventoryField<List<ImportedRole>> IMPORTED_ROLES = ofCluster("importedRoles",
			FieldType.<ImportedRole>lines(), List.of())
		.in(Group.MAIN, Message.of("field.imported-roles"), Message.of("field.imported-roles.hint"))
		.described(
				"Roles that import.yml brings along, each with its databases. They can connect from the application subnets, and keep their passwords.",
				List.of("shop shop"))
		.askedIf((settings, roles) -> ImportedRole.isAsked(settings))
		.inLines()
		.readBy(ImportedRole::read);

	public static final InventoryField<List<HostEntry>> HOSTS = computed("hosts", HostsReader.TYPE,
			HostsReader::examples)
		.described(
				"List all hosts or omit this field. Without roles, the number of hosts helps determine the cluster size.")
		.askedIf((settings, roles) -> false)
		.readBy(HostsReader::read);

	/** The wizard asks for it, beside the question about the size. */
	public static final InventoryField<Integer> DATABASE_SIZE_GB = computed(StatedSize.FIELD,
			FieldType.number(Measure.DATA, StatedSize.MOST), (reader) -> null)
		.described("The size that disks, backup space and the times to copy and restore are calculated for. "
				+ "For a new cluster, it replaces the answer workload.", 200)
		.askedIf((settings, roles) -> false)
		.derived()
		.harmless();

	public static final InventoryField<Integer> DATABASE_MEMORY_GB = ofCluster("databaseMemoryGb",
			FieldType.number(Measure.GIB, 4096), 12)
		.in(Group.MAIN, Message.of("field.memory"), Message.of("field.memory.hint"))
		.harmless();

	public static final InventoryField<Integer> DATABASE_CORES = ofCluster("databaseCores",
			FieldType.number(Measure.CORES, 512), 4)
		.in(Group.SIZES, Message.of("field.cores"), Message.of("field.cores.hint"))
		.harmless();

	public static final InventoryField<Integer> WAL_DISK_GB = ofCluster("walDiskGb",
			FieldType.number(Measure.GIB, 65536), 50)
		.in(Group.SIZES, Message.of("field.wal-disk"), Message.of("field.wal-disk.hint"))
		.harmless();

	public static final InventoryField<Integer> DATABASE_LINK_MBIT = ofCluster("databaseLinkMbit",
			FieldType.number(Measure.MBIT, 400_000), USUAL_LINK_MBIT)
		.in(Group.SIZES, Message.of("field.database-link"), Message.of("field.database-link.hint"))
		.described("Bandwidth between the database hosts, in Mbit/s")
		.harmless();

	public static final InventoryField<Integer> PROBE_INTERVAL_SECONDS = ofCluster("probeIntervalSeconds",
			FieldType.number(Measure.SECONDS, Probes.MAX_INTERVAL), Probes.USUAL.intervalSeconds())
		.in(Group.NETWORK, Message.of("field.probe-interval"), Message.of("field.probe-interval.hint"))
		.described("Only used with a load balancer")
		.existsIf(InventoryReader::isBalanced)
		.harmless();

	public static final InventoryField<Integer> PROBE_THRESHOLD = ofCluster("probeThreshold",
			FieldType.number(Measure.COUNT, Probes.MAX_THRESHOLD), Probes.USUAL.threshold())
		.in(Group.NETWORK, Message.of("field.probe-threshold"), Message.of("field.probe-threshold.hint"))
		.described("Only used with a load balancer")
		.existsIf(InventoryReader::isBalanced)
		.harmless();

	public static final InventoryField<List<Cidr>> BALANCER_CIDRS = ofCluster("balancerCidrs",
			cidrs("field.balancer-subnets.length", 0), Probes.USUAL.networks())
		.in(Group.MAIN, Message.of("field.balancer-subnets.label"),
				(inventory, settings) -> Probes.hint(settings.value(Balancer.CHOICE).orElse(Balancer.OTHER)))
		.described(
				"With a load balancer, the subnets that its probes and connections come from (default: the application "
						+ "subnets, and for a new cluster with version 2 also the hosts' subnets). On "
						+ "AWS, enter the load balancer's subnets. Omit this field for Azure (168.63.129.16/32) and "
						+ "Google Cloud (35.191.0.0/16, 130.211.0.0/22), whose ranges are built in. For any other load "
						+ "balancer, enter its addresses.",
				List.of("192.0.2.40/32"))
		.existsIf(InventoryReader::isBalanced);

	public static final InventoryField<List<DomainName>> NAMES = ofCluster("names",
			FieldType.list(DomainName::parse, DomainName.VALID, new DomainName("db.example.org"), "field.names.length",
					"field.names.most", 0, 16),
			List.of())
		.in(Group.NETWORK, Message.of("field.names"), Message.of("field.names.hint"))
		.described("DNS names that applications connect to. The certificates cover these names.",
				List.of("db.example.org"))
		.askedIf((settings, roles) -> settings.value(Transport.CHOICE) == Transport.TLS)
		.readBy(InventoryReader::readDistinct);

	public static final InventoryField<List<Library>> PRELOAD_LIBRARIES = ofCluster("preloadLibraries",
			FieldType.list(Library::parse, Library.VALID, Library.EXAMPLE, "field.libraries.length",
					"field.libraries.most", 0, 16),
			List.of())
		.in(Group.MAIN, Message.of("field.libraries"), Message.of("field.libraries.hint"))
		.described("Libraries to preload if you answered extensions=preloaded, each written as library or "
				+ "library=package", List.of("pg_cron"))
		.askedIf((settings, roles) -> settings.value(PostgresSettings.PRELOAD))
		.readBy(InventoryReader::readDistinct)
		.harmless();

	public static final InventoryField<DatabaseLocale> LOCALE = computed("locale",
			FieldType.text(DatabaseLocale::new, Message.of("field.locale.enter")), (reader) -> null)
		.in(Group.POSTGRESQL, Message.of("field.locale"), Message.of("field.locale.hint"))
		.described("The locale of new databases (default: C.UTF-8). A running cluster can't change it.", "en_US.UTF-8")
		.derived()
		.harmless();

	public static final InventoryField<List<ExtensionPackage>> EXTENSION_PACKAGES = ofCluster("extensionPackages",
			FieldType.list(ExtensionPackage::new, Message.of("field.packages.enter"), ExtensionPackage.EXAMPLE,
					"field.packages.length", "field.packages.most", 0, 32),
			List.of())
		.in(Group.POSTGRESQL, Message.of("field.packages"), Message.of("field.packages.hint"))
		.described("Packages for every database host: postgis, pgvector or a package's full name", List.of("postgis"))
		.readBy(InventoryReader::readDistinct)
		.harmless();

	public static final InventoryField<List<OwnSetting>> POSTGRESQL_SETTINGS = ofCluster("postgresqlSettings",
			OwnSettingsReader.TYPE, List.of())
		.in(Group.POSTGRESQL, Message.of("field.settings"), Message.of("field.settings.hint"))
		.described("PostgreSQL settings by name, which replace the calculated values", Map.of("work_mem", "32MB"))
		.inLines()
		.readBy(OwnSettingsReader::read);

	public static final InventoryField<List<OwnHbaLine>> PG_HBA = ofCluster("pgHba", FieldType.<OwnHbaLine>lines(),
			List.of())
		.in(Group.POSTGRESQL, Message.of("field.hba"), Message.of("field.hba.hint"))
		.described(
				"Lines to append to pg_hba.conf. The firewall opens port 5432 on the database hosts to their subnets.",
				List.of("hostssl app reporter 192.0.2.0/25 scram-sha-256"))
		.inLines()
		.readBy(OwnHbaLine::read);

	public static final InventoryField<List<LogicalSlot>> LOGICAL_SLOTS = ofCluster("logicalSlots",
			FieldType.<LogicalSlot>lines(), List.of())
		.in(Group.POSTGRESQL, Message.of("field.slots"), Message.of("field.slots.hint"))
		.described(
				"Logical replication slots that survive a failover: name, database and optionally the plugin (pgoutput or test_decoding)",
				List.of("debezium app"))
		.inLines()
		.readBy(LogicalSlot::read);

	public static final InventoryField<HostName> REPORTING_HOST = computed("reportingHost",
			FieldType.text(HostName::parse, HostName.VALID), (reader) -> null)
		.in(Group.CLUSTER, Message.of("field.reporting-host"), Message.of("field.reporting-host.hint"))
		.described("The database host that serves reports if you answered reporting=replica (default: the last one)",
				"pg3")
		.derived()
		.onlyWith(AddOns::reporting)
		.existsIf((reader) -> reader.shape().hasReportingReplica());

	public static final InventoryField<List<EtcdEndpoint>> ETCD_ENDPOINTS = ofCluster("etcdEndpoints",
			FieldType.list(EtcdEndpoint::parse, EtcdEndpoint.VALID, EtcdEndpoint.EXAMPLES.get(0), "field.etcd.length",
					"field.etcd.most", 1, 7),
			EtcdEndpoint.EXAMPLES)
		.in(Group.NETWORK, Message.of("field.etcd"), Message.of("field.etcd.hint"))
		.described(
				"The client URLs of an existing etcd, which replaces the bundle's own. Without a scheme, they use TLS if the cluster does.",
				List.of("https://etcd1.example.org:2379"))
		.derived()
		.existsIf((reader) -> reader.shape().hasExistingEtcd())
		.readBy(InventoryReader::readDistinct);

	public static final InventoryField<EtcdNamespace> ETCD_NAMESPACE = ofCluster("etcdNamespace",
			FieldType.text(EtcdNamespace::parse, EtcdNamespace.VALID), EtcdNamespace.USUAL)
		.in(Group.NETWORK, Message.of("field.namespace"), Message.of("field.namespace.hint"))
		.described("The key prefix in an existing etcd", "/service/")
		.derived()
		.existsIf((reader) -> reader.shape().hasExistingEtcd());

	public static final InventoryField<String> FORMER_DESIGN = computed("formerDesign",
			FieldType.text(InventoryFields::simple, Message.of("valid.former-design")), (reader) -> null)
		.in(Group.NETWORK, Message.of("field.former-design"), Message.of("field.former-design.hint"))
		.described(
				"Set when a simple cluster becomes full. HAProxy then also serves the simple design's ports on the VIP.",
				"simple")
		.existsIf(
				(reader) -> reader.shape().design() == Design.FULL && reader.shape().entry() == ClientAccess.KEEPALIVED)
		.readBy((reader, field) -> Objects.toString(reader.given(field), "").isBlank() ? null : reader.read(field))
		.harmless();

	/** Tells the hosts that a request left over from those that it adds later. */
	public static final InventoryField<Integer> UNUSED_HOSTS = computed("unusedHosts",
			FieldType.number(Measure.COUNT, MAX_PORT), (reader) -> null)
		.described("Set if the last hosts of a request got no role. They stay unused until you state roles.", 1)
		.askedIf((settings, roles) -> false);

	public static final InventoryField<List<Cidr>> MONITORING_CIDRS = ofCluster("monitoringCidrs",
			cidrs("field.monitoring-subnets.length", 1), List.of(Cidr.parse("192.0.2.9/32")))
		.in(Group.BACKUPS, Message.of("field.monitoring-subnets.label"), Message.of("field.monitoring-subnets"))
		.derived()
		.readBy(InventoryReader::readMonitoringCidrs)
		.onlyWith(AddOns::monitoring);

	public static final InventoryField<HostName> BACKUP_HOST_NAME = ofCluster("backupHostName",
			FieldType.name(HostName::parse, HostName.VALID, "-"), new HostName("backup1"))
		.in(Group.BACKUPS, Message.of("field.backup-name"), Message.of("field.backup-name.hint"))
		.onlyWith(AddOns::backupHost);

	public static final InventoryField<Ipv4Address> BACKUP_HOST_ADDRESS = ofCluster("backupHostAddress",
			FieldType.text((text) -> new HostSubnets().host(text), Ipv4Address.VALID), new Ipv4Address("192.0.2.41"))
		.in(Group.BACKUPS, Message.of("field.backup-address"), Message.of("field.backup-address.hint"))
		.onlyWith(AddOns::backupHost);

	public static final InventoryField<SshAddress> BACKUP_HOST_SSH = computed("backupHostSshAddress",
			FieldType.text(SshAddress::parse, SshAddress.VALID), (reader) -> null)
		.in(Group.BACKUPS, Message.of("field.ssh-address"), Message.of("field.ssh-address.hint"))
		.derived()
		.onlyWith(AddOns::backupHost);

	public static final InventoryField<Integer> BACKUP_HOST_SSH_PORT = computed("backupHostSshPort",
			FieldType.number(Measure.COUNT, MAX_PORT), (reader) -> null)
		.in(Group.NETWORK, Message.of("field.backup-ssh-port"), Message.of("field.backup-ssh-port.hint"))
		.derived()
		.onlyWith(AddOns::backupHost);

	public static final InventoryField<SshUser> BACKUP_HOST_SSH_USER = computed("backupHostSshUser",
			FieldType.text(SshUser::new, SshUser.VALID), (reader) -> null)
		.in(Group.NETWORK, Message.of("field.backup-ssh-user"), Message.of("field.backup-ssh-user.hint"))
		.derived()
		.onlyWith(AddOns::backupHost);

	public static final InventoryField<S3.Endpoint> S3_ENDPOINT = ofCluster("s3Endpoint",
			FieldType.text(S3.Endpoint::parse, S3.Endpoint.VALID), S3.Endpoint.parse("s3.example.org"))
		.in(Group.BACKUPS, Message.of("field.s3-endpoint"), Message.of("field.s3-endpoint.hint"))
		.onlyWith(AddOns::s3);

	public static final InventoryField<S3.Bucket> S3_BUCKET = ofCluster("s3Bucket",
			FieldType.text(S3.Bucket::parse, S3.Bucket.VALID), new S3.Bucket("example-backups"))
		.in(Group.BACKUPS, Message.of("field.bucket"), Message.of("field.bucket.hint"))
		.onlyWith(AddOns::s3);

	public static final InventoryField<S3.Region> S3_REGION = computed("s3Region",
			FieldType.text(S3.Region::new, S3.Region.VALID), (reader) -> reader.get(S3_ENDPOINT).region())
		.in(Group.BACKUPS, Message.of("field.region"), Message.of("field.region.hint"))
		.derived()
		.onlyWith(AddOns::s3);

	public static final InventoryField<LocalTime> BACKUP_TIME = ofCluster("backupTime",
			FieldType.text(TimeOfDay::parse, TimeOfDay.VALID), LocalTime.of(2, 0))
		.in(Group.BACKUPS, Message.of("field.backup-time"), Message.of("field.backup-time.hint"))
		.harmless()
		.onlyWith(AddOns::backedUp);

	public static final InventoryField<Integer> BACKUP_RETENTION_DAYS = ofCluster("backupRetentionDays",
			FieldType.number(Measure.DAYS, 3650), 14)
		.in(Group.BACKUPS, Message.of("field.retention"), Message.of("field.retention.hint"))
		.harmless()
		.onlyWith(AddOns::backedUp);

	public static final InventoryField<Integer> BACKUP_LINK_MBIT = ofCluster("backupLinkMbit",
			FieldType.number(Measure.MBIT, StatedSize.FASTEST_LINK_MBIT), 1000)
		.in(Group.BACKUPS, Message.of("field.backup-link"), Message.of("field.backup-link.hint"))
		.harmless()
		.onlyWith(AddOns::backedUp);

	public static final InventoryField<List<HostEntry>> STANDBY_HOSTS = ofCluster("standbyHosts",
			FieldType.<HostEntry>lines(StandbyHosts::line), List.of())
		.in(Group.MAIN, Message.of("field.standby-hosts.label"), Message.of("field.standby-hosts"))
		.described(
				"The hosts of the second site or server. Each line has a name, an address and optionally roles=postgresql+etcd+haproxy, sshAddress=, sshPort=, sshUser= and interface=. Without roles, list one server, or the counterparts of the first site's hosts. The sites share the backup host, unless a line has roles=pgbackrest or follows those counterparts.",
				List.of("pg4 198.51.100.11", "pg5 198.51.100.12", "pg6 198.51.100.13"))
		.askedIf((settings, roles) -> settings.value(Standby.CHOICE) != Standby.NONE
				&& Platform.of(settings).installed())
		.inLines()
		.readBy(StandbyHosts::read);

	public static final InventoryField<Vip> STANDBY_VIP = computed("standbyVip", FieldType.text(Vip::parse, Vip.VALID),
			(reader) -> null)
		.in(Group.MAIN, Message.of("field.standby-vip"), Message.of("field.standby-vip.hint"))
		.described("The second site's virtual IP", "198.51.100.100/24")
		.askedIf(KEEPALIVED.and((settings, roles) -> settings.value(Standby.CHOICE) != Standby.NONE
				&& Platform.of(settings).installed()))
		.derived()
		.existsIf((reader) -> reader.shape().entry() == ClientAccess.KEEPALIVED)
		.readBy(InventoryReader::readStandbyVip);

	public static final InventoryField<HostName> HOST_NAME = ofHost("name",
			FieldType.name(HostName::parse, HostName.VALID, "-"))
		.in(Group.HOSTS, Message.of("field.name"), Message.NONE);

	public static final InventoryField<Ipv4Address> HOST_ADDRESS = ofHost("address",
			FieldType.text(Ipv4Address::new, Ipv4Address.VALID))
		.in(Group.HOSTS, Message.of("field.address"), Message.NONE)
		.readBy(InventoryReader::readHostAddress);

	public static final InventoryField<SshAddress> HOST_SSH_ADDRESS = ofHost("sshAddress",
			FieldType.text(SshAddress::parse, SshAddress.VALID))
		.in(Group.HOSTS, Message.of("field.ssh-address"), Message.of("field.ssh-address.hint"))
		.described("Only needed if SSH and Ansible use a different address or name", "198.51.100.11")
		.derived();

	public static final InventoryField<Integer> HOST_SSH_PORT = ofHost("sshPort",
			FieldType.number(Measure.COUNT, MAX_PORT))
		.in(Group.HOSTS, Message.of("field.ssh-port"), Message.NONE)
		.described("Only needed if it isn't 22", 2222)
		.derived();

	public static final InventoryField<SshUser> HOST_SSH_USER = ofHost("sshUser",
			FieldType.text(SshUser::new, SshUser.VALID))
		.in(Group.HOSTS, Message.of("field.ssh-user"), Message.NONE)
		.described("The user that Ansible logs in as. Any user but root needs sudo.", "deploy")
		.derived();

	public static final InventoryField<InterfaceName> HOST_INTERFACE = ofHost("interface",
			FieldType.text(InterfaceName::parse, InterfaceName.VALID))
		.in(Group.HOSTS, Message.of("field.host-interface"), Message.of("field.host-interface.hint"))
		.described("Only needed if this host uses a different interface from the other hosts", "ens3")
		.askedIf(KEEPALIVED)
		.derived();

	public static final InventoryField<SiteName> HOST_SITE = ofHost("site",
			FieldType.name(SiteName::new, SiteName.VALID, "-"))
		.in(Group.HOSTS, Message.of("field.site"), Message.of("field.site.hint"))
		.described("Only used for clusters that span three sites")
		.existsIf((reader) -> reader.hasExample(InventoryFields.HOST_SITE));

	/** The backup host's fields, and the same fields of a host in the list. */
	public static final Map<InventoryField<?>, InventoryField<?>> OF_BACKUP_HOST = Map.of(BACKUP_HOST_NAME, HOST_NAME,
			BACKUP_HOST_ADDRESS, HOST_ADDRESS, BACKUP_HOST_SSH, HOST_SSH_ADDRESS, BACKUP_HOST_SSH_PORT, HOST_SSH_PORT,
			BACKUP_HOST_SSH_USER, HOST_SSH_USER);

	private InventoryFields() {
	}

	private static String simple(String design) {
		if (!design.equalsIgnoreCase(Design.SIMPLE.id())) {
			throw new InvalidInputException(Message.of("field.former-design.only-simple"));
		}
		return Design.SIMPLE.id();
	}

	/** Cluster-wide fields, including the list of hosts. */
	public static List<InventoryField<?>> ofCluster() {
		return Collections.unmodifiableList(CLUSTER_FIELDS);
	}

	/** Per-host fields. */
	public static List<InventoryField<?>> ofHost() {
		return Collections.unmodifiableList(OF_HOST);
	}

	private static <T> InventoryField<T> ofCluster(String id, FieldType<T> type, T example) {
		return computed(id, type, (reader) -> example);
	}

	private static <T> InventoryField<T> computed(String id, FieldType<T> type,
			Function<InventoryReader, @Nullable T> byDefault) {
		InventoryField<T> field = new InventoryField<>(id, type, byDefault);
		CLUSTER_FIELDS.add(field);
		return field;
	}

	/** Declares a per-host field. Example values come from the host's slot. */
	private static <T> InventoryField<T> ofHost(String id, FieldType<T> type) {
		InventoryField<T> field = new InventoryField<>(id, type, (reader) -> null);
		OF_HOST.add(field);
		return field;
	}

	/**
	 * Nested subnets are merged, because nftables rejects a set whose intervals overlap.
	 */
	private static FieldType<List<Cidr>> cidrs(String wrongLength, int fewest) {
		return FieldType
			.list(Cidr::parseOrHost, Cidr.VALID, EXAMPLE_NETWORK, wrongLength, "valid.networks", fewest, MAX_CIDRS)
			.then(Cidr::widest);
	}

}
