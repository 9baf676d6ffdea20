@import dev.pghaadvisor.plan.shape.Platform.EtcdApi
@param dev.pghaadvisor.bundle.Cluster cluster
!{if (cluster.single()) return;}
!{var v2 = cluster.platform().etcdApi() == EtcdApi.V2;}
### etcd keeps restarting with `has already been bootstrapped`

This member has lost its data, and the others don't take it back under its old ID. If it has its own disk, check that the disk is mounted at `/var/lib/etcd`. If the data is gone, run this on your machine. It removes the member and adds it again, while PostgreSQL keeps running.

    ansible-playbook reshape.yml -e really=yes

### Most etcd members are lost for good

Recovery wasn't tested with these files. First, back up `/var/lib/etcd` and the remaining databases. An empty etcd has no record of which replica confirmed the last commits, so any member could become the leader. Then follow "Disaster recovery" in ${v2 ? "the v2 admin guide for your etcd version. The chapter of that name in the operations guide doesn't cover Patroni's keys" : "the operations guide for your etcd version"}.

@if(!v2)
@if(!cluster.platform().has("patroni", "4.1"))
### PostgreSQL restarts on a healthy leader

On the leader, `journalctl -u patroni` shows `failed to update leader lock` during an etcd leader election. The cause is a Patroni 4.0.7 bug, fixed in versions 4.0.9 and 4.1.3. A host that stalls for one to three seconds can trigger the bug. ${cluster.platform().title()} doesn't have the fix yet, but the PostgreSQL project's repository does. First write these lines to `/etc/apt/preferences.d/patroni` on every database host, so that only Patroni comes from that repository:

    Package: *
    Pin: origin apt.postgresql.org
    Pin-Priority: 100

    Package: patroni
    Pin: origin apt.postgresql.org
    Pin-Priority: 500

Then add the repository (see https://www.postgresql.org/download/linux/debian/). Deploy the new files (`ansible-playbook site.yml`). Run `ansible-playbook update.yml`, which updates one host at a time. `preflight.sh` accepts Patroni 4.1.3 and later. These versions weren't tested on ${cluster.platform().title()}.

@endif
### etcd refuses writes and `${cluster.etcdctlByName()} alarm list` shows `NOSPACE`

The etcd database has reached `ETCD_QUOTA_BACKEND_BYTES`. etcd compacts its history every hour, but the file only shrinks when you defragment it.

1. Check that no member is catching up. In `${cluster.etcdctlByName()} endpoint status --cluster -w table`, `RAFT APPLIED INDEX` must be almost the same for all members. Before etcd 3.5.23, defragmenting a member that is catching up can corrupt its data.
2. Run `${cluster.etcdctlByName()} defrag` on one member at a time, with the etcd leader last.
3. Run `${cluster.etcdctlByName()} alarm disarm` once.
@endif
