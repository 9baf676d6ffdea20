package dev.pghaadvisor.review.check;

import java.util.Set;

import dev.pghaadvisor.review.config.Companions;
import dev.pghaadvisor.review.config.ConfigTopic;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Passage;

/** Decides whether a check concerns a cluster, and which unread files leave it open. */
final class Coverage {

	/** Variables can replace the settings that these checks read. */
	private static final Set<String> OVERRIDABLE = Set.of("connect-address-unreachable", "restapi-unprotected",
			"etcd-unprotected", "etcd-single-endpoint", "dcs-single-endpoint", "member-name-duplicate",
			"cluster-identity-differs");

	private Coverage() {
	}

	static boolean isOverridden(ConfigCheck check, Setup setup) {
		String id = check.id();
		Set<ConfigTopic> unread = setup.companions().unread();
		return (OVERRIDABLE.contains(id) && unread.contains(ConfigTopic.VARIABLES))
				|| (Set.of("hba-absent", "backup-missing").contains(id) && unread.contains(check.topic()))
				|| (id.equals("hba-absent") && unread.contains(ConfigTopic.PATRONI))
				|| (id.equals("vip-not-tied-to-leader") && unread.contains(ConfigTopic.HAPROXY));
	}

	/**
	 * A program only counts as absent if the collected hosts show another entry point.
	 */
	static boolean applies(ConfigCheck check, Setup setup) {
		Companions companions = setup.companions();
		boolean managed = !companions.vipManagers().isEmpty();
		boolean entry = managed || !setup.haproxy().isEmpty() || !setup.vrrp().isEmpty();
		boolean complete = entry && !companions.of(Passage.Kind.STATE).isEmpty();
		return companions.unread().contains(check.topic()) || switch (check.topic()) {
			case ETCD -> setup.otherDcs().isEmpty();
			case HAPROXY -> !setup.haproxy().isEmpty() || isPossible("haproxy", complete, companions);
			case KEEPALIVED -> !setup.vrrp().isEmpty() || (!managed && isPossible("keepalived", complete, companions));
			case PGBOUNCER -> !setup.pgbouncer().isEmpty() || isPossible("pgbouncer", complete, companions)
					|| setup.writes().stream().anyMatch(setup::isPoolerTier);
			case VIP_MANAGER -> managed || !entry;
			default -> true;
		};
	}

	private static boolean isPossible(String program, boolean complete, Companions companions) {
		return !complete
				|| companions.state("running").stream().anyMatch((running) -> running.text().contains(program));
	}

}
