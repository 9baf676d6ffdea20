@import dev.pghaadvisor.bundle.Cluster
@import dev.pghaadvisor.plan.shape.Role
@param Cluster cluster
!{var ours = "cluster=\"" + cluster.ofSite(cluster.name()) + "\"";}
!{var unlessStandby = cluster.paired() ? " unless on (cluster) pg_ha_other_site_writable{" + ours + "} == 1" : "";}
# Alert rules for Prometheus. A "critical" alert means that applications or data are affected now. A "warning" means
# that the next failure would affect them.
groups:
  - name: ${cluster.ofSite(cluster.name())}
    interval: 15s
    rules:
      - alert: NoLeader
        expr: count by (cluster) (up{${ours}}) unless on (cluster) (pg_ha_writable{${ours}} == 1 or (patroni_primary{${ours}} == 1 and patroni_postgres_running == 1))${unlessStandby}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No host is accepting writes. Run hactl list."
      - alert: SeveralLeaders
        expr: sum by (cluster) (pg_ha_writable{${ours}}) > 1
        for: 45s
        labels: {severity: critical}
        annotations:
          summary: "Several hosts are accepting writes. Stop PostgreSQL on any host that hactl list doesn't show as the leader."
      - alert: LeaderChanged
        expr: pg_ha_writable{${ours}} == 1 and min_over_time(pg_ha_writable{${ours}}[10m]) == 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} has become the leader. If that wasn't planned, see journalctl -u patroni."
      @if(cluster.keepalived())
      - alert: VipMisplaced
        expr: sum by (cluster) (pg_ha_vip{${ours}}) != 1 and count by (cluster) (pg_ha_vip{${ours}}) == ${cluster.names(Role.KEEPALIVED).size()}${cluster.direct() ? unlessStandby : ""}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The VIP is on {{ $value }} hosts. See journalctl -u keepalived."
      - alert: CannotTakeVip
        expr: pg_ha_vip_ready{${ours}} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Keepalived on {{ $labels.host }} can't take the VIP. Run pg-ha-vip-ready there."
      @endif
      @if(!cluster.direct())
      - alert: NoWriteServer
        expr: haproxy_backend_active_servers{${ours}, proxy=~"postgresql_(write|pooled)"} == 0${unlessStandby}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "HAProxy on {{ $labels.host }} has no healthy server for {{ $labels.proxy }}. See journalctl -u haproxy."
      @endif
      @if(cluster.paired())
      - alert: BothSitesAcceptWrites
        expr: pg_ha_writable{${ours}} == 1 and on (cluster) pg_ha_other_site_writable{${ours}} == 1
        for: 45s
        labels: {severity: critical}
        annotations:
          summary: "Both sites accept writes. Keep applications away from the old one, and see STANDBY.md."
      - alert: StandbyMissing
        expr: pg_ha_other_site_lag_bytes{${ours}} > 64 * 2^20 or pg_ha_other_site_streaming{${ours}} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The standby is behind {{ $labels.host }}, or isn't streaming from it. Run promote.yml without options."
      - alert: StandbyUnhealthy
        expr: max by (cluster) (pg_ha_other_site_writable{${ours}}) == 1 unless on (cluster) pg_ha_standby_healthy{${ours}} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "This site doesn't follow the other one, or a member doesn't. Run verify.yml for this site."
      @endif
      - alert: TargetDown
        expr: up{${ours}} == 0 or pg_up{${ours}} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus is not receiving {{ $labels.program }} metrics from {{ $labels.host }}."
      - alert: MetricsStale
        expr: time() - pg_ha_collected_timestamp_seconds{${ours}} > 60
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} is reporting stale metrics. Check pg-ha-metrics.timer and the clock."
      @if(!cluster.single())
      - alert: ReplicaMissing
        expr: pg_ha_streaming_replicas{${ours}} < ${cluster.names(Role.POSTGRESQL).size() - 1}
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A replica isn't streaming from {{ $labels.host }}. Run pg-ha-cluster healthy."
      @endif
      @if(cluster.plan().synchronous().on())
      - alert: NoSynchronousStandby
        expr: pg_ha_synchronous_standbys{${ours}} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          @if(!cluster.plan().synchronous().strict())
          summary: "New commits exist only on {{ $labels.host }}, and no replica can take over."
          @elseif(cluster.plan().shape().hasReportingReplica())
          summary: "No replica can take over from {{ $labels.host }}. Commits are waiting, unless the reporting replica confirms them."
          @else
          summary: "Commits on {{ $labels.host }} are waiting for a synchronous replica. Start one."
          @endif
      @endif
      - alert: ReplicaLags
        @if(cluster.plan().shape().hasReportingReplica())
        # The reporting replica lags on purpose.
        expr: pg_ha_replay_lag_bytes{${ours}, member!="${cluster.plan().reportingHost().name().value()}"} > 64 * 2^20
        @else
        expr: pg_ha_replay_lag_bytes{${ours}} > 64 * 2^20
        @endif
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.member }} is {{ $value | humanize1024 }}B behind {{ $labels.host }}. Run hactl list."
      - alert: FailoverPaused
        expr: max by (cluster) (patroni_is_paused{${ours}}) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "${cluster.single() ? "Patroni won't restart PostgreSQL after a crash." : "Automatic failover is off."} Run hactl resume when maintenance is finished."
      - alert: EtcdWithoutLeader
        expr: etcd_server_has_leader{${ours}} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "etcd on {{ $labels.host }} ${cluster.single() ? "isn't working. Without etcd, Patroni can't start PostgreSQL after a crash." : "has no quorum. Start the other members, or Patroni can't fail over."}"
      - alert: ConnectionsAlmostFull
        expr: pg_ha_connections_ratio{${ours}} > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} uses {{ $value | humanizePercentage }} of max_connections."
      - alert: TransactionIdsRunOut
        expr: max by (cluster) (pg_ha_transaction_id_age{${ours}}) > 1e9
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Half of the transaction IDs have been used. End old transactions, drop unused slots, then run VACUUM."
      - alert: DiskAlmostFull
        expr: node_filesystem_avail_bytes{${ours}, fstype!~"tmpfs|squashfs|iso9660"} / node_filesystem_size_bytes < 0.15
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.host }} has {{ $value | humanizePercentage }} free space."
      - alert: ServiceFailed
        expr: node_systemd_unit_state{${ours}, state="failed"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} has failed on {{ $labels.host }}."
      @if(cluster.tls() || cluster.addOns().backupHost())
      - alert: CertificateExpires
        expr: pg_ha_certificate_expiry_timestamp_seconds{${ours}} - time() < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.file }} on {{ $labels.host }} expires within 30 days."
      @endif
      @if(cluster.addOns().pooled())
      - alert: PoolerDown
        expr: pg_ha_pooler_up{${ours}} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "PgBouncer on {{ $labels.host }} isn't responding. See journalctl -u pgbouncer."
      - alert: PoolerClientsWait
        expr: pg_ha_pooler_waiting_clients{${ours}} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Clients are waiting for a connection on {{ $labels.host }}. Look for long transactions."
      @endif
      @if(cluster.addOns().backedUp())
      - alert: ArchivingBehind
        expr: pg_ha_archive_delay_seconds{${ours}} > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "WAL on {{ $labels.host }} is waiting to be archived. See journalctl -u patroni."
      - alert: RepositoryDown
        expr: pg_ha_repository_up{${ours}} == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} can't read the backups. Run pg-ha-backup status there."
      - alert: BackupTooOld
        expr: time() - max by (cluster) (pg_ha_backup_timestamp_seconds{${ours}}) > 36 * 3600${unlessStandby}
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "No backup has finished in the last 36 hours. If no backup is running, see journalctl -u pg-ha-backup."
      - alert: WalLost
        expr: time() - pg_ha_wal_lost_timestamp_seconds{${ours}} < 86400
        # After a failover, WAL can seem to be missing until the next check, which runs every 5 minutes.
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "WAL is missing from the repository, so you can't restore to some points in time. Run pg-ha-backup check on {{ $labels.host }}."
      @endif
