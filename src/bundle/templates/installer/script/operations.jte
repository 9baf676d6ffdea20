@import dev.pghaadvisor.forecast.outage.Scenario
@import dev.pghaadvisor.plan.settings.Watchdog
@param dev.pghaadvisor.bundle.Cluster cluster
!{var platform = cluster.platform();}
!{boolean el = platform.enterpriseLinux();}
!{var patronictl = "patronictl -c " + platform.paths().patroni();}
!{var withLogin = "sh -ac '. /etc/patroni_env.conf" + (cluster.existingEtcd() ? "; . /etc/patroni/etcd/environment" : "") + "; " + patronictl;}
# Operate ${cluster.name()}

This guide is for the cluster that you installed with the [README](README.md). Run the commands on the hosts as root.${cluster.addOns().backedUp() ? " If you have lost data, see [RESTORE.md](RESTORE.md)." : ""}

[contents]

## Is it healthy?

Run `sh install.sh status` on a database host, in the folder that you copied to. It lists the members, prints a line for each problem, and exits with 1 if there is one, so your monitoring can call it too.

It checks that there is a leader${cluster.single() ? "" : " from which every replica streams"}, that no member has known damage${dev.pghaadvisor.plan.FailoverLimits.commitsWait(cluster.plan()) ? ", that commits wait for a replica" : ""}${cluster.addOns().backedUp() ? ", that the last backup is recent and clean, and that the WAL archive has no gap since then" : ""}. It only sees the services and the firewall rules of its own host, so have your monitoring run it on every host.

## Break it and watch

Do this before you go live. This loop tries to commit once a second, until you press Ctrl-C.

On an application server, in its own terminal:

```sh
while sleep 1; do date +%T; @template.installer.script.psql(cluster = cluster)${" "}-c "CREATE TEMPORARY TABLE beat ()"; done
```

