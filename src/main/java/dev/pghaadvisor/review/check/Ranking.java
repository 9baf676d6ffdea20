package dev.pghaadvisor.review.check;

import java.util.Comparator;
import java.util.List;

/** Orders findings by how soon they hurt. The order is our judgement. */
public final class Ranking {

	private static final String BROKEN_OR_OPEN_NOW = """
			patroni-not-started yaml-invalid cluster-identity-differs member-name-duplicate config-rejected etcd-api-mismatch
			etcd-login-unsupported cluster-paused no-failover-candidate haproxy-http-mode haproxy-check-cannot-pass haproxy-role-blind
			hba-trust-remote pgbouncer-no-password connect-address-unreachable hba-replication-missing
			vip-manager-mismatch vip-unreachable vip-not-tied-to-leader vrrp-peers-differ vip-check-reads-json
			replica-stops-replay member-unhealthy archiver-failing slot-abandoned haproxy-sync-path
			etcd-force-new-cluster etcd-advertises-loopback durability-off
			""";

	private static final String ONE_STEP_AWAY = """
			etcd3-lock-bug sync-not-effective setting-misplaced setting-ignored-locally bootstrap-differs-from-live
			members-share-host etcd-too-few-members dcs-single-endpoint data-not-persistent sync-strict-no-spare pgbouncer-fixed-host
			haproxy-member-missing vip-check-ineffective vip-weight-ineffective standby-source-unsafe
			password-from-sample exposed-port etcd-bootstrap-inconsistent backup-config-mismatch archive-unsafe hba-absent
			timers-unsafe failover-lag-extreme backup-missing backup-on-member restapi-unprotected etcd-unprotected
			hba-open-to-all haproxy-stats-open
			""";

	private static final List<String> URGENT = List.of((BROKEN_OR_OPEN_NOW + ONE_STEP_AWAY).split("\\s+"));

	/** The remaining findings are weak defaults, which follow by severity. */
	public static final Comparator<Verdict> ORDER = Comparator.comparing(Ranking::place)
		.thenComparing(Verdict::severity);

	private Ranking() {
	}

	private static int place(Verdict verdict) {
		// A private network might protect a port that isn't exposed.
		String id = verdict.isExposed() ? "exposed-port" : verdict.check().id();
		// Inconsistent names don't hurt a running etcd, but a new one doesn't start.
		boolean mild = verdict.severity() == Severity.HYGIENE && !id.equals("etcd-bootstrap-inconsistent");
		return (URGENT.contains(id) && !mild) ? URGENT.indexOf(id) : URGENT.size();
	}

}
