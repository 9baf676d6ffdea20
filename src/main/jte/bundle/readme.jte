@import dev.pghaadvisor.plan.Reads
@import dev.pghaadvisor.plan.shape.Balancer
@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.plan.shape.Role
@import dev.pghaadvisor.bundle.Snippet
@import dev.pghaadvisor.bundle.HostFiles
@import dev.pghaadvisor.bundle.TlsFiles
@param dev.pghaadvisor.bundle.Cluster cluster
# ${cluster.name()}: PostgreSQL ${cluster.platform().postgresql()} with high availability

@if(!cluster.tls())
**Traffic between the hosts is not encrypted.** Keep it on a network you trust.
@endif
**Something is wrong?** See [When something is wrong](#when-something-is-wrong).

${cluster.addOns().backedUp() ? "**Lost data?** See [Backups](#backups)." : "**You haven't chosen backups.** Replicas copy every mistake immediately. Before you store real data, choose backups in the advisor or set up your own."}

@if(cluster.direct())
Applications connect to ${cluster.entryPoint().title()}, port ${cluster.writePort()}, database `${cluster.database()}`, user `${cluster.applicationUser()}`. ${cluster.entryPoint().follows()}
@else
Applications connect to ${cluster.entryPoint().title()}, database `${cluster.database()}`, user `${cluster.applicationUser()}`: port ${cluster.writePort()} for the leader, port ${Ports.HAPROXY_READ} for the replicas.
@endif


| host | address | runs |
|---|---|---|
@for(HostFiles host : cluster.hosts())
| ${host.name()} | ${host.address()} | ${String.join(", ", host.view().roles())}${host.view().inSite()} |
@endfor


Your answers are in `answers.yaml`, the reasons for this design in `report.html`, and the firewall rules in `hosts/*/etc/pg-ha/firewall.nft`.

## Before you start

- **Every host** runs ${cluster.platform().title()} with the address above, and has python3, an apt source for its packages and a synchronised clock.@if(cluster.etcdV2()) The clocks of the etcd hosts must agree within a second, because with etcd's v2 API the leader lock expires by the clock.@endif It also needs sudo unless you log in as root.
- **Database hosts** have ${cluster.plan().inventory().databaseMemoryGb()} GB of RAM, ${cluster.plan().inventory().databaseCores()} cores, ${cluster.plan().inventory().walDiskGb()} GB for WAL in addition to the data, and ${cluster.plan().inventory().databaseLinkMbit()} Mbit/s between them. The PostgreSQL settings assume this hardware. `site.yml` refuses a host with too little RAM to start PostgreSQL, and lists what else is smaller than assumed. It doesn't measure the network. If your hosts differ, enter their sizes in the advisor and regenerate the files.
@for(String lines : cluster.chapters(Snippet.README_NETWORK))
${lines}
@endfor
- **Your own firewall**, such as ufw, must let these hosts reach each other on the ports in `firewall.nft`@if(cluster.keepalived()), and must allow protocol 112 (VRRP) between the Keepalived hosts@endif. Traffic that one nftables table accepts can still be rejected by another.
@for(String lines : cluster.chapters(Snippet.README_DATA))
${lines}
@endfor
- **Your machine** has this folder unpacked, a shell, `openssl`, and `ansible-playbook` from `ansible-core` ${cluster.platform().oldestAnsible(cluster.tls())} or later (tested with ${cluster.platform().triedAnsible()}).${cluster.platform().supportedAnsible().equals(cluster.platform().oldestAnsible(cluster.tls())) ? "" : " Ansible itself supports the Python version of " + cluster.platform().title() + " from " + cluster.platform().supportedAnsible() + " on. If your system has an older one, `pipx install ansible-core` installs a newer one."} To test the connection, install `psql` (package `postgresql-client`).
- **SSH access** to every host as root, or as a user with sudo. Log in to each host once so that ssh knows its host key. If you don't log in as root, add `-u USER -b -K` to every `ansible-playbook` command below. If you do, but your local account has another name, add `-u root`.

## 1. Create the passwords${cluster.tls() ? " and certificates" : ""}

@if(cluster.addOns().s3())
First save the bucket's access key in `secrets/`, as described above.

@endif
    sh prepare.sh

This creates them on your machine, in `secrets/`, and copies them into `hosts/`. Protect this folder like a private key.${cluster.tls() ? " Applications use `secrets/ca.crt` to verify the server. Anyone who has one of the CA keys, `secrets/ca.pem` or `secrets/etcd-ca.pem`, can impersonate any host." : ""}

- **Newer bundle for the same cluster:** run `sh prepare.sh --from OLD_DIR` in its folder to reuse the existing secrets. To replace the passwords of a running cluster, see [Change the passwords](#change-the-passwords).
${cluster.tls() ? "- **Your own CA, or certificates signed elsewhere:** add `--ca DIR` or `--csr` the first time. See [Maintenance](#maintenance).\n" : ""}
The script was tested with dash and busybox on Linux, not on macOS.
${cluster.captured("prepare")}
## 2. Install and start

    ansible-playbook site.yml

This takes two to six minutes. At the end, every host must show `unreachable=0` and `failed=0`. Lines with `FAILED - RETRYING` are normal: the playbook is waiting for a service.

The playbook refuses hosts that have files or databases from another installation. It installs packages without starting their services, and has every file checked by its own program. Then it starts etcd on all its hosts, Patroni on ${cluster.firstDatabase()}, Patroni on the other hosts@if(!cluster.direct()), HAProxy@endif@if(cluster.keepalived()), Keepalived@endif, and waits until every replica follows the leader.

If a task fails, fix the problem shown in the last red line and run the playbook again. It continues where it stopped. On a fully installed cluster, another run changes and restarts nothing.
${cluster.captured("site")}
**Without Ansible:** copy `hosts/HOST/` to each host (`scp -r hosts/${cluster.firstDatabase()} root@${cluster.ssh().copyTo(cluster.hosts().get(0).name())}:`) and run `sh install.sh` there as root, in this order: ${cluster.installOrder()}. If a host has to wait for another, the script says so. The cluster is complete after the last one, but its first leader may not be ${cluster.firstDatabase()}. Delete the copies afterwards, because they contain passwords.

@for(String lines : cluster.chapters(Snippet.README_ENTRY))
${lines}

@endfor
## ${cluster.step(3)}. Check

    ansible-playbook verify.yml

Every host must end with `unreachable=0` and `failed=0`. The playbook checks that one member leads and the others follow, and that etcd, services, firewall${cluster.tls() ? ", certificates" : ""} and the connection for applications work. It writes one row to a temporary table, as an application would, and changes nothing else.
@if(cluster.plan().balancer() != null)


It bypasses the load balancer and connects to the hosts' own addresses, and so do the drills below. To see whether the load balancer works, look at ${cluster.plan().balancer() == Balancer.AWS ? "the health of each target group" : "its list of healthy targets"}${cluster.direct() ? ": for writes only the leader is healthy" + (cluster.plan().readsThroughBalancer() ? ", for reads all the others" : "") : ": all of them must be healthy"}. **If none is healthy, its probes don't arrive.**@if(cluster.plan().balancer().failsOpen()) The `psql` command below can still succeed by luck then, because the load balancer sends connections to any target.@endif
@if(cluster.plan().balancer() == Balancer.AWS)


    aws elbv2 describe-target-health --target-group-arn ARN --output text --query 'TargetHealthDescriptions[].[Target.Id,TargetHealth.State,TargetHealth.Reason]'
@endif
@endif
${cluster.captured("verify")}
@for(String lines : cluster.chapters(Snippet.README_CHECK))
${lines}

@endfor
Connect from a machine ${cluster.plan().balancer() != null && cluster.plan().balancer().between() ? "that the load balancer lets in" : "in an application subnet (all others are refused)"}, with the password in `secrets/application`:

    PGPASSWORD=$(cat secrets/application) psql "host=${cluster.entryPoint().address()} port=${cluster.writePort()} dbname=${cluster.database()} user=${cluster.applicationUser()} connect_timeout=3 target_session_attrs=read-write${cluster.entryPoint().libpqTls()}" -c "SELECT pg_is_in_recovery()"
${cluster.captured("psql")}
${cluster.plan().balancer() != null && cluster.entryPoint().unnamed() ? "Replace `BALANCER` with the load balancer's address, here and below." + (cluster.tls() ? " To use `sslmode=verify-full` as well, enter the load balancer's DNS name in the advisor (names in DNS) and regenerate the files." : "") + "\n\n" : ""}Set timeouts in your applications. Otherwise a session can hang long after a failover. For drivers based on libpq:

    host=${cluster.entryPoint().address()} port=${cluster.writePort()} dbname=${cluster.database()} user=${cluster.applicationUser()} connect_timeout=3 keepalives_idle=10 keepalives_interval=5 keepalives_count=3 tcp_user_timeout=15000 target_session_attrs=read-write${cluster.entryPoint().libpqTls().replace("secrets/", "")}

`tcp_user_timeout` ends a session that was waiting for an answer when the leader's host failed. Without it, the session hangs until the client's kernel gives up, which takes up to 15 minutes. The drawback: it also ends a session whose data the server doesn't accept for 15 s, such as a `COPY` that waits for a lock. Leave it out if that's worse for you.

For pgjdbc, set `socketTimeout` to the longest time in seconds that a query can take:

    jdbc:postgresql://${cluster.entryPoint().jdbcHosts()}/${cluster.database()}?user=${cluster.applicationUser()}&targetServerType=primary&connectTimeout=3&socketTimeout=60&tcpKeepAlive=true${cluster.entryPoint().jdbcTls()}${cluster.entryPoint().jdbcPooler()}@if(cluster.entryPoint().manyHosts())&hostRecheckSeconds=2@endif

@if(cluster.entryPoint().manyHosts() && cluster.direct())
The driver tries the hosts in order and stays with the one that accepts writes. If a host is down, every new connection may wait for its connect timeout first, so use a connection pool.

@endif
@if(cluster.plan().readsByDrivers())
To read from replicas, use `target_session_attrs=${Reads.of(cluster.plan()).fallBack() ? "prefer-standby" : "standby"} load_balance_hosts=random` instead. That needs libpq 16 or later: libpq 14 and 15 only support the first parameter and send all readers to the first replica. For pgjdbc use `targetServerType=${Reads.of(cluster.plan()).fallBack() ? "preferSecondary" : "secondary"}&loadBalanceHosts=true`. If there is no replica, ${Reads.of(cluster.plan()).fallBack() ? "readers connect to the leader" : "readers can't connect"}.

@elseif(cluster.plan().readsThroughBalancer())
To read from replicas, connect to the load balancer's listener for reads, ${cluster.plan().readersRefuseTheLeader() ? "with `target_session_attrs=standby` (libpq 14 or later) or, for pgjdbc, `targetServerType=secondary`. If no replica is available, the load balancer sends connections to any host, and this setting makes the driver refuse the leader" : "without `target_session_attrs` and `targetServerType`"}. `SELECT pg_is_in_recovery()` returns `t` there.

@endif
@for(String lines : cluster.chapters(Snippet.README_USE))
${lines}

@endfor
## ${cluster.step(4)}. Test a failover

Start with a planned switchover, which makes another member the leader:

    ansible-playbook drill.yml

Open connections break once, so applications must reconnect. Meanwhile, two writers insert rows from ${cluster.plan().with(Role.POSTGRESQL).size() > 2 ? "a database host that is neither the old nor the new leader" : "the database host that becomes the leader"}. One opens a new connection for every row, the other keeps its session. At the end, the drill shows how long writes paused compared with the forecast, which errors occurred, and how many committed transactions were lost.

The drill refuses to start if the cluster isn't healthy. It fails if a committed transaction was lost, the wrong member leads, or the cluster doesn't recover. A time outside the forecast is only reported, because your hardware differs from ours. The drill writes to its own table and drops it at the end.
${cluster.captured("drill")}
@if(!cluster.plan().synchronous().on() && !cluster.captured("drill").isEmpty())
This output is from a cluster with synchronous replication. Yours replicates asynchronously: a planned switchover loses no committed transactions either, but a failover can.

@endif
Then test a real failure, before anyone depends on the cluster:

    ansible-playbook drill.yml -e drill=poweroff -e really=yes

This resets the leader's host without a shutdown, and the host boots again. Without `really=yes`, the drill only names the host it would reset. @if(cluster.plan().synchronous().on())It fails if a committed transaction was lost.@else${"**Without synchronous replication, committed transactions can be lost.** The drill shows how many and doesn't fail."}@endif

The drill waits until another member leads. Then it waits up to ten minutes (`-e back_within=SECONDS`) until the host is back and follows. Some hosts stay off until you switch them on. If the host is back within the ttl of ${cluster.plan().patroni().ttl()} s, it may become the leader again before another member can take over. The drill tells you if that happened.

Unlike in a power failure, the kernel first writes its buffers to the disks. So the drill doesn't test whether your disks keep what they have confirmed.
${cluster.captured("poweroff")}
@if(!cluster.plan().synchronous().on() && !cluster.captured("poweroff").isEmpty())
This output is from a cluster with synchronous replication, too. Instead of its last promise, yours shows how much a failover can lose.

@endif
You can also run `writer.py` yourself while you test something else. Run it on a machine in an application subnet, with `python3-psycopg2` installed. The top of the file shows how.

## Operations

`hactl` is `patronictl` for this cluster. Run it as root (`su -`, not `su`) on a database host. Patroni and PostgreSQL log to the journal: `journalctl -u patroni`.

### When something is wrong

@template.bundle.trouble(cluster = cluster)
@for(String lines : cluster.chapters(Snippet.README_TROUBLE))
${lines}
@endfor


@for(String lines : cluster.chapters(Snippet.README_CHAPTER))
${lines}

@endfor
### Maintenance

@for(String lines : cluster.chapters(Snippet.README_OPERATE))
${lines}
@endfor
- **Package upgrades.** Upgrade the replicas first, one at a time. Then switch over and upgrade the old leader. Unattended upgrades skip these packages (`/etc/apt/apt.conf.d/60pg-ha`).
  - PostgreSQL: `apt-get update && apt-get install --only-upgrade postgresql-${cluster.platform().postgresql()}`, then `hactl restart ${cluster.name()} HOST`. Until that restart, the server keeps running the old version. `hactl version ${cluster.name()}` shows each member's version.
  - Patroni: the package restarts Patroni, and PostgreSQL with it.
  - etcd: one member at a time.
${cluster.plan().haproxy() == null ? (cluster.keepalived() ? "  - Keepalived: only on a host without the VIP.\n" : "") : cluster.keepalived() ? "  - HAProxy and Keepalived: only on a host without the VIP.\n" : "  - HAProxy: one host at a time.\n"}- **System upgrades.** A library upgrade requires service restarts and a kernel upgrade a reboot, on every host within the same hour. Restart or reboot one host at a time, the leader after a switchover. `needrestart` doesn't preselect the cluster's services (`/etc/needrestart/conf.d/60-pg-ha.conf`). `unattended-upgrades` only reboots if `Unattended-Upgrade::Automatic-Reboot` is on: leave it off.
- **VM snapshots** pause a host, for seconds if they include its memory. A pause longer than the ttl causes a failover. A host restored from an older snapshot has an old copy of etcd and the database, which must never start alongside the others. Replace it like a failed host.
- **Major upgrades** of PostgreSQL or Debian aren't covered by these files. Build a second cluster next to this one and move the data with a dump or logical replication. Logical replication needs the steps below, which weren't tested in the lab:
  - Change `wal_level` from `replica` to `logical`, which requires a restart.
  - Add your replication slot under `slots` in `hactl edit-config`, for example `slots: {move: {type: logical, database: ${cluster.database()}, plugin: pgoutput}}`. Patroni creates it and keeps it across failovers. It drops any slot it doesn't know as soon as no client uses it.
  - **Patroni restarts PostgreSQL on every replica for this slot** and turns on `hot_standby_feedback` there. A long query on a replica then delays vacuum on the leader.
  - Create the subscription `WITH (create_slot = false, slot_name = move)`. It creates more slots while it copies tables. During the copy, add `ignore_slots: [{type: logical, plugin: pgoutput}]`.
@if(!cluster.addOns().monitoring())
- **Monitoring.** The advisor can add exporters and alerts for Prometheus. For another system, run its agent on the hosts, because the firewall blocks ${cluster.plan().balancer() != null && cluster.direct() ? "etcd's ports for other hosts, and Patroni's for all but the probing subnets" : "the ports of Patroni" + (cluster.plan().haproxy() == null ? " and etcd" : ", etcd and HAProxy's metrics") + " for other hosts"}.
  - Patroni: `${cluster.tls() ? "https" : "http"}://ADDRESS:${Ports.PATRONI}/metrics`, with the host's own address.
${cluster.plan().haproxy() == null ? "" : "  - HAProxy: `http://127.0.0.1:" + Ports.HAPROXY_HEALTH + "/metrics`.\n"}  - etcd: `${cluster.tls() ? "https" : "http"}://127.0.0.1:${Ports.ETCD_CLIENT}/metrics`${cluster.tls() ? ", with the client certificate `" + TlsFiles.ETCD + "`" : ""}.
  - PostgreSQL: run `CREATE ROLE prometheus LOGIN IN ROLE pg_monitor` on the leader. Debian's `prometheus-postgres-exporter` then connects with `user=prometheus host=/run/postgresql dbname=postgres`.
- **Alerts** worth having:
  - `pg-ha-cluster healthy` or `${cluster.etcdctlByName()} endpoint health --cluster` fails.
${cluster.plan().synchronous().on() ? "  - No member is a `Sync Standby` in `hactl list`. Commits then don't wait for a standby, and no replica can take over.\n" : ""}  - A service isn't active, a unit has failed, or a disk is filling up.
  - A slot in `pg_replication_slots` has the `wal_status` `unreserved` or `lost`.
  - A replica's `replay_lag` in `pg_stat_replication` reaches several minutes.
  - `max(age(datfrozenxid))` in `pg_database` is above 500 million. Writes stop before it reaches 2,100 million, and a failover doesn't help.
  - Updates are pending for the packages in `/etc/apt/apt.conf.d/60pg-ha`.
@endif
- **Firewall.** The rules only affect this cluster's ports@if(cluster.keepalived()) and, on Keepalived hosts, VRRP@endif. They have their own table, `inet pg_ha`, and leave your rules alone.
@for(String lines : cluster.chapters(Snippet.README_MORE))
${lines}

@endfor
### Change settings

@for(String lines : cluster.chapters(Snippet.README_CHANGE))
${lines}
@endfor
- **Names, addresses and the design of a running cluster** can't be changed this way. Build a new cluster and move the data.

### Change the passwords

    sh prepare.sh --rotate
    ansible-playbook rotate.yml
${cluster.captured("rotate")}
`prepare.sh --rotate` creates new passwords as `secrets/NAME.next` and changes nothing yet. To replace only some, add their names: `${cluster.secretNames()}`. `rotate.yml` then changes them in the running cluster while applications write. PostgreSQL keeps running, and sessions stay open@if(!cluster.direct()), with one exception: while Patroni restarts on the leader, HAProxy may consider it down for up to 6 s and close its sessions, as in a switchover@endif.

If `rotate.yml` stops early, run it again and it continues. Until then `site.yml` refuses to run. The last lines name members that were down. Run `rotate.yml` again when they are back. Afterwards only this folder has the current passwords: delete older copies, and use this one for `--from`.

**Applications:** PostgreSQL stores one password per role. When it changes, open sessions stay, but new connections with the old password fail with `password authentication failed` until the application has the new one from `secrets/application`. There are two ways to avoid that:

- Give applications `secrets/application.next` before you run `rotate.yml`, and let them try the other password if one is refused. Remove the old one afterwards.
- Or move the applications one by one to a second role with the same rights. This wasn't tested in the lab.
  1. In every `hosts/*/etc/patroni/config.yml`, copy each `pg_hba` line of `${cluster.applicationUser()}` for the role `second`, and run `site.yml`.
  2. On the leader, in `su postgres -c "psql ${cluster.database()}"`, run `CREATE ROLE second LOGIN IN ROLE "${cluster.applicationUser()}"; ALTER ROLE second SET role = "${cluster.applicationUser()}";`, then `\password second`.
  3. When no application uses the old password any more, replace it with `sh prepare.sh --rotate application` and `rotate.yml`.

@for(String lines : cluster.chapters(Snippet.README_REPLACE))
${lines}

@endfor
