# Alert rules for Prometheus. A "critical" alert means that applications or data are affected now. A "warning" means
# that the next failure would affect them.
groups:
  - name: main
    interval: 15s
    rules:
      - alert: NoLeader
        expr: count by (cluster) (up{cluster="main"}) unless on (cluster) (pg_ha_writable{cluster="main"} == 1 or (patroni_primary{cluster="main"} == 1 and patroni_postgres_running == 1))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No host is accepting writes. Run hactl list."
      - alert: SeveralLeaders
        expr: sum by (cluster) (pg_ha_writable{cluster="main"}) > 1
        for: 45s
        labels: {severity: critical}
        annotations:
          summary: "Several hosts are accepting writes. Stop PostgreSQL on any host that hactl list doesn't show as the leader."
      - alert: LeaderChanged
        expr: pg_ha_writable{cluster="main"} == 1 and min_over_time(pg_ha_writable{cluster="main"}[10m]) == 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} has become the leader. If that wasn't planned, see journalctl -u patroni."
      - alert: VipMisplaced
        expr: sum by (cluster) (pg_ha_vip{cluster="main"}) != 1 and count by (cluster) (pg_ha_vip{cluster="main"}) == 3
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The VIP is on {{ $value }} hosts. See journalctl -u keepalived."
      - alert: CannotTakeVip
        expr: pg_ha_vip_ready{cluster="main"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Keepalived on {{ $labels.host }} can't take the VIP. Run pg-ha-vip-ready there."
      - alert: NoWriteServer
        expr: haproxy_backend_active_servers{cluster="main", proxy=~"postgresql_(write|pooled)"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "HAProxy on {{ $labels.host }} has no healthy server for {{ $labels.proxy }}. See journalctl -u haproxy."
      - alert: TargetDown
        expr: up{cluster="main"} == 0 or pg_up{cluster="main"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus is not receiving {{ $labels.program }} metrics from {{ $labels.host }}."
      - alert: MetricsStale
        expr: time() - pg_ha_collected_timestamp_seconds{cluster="main"} > 60
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} is reporting stale metrics. Check pg-ha-metrics.timer and the clock."
      - alert: ReplicaMissing
        expr: pg_ha_streaming_replicas{cluster="main"} < 2
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A replica isn't streaming from {{ $labels.host }}. Run pg-ha-cluster healthy."
      - alert: NoSynchronousStandby
        expr: pg_ha_synchronous_standbys{cluster="main"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Commits on {{ $labels.host }} are waiting for a synchronous replica. Start one."
      - alert: ReplicaLags
        expr: pg_ha_replay_lag_bytes{cluster="main"} > 64 * 2^20
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.member }} is {{ $value | humanize1024 }}B behind {{ $labels.host }}. Run hactl list."
      - alert: FailoverPaused
        expr: max by (cluster) (patroni_is_paused{cluster="main"}) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Automatic failover is off. Run hactl resume when maintenance is finished."
      - alert: EtcdWithoutLeader
        expr: etcd_server_has_leader{cluster="main"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "etcd on {{ $labels.host }} has no quorum. Start the other members, or Patroni can't fail over."
      - alert: ConnectionsAlmostFull
        expr: pg_ha_connections_ratio{cluster="main"} > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} uses {{ $value | humanizePercentage }} of max_connections."
      - alert: TransactionIdsRunOut
        expr: max by (cluster) (pg_ha_transaction_id_age{cluster="main"}) > 1e9
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Half of the transaction IDs have been used. End old transactions, drop unused slots, then run VACUUM."
      - alert: DiskAlmostFull
        expr: node_filesystem_avail_bytes{cluster="main", fstype!~"tmpfs|squashfs|iso9660"} / node_filesystem_size_bytes < 0.15
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.host }} has {{ $value | humanizePercentage }} free space."
      - alert: ServiceFailed
        expr: node_systemd_unit_state{cluster="main", state="failed"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} has failed on {{ $labels.host }}."
      - alert: CertificateExpires
        expr: pg_ha_certificate_expiry_timestamp_seconds{cluster="main"} - time() < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.file }} on {{ $labels.host }} expires within 30 days."
      - alert: ArchivingBehind
        expr: pg_ha_archive_delay_seconds{cluster="main"} > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "WAL on {{ $labels.host }} is waiting to be archived. See journalctl -u patroni."
      - alert: RepositoryDown
        expr: pg_ha_repository_up{cluster="main"} == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} can't read the backups. Run pg-ha-backup status there."
      - alert: BackupTooOld
        expr: time() - max by (cluster) (pg_ha_backup_timestamp_seconds{cluster="main"}) > 36 * 3600
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "No backup has finished in the last 36 hours. If no backup is running, see journalctl -u pg-ha-backup."
      - alert: WalLost
        expr: time() - pg_ha_wal_lost_timestamp_seconds{cluster="main"} < 86400
        # After a failover, WAL can seem to be missing until the next check, which runs every 5 minutes.
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "WAL is missing from the repository, so you can't restore to some points in time. Run pg-ha-backup check on {{ $labels.host }}."
