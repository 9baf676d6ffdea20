@param dev.pghaadvisor.bundle.Cluster cluster
- **Change a setting or an answer.**
  1. Run `prepare.sh` before you edit anything, because it rejects edited files. Then change the setting in every `hosts/*/etc/patroni/config.yml`. To change an answer, unpack the new bundle into another folder and run `sh prepare.sh --from OLD_DIR` there. Copy over your edits from the old folder, such as extra `pg_hba` lines, or `site.yml` will undo them.
  2. Run `ansible-playbook --check --diff --tags files site.yml` to see what would change.
  3. Run `ansible-playbook site.yml`. The playbook shows the differences, writes the shared settings (`bootstrap.dcs`) to etcd, and updates one host at a time.
@if(!cluster.direct())
- **`max_connections`** also determines every `maxconn` in `haproxy.cfg`. To change the limit, update your answers and regenerate the bundle. Never edit just one file.
@endif
- **Restarts.** If a setting requires a PostgreSQL restart, `site.yml` restarts the replicas first. The playbook then switches over and restarts the old leader. Applications are disconnected once, as in the drill. Timers such as `ttl` don't need a restart. If `max_connections` is lowered, the leader restarts first, without a switchover.
- **Unhealthy cluster.** `site.yml` exits without stopping or restarting any service. `pg-ha-cluster healthy` shows the reason.
- **Settings changed with `hactl edit-config`** are kept unless the file also sets them. `site.yml` also restarts any member that has a restart pending for one of these settings.
- **Without Ansible:**
  1. Run `sh install.sh` on one host at a time.
  2. On `${cluster.firstDatabase()}`, run `pg-ha-cluster differences`, and note whether any setting is being lowered. Then run `pg-ha-cluster apply`.
  3. If a setting is lowered, restart the leader first, without a switchover: `hactl restart ${cluster.name()} LEADER`. Then run `rm /var/lib/pg-ha/pending/leader-first` on `${cluster.firstDatabase()}`.
  4. On each host where `pg-ha-cluster waits` prints "replica", run `hactl restart ${cluster.name()} HOST`. If the command prints "leader", switch over first.