@if(cluster.single())
Cut the server's power, and turn it on again. **There is no automatic failover,** so writes only resume once it has booted.
@else
!{var forecast = cluster.forecast(Scenario.LEADER_POWEROFF);}
First [switch over](#switch-over), to see a planned change of leader. Wait a minute, and then cut the new leader's power in your hypervisor or at the plug. A shutdown would be too gentle. Another host should accept writes after about ${Math.round(forecast.expected())} s${cluster.plan().balancer() != null ? ", plus the time that your load balancer's probes take" : ""}. Turn the host on again, and it rejoins as a replica by itself.
@endif
${""}

@if(!cluster.single())
## Switch over

This makes a replica the leader. All connections to the leader drop, and writes pause for a few seconds. To choose the replica, add its name to the command.

On the leader:

```sh
sh install.sh switchover
```

The command refuses unless the cluster is healthy, and the ${cluster.plan().synchronous().on() ? "replica confirms commits and" : "replica"} has caught up. A replica with known [damaged pages](${cluster.addOns().backedUp() ? "RESTORE.md" : ""}#damaged-pages) only takes over if the leader is damaged too, and no clean one can.

**A switchover empties every unlogged table,** because replicas don't have their rows. The command therefore stops first, and names those that have rows. To keep the rows, run `ALTER TABLE NAME SET LOGGED`, which locks and rewrites the table. To go on without them, add `empty-unlogged` to the command.

## Reboot a host

Work on one host at a time.${cluster.direct() ? "" : " If the host runs HAProxy, the sessions that pass through it drop."}${cluster.plan().synchronous().strict() ? " If no other replica can confirm commits, they wait until the host is back." : ""}

1. Run `sh install.sh status` on a database host, and only continue if the cluster is healthy. Otherwise, the reboot could stop the cluster or interrupt a rewind.
2. If the host is the leader, [switch over](#switch-over). Otherwise, its shutdown can take longer than the ttl of ${cluster.plan().patroni().ttl()} s, and another member takes over as if the host had failed.
3. Reboot the host.
4. Run `sh install.sh status` there until it reports no problem.

## A replica stays in `starting`

On an idle cluster, a former leader can wait after its rewind for a WAL record that the new leader hasn't written yet. Run `CHECKPOINT` on the leader, as `sh install.sh status` prints it, and the replica opens within seconds. Otherwise, `journalctl -u patroni` there shows whether it is still replaying WAL.

## There is no leader

`sh install.sh status` says so, and `journalctl -u patroni` on each replica has the reason. If etcd doesn't answer, start it on most of its hosts, because Patroni promotes nobody without it. The message `not the healthiest node` means that this replica might lack commits that a missing member has.

@template.cluster.patroni.no_leader(cluster = cluster, failover = withLogin + " failover --force --candidate HOST'", list = patronictl + " list")
@if(cluster.plan().synchronous().strict())

The new leader's commits wait until another member streams from it.
@endif
${""}

## Two hosts accept writes

@template.cluster.patroni.stale_leader(patronictl = patronictl)

@endif
@if(cluster.plan().synchronous().strict())
## Commits hang

@template.cluster.patroni.commits_hang(patronictl = (cluster.existingEtcd() ? "set -a; . /etc/patroni/etcd/environment; set +a; " : "") + patronictl)

Once the replicas stream again and have caught up, return to strict mode:

    ${patronictl} edit-config --force -s synchronous_mode=${cluster.plan().synchronous().quorum() ? "quorum" : "true"} -s maximum_lag_on_failover=${cluster.plan().maximumLagOnFailover()} -s primary_start_timeout=${cluster.plan().patroni().primaryStartTimeout()}

@endif
@if(cluster.plan().synchronous().on())
## Commits that don't wait

@template.cluster.patroni.weak_commits(cluster = cluster)

@endif
@if(!cluster.addOns().backedUp())
@template.cluster.patroni.damaged_pages(cluster = cluster, heading = "##")

@endif
## Update the cluster's programs

${el ? "`dnf upgrade` skips the packages in `dnf versionlock list`" : "`apt upgrade` skips the packages in `apt-mark showhold`"}, because it would restart them on all hosts at about the same time.${el ? " **That isn't proven on RHEL,** because we have only run it with a stand-in for dnf." : ""} ${cluster.single() ? "To update one of them, run:" : "Update one host at a time, and [switch over](#switch-over) before you update the leader's host:"}

    ${el ? "dnf --disableplugin=versionlock upgrade PACKAGE" : "apt-get update && apt-get install --only-upgrade --allow-change-held-packages PACKAGE"} && sh install.sh hold

Then reboot the host, or restart the updated service. For PostgreSQL and Patroni, that is `systemctl restart patroni`. Do the same after an update of OpenSSL or another library. After you install an extension's package, run `sh install.sh hold` too.

@template.guides.automatic(cluster = cluster)
@if(!el)
@template.installer.script.missing(cluster = cluster)
@endif

## What is left to you

- @template.guides.how_to_change()${" "}A folder `former/` means that its printed commands haven't finished.
@if(cluster.addOns().backedUp())
- Watch the backups, and practise a restore, as in [RESTORE.md](RESTORE.md). Without `secrets/backup-passphrase`, you can't restore them.
@else
- Set up backups.${cluster.single() ? "" : " Mistakes are replicated immediately."}
@endif
@if(cluster.addOns().pooled())
- Watch PgBouncer. systemd restarts it if it exits, but a hanging one causes no failover. Port ${cluster.plan().unpooled().port()} bypasses it.
@endif
@for(String role : new dev.pghaadvisor.component.cluster.DatabaseRoles(cluster.plan().inventory()).creators())
- Run `ALTER ROLE "${role}" CREATEDB` on the leader.
@endfor
@if(cluster.tls() || cluster.addOns().backupHost())
- [Renew the certificates](SECRETS.md#renew-the-certificates) before they expire.
@endif
@if(!cluster.plan().inventory().databaseRoles().isEmpty())
- Create your additional roles and their databases on the leader. Their `pg_hba` lines exist, and `secrets/roles/` has passwords for them. Set those with psql's `\password NAME`, because a statement that fails is logged with its password.
@endif
${""}

### Take a VM snapshot

${cluster.single() ? "A server that returns to a VM snapshot loses every later commit." : "Never start a host from a VM snapshot beside the others. Its etcd and PostgreSQL data are stale, and etcd can crash."}

@template.entry.keepalived.paused_host(cluster = cluster)

@if(cluster.plan().watchdog() != Watchdog.NONE)
A snapshot can stall Patroni until the watchdog resets the leader's host, so disarm it with `${withLogin} pause'` first. Afterwards, repeat that with `resume` for `pause`.
@endif
${""}

@template.guides.applications(cluster = cluster)
