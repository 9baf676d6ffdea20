package dev.pghaadvisor.report.change;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/**
 * The most that a new value of a question or an inventory field does to a running
 * cluster.
 */
public enum FieldEffect implements Named {

	/**
	 * Only verdicts, warnings and comments change, because a running cluster keeps its
	 * layout.
	 */
	ADVICE("criticality availability failover-errors failure-domains team drivers etcd backupLinkMbit probeIntervalSeconds probeThreshold site"),

	SSH("sshAddress sshPort sshUser backupHostSshAddress backupHostSshPort backupHostSshUser"),

	RELOAD("rto rpo without-standby replication host-failures read-scaling read-age read-fallback reporting logging storage network load-balancer "
			+ "applicationCidrs databaseRoles importedRoles databaseLinkMbit balancerCidrs names pgHba reportingHost etcdEndpoints "
			+ "formerDesign monitoringCidrs backupTime backupRetentionDays walDiskGb"),

	RESTART("workload write-load work connections routing extensions databaseMemoryGb databaseCores preloadLibraries postgresqlSettings logicalSlots"),

	INSTALL("pooler backups monitoring existing-data sites second-site extensionPackages"),

	REPOSITORY("backupHostName backupHostAddress s3Endpoint s3Bucket s3Region"),

	HOSTS("hosts standbyHosts address roles design size"),

	UPGRADE("postgresql packages"),

	BY_HAND("encryption watchdog"),

	FIXED("platform cluster vip standbyVip interface virtualRouterId database applicationUser locale etcdNamespace entry name");

	private final Set<String> ids;

	FieldEffect(String ids) {
		this.ids = Set.of(ids.split(" "));
	}

	/** Returns empty for a question that only someone's own rules have. */
	public static Optional<FieldEffect> of(String id) {
		return Stream.of(values()).filter((effect) -> effect.ids.contains(id)).findFirst();
	}

	public static Message words(String id) {
		return Message.of("effect." + of(id).map(Named::id).orElse("unknown"));
	}

}
