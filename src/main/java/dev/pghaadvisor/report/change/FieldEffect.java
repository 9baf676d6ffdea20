package dev.pghaadvisor.report.change;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.questionnaire.ChangeEffect;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.text.Message;

/**
 * The most that a new value of a question or an inventory field does to a running
 * cluster.
 */
public final class FieldEffect {

	/** Questions declare their effect in the rule files. */
	private static final Map<ChangeEffect, Set<String>> FIELDS = Map.of(ChangeEffect.ADVICE, Set.of("databaseSizeGb",
			"backupLinkMbit", "probeIntervalSeconds", "probeThreshold", "site", "unusedHosts", "keptHost"),
			ChangeEffect.SSH,
			Set.of("sshAddress", "sshPort", "sshUser", "backupHostSshAddress", "backupHostSshPort",
					"backupHostSshUser"),
			ChangeEffect.RELOAD,
			Set.of("applicationCidrs", "databaseRoles", "importedRoles", "databaseLinkMbit", "balancerCidrs", "names",
					"pgHba", "reportingHost", "etcdEndpoints", "formerDesign", "monitoringCidrs", "backupTime",
					"backupRetentionDays", "walDiskGb"),
			ChangeEffect.RESTART,
			Set.of("databaseMemoryGb", "databaseCores", "preloadLibraries", "postgresqlSettings", "logicalSlots"),
			ChangeEffect.INSTALL, Set.of("extensionPackages"), ChangeEffect.REPOSITORY,
			Set.of("backupHostName", "backupHostAddress", "s3Endpoint", "s3Bucket", "s3Region"), ChangeEffect.HOSTS,
			Set.of("hosts", "standbyHosts", "address", "roles", "design", "size"), ChangeEffect.FIXED,
			Set.of("cluster", "vip", "standbyVip", "interface", "virtualRouterId", "database", "applicationUser",
					"locale", "etcdNamespace", "entry", "name"));

	private FieldEffect() {
	}

	/** Returns empty for a question of someone's own rules that declares no effect. */
	public static Optional<ChangeEffect> of(Questionnaire questionnaire, String id) {
		return FIELDS.entrySet()
			.stream()
			.filter((fields) -> fields.getValue().contains(id))
			.map(Map.Entry::getKey)
			.findFirst()
			.or(() -> questionnaire.asks(id) ? questionnaire.question(id).later() : Optional.empty());
	}

	public static Message words(Questionnaire questionnaire, String id) {
		return Message.of("effect." + of(questionnaire, id).map(Named::id).orElse("unknown"));
	}

}
