@param dev.pghaadvisor.bundle.Cluster cluster
- **Change a setting or an answer.**
  1. Change the setting in every `hosts/*/etc/patroni/config.yml`, after `prepare.sh`, which refuses edited files. To change an answer, unpack the new bundle into another folder and run `sh prepare.sh --from OLD_DIR` there. Copy over everything you had edited in the old folder, such as a role's line in `pg_hba`, or `site.yml` removes it.
  2. Run `ansible-playbook --check --diff --tags files site.yml` to see what would change.
  3. Run `ansible-playbook site.yml`. It shows the differences, writes the settings that all members share to etcd (`bootstrap.dcs` in the file), and updates one host at a time.
@if(!cluster.direct())
- **`max_connections`** also determines every `maxconn` in `haproxy.cfg`. Change it by changing your answers and generating a new bundle, never in one file alone.
@endif
- **Restarts.** If a setting requires a restart of PostgreSQL, `site.yml` restarts the replicas first. Then it switches over and restarts the old leader, which breaks application sessions once, as in the drill. Timers such as `ttl` need no restart. If `max_connections` is lowered, the leader restarts first, without a switchover.
- **Unhealthy cluster.** `site.yml` exits without stopping or restarting any service. `pg-ha-cluster healthy` shows the reason.
- **Settings made with `hactl edit-config`** stay if the file doesn't name them. If a member is still waiting for a restart because of such a setting, `site.yml` restarts it, too.
- **Without Ansible:**
  1. Run `sh install.sh` on one host at a time.
  2. On `${cluster.firstDatabase()}`, run `pg-ha-cluster differences`, which also shows whether a setting is being lowered, then `pg-ha-cluster apply`.
  3. If a setting is lowered, restart the leader first, without a switchover: `hactl restart ${cluster.name()} LEADER`. Then run `rm /var/lib/pg-ha/pending/leader-first` on `${cluster.firstDatabase()}`.
  4. On each host where `pg-ha-cluster waits` prints "replica", run `hactl restart ${cluster.name()} HOST`. If it prints "leader", switch over first.
