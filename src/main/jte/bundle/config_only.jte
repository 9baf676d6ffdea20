@import dev.pghaadvisor.bundle.HostFiles
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
!{var platform = cluster.platform();}
!{boolean el = platform.enterpriseLinux();}
!{var databases = cluster.names(Role.POSTGRESQL);}
!{var patronictl = "patronictl -c " + platform.paths().patroni();}
# ${cluster.name()}: PostgreSQL ${platform.postgresql()} on ${el ? "RHEL, Rocky or AlmaLinux " + platform.distribution().release() : platform.title()}

@if(el)
**Config files only, never installed on RHEL.** The files pass the validators of Debian's builds of these programs. No one has run the commands on this page against RHEL's packages or its SELinux policy, so try them on test hosts first. There are no exporters.
@else
**Config files only.** Install them with the commands below, or with your own automation. `report.html` explains the design.${platform.pgdg() ? " These commands were only tested with Debian's own packages, so try them on test hosts first." : ""}
@endif
${""}

| host | address | runs |
|---|---|---|
@for(HostFiles host : cluster.hosts())
| ${host.name()} | ${host.address()} | ${String.join(", ", host.view().roles())}${host.view().inSite()} |
@endfor


@template.bundle.example_hosts(cluster = cluster)

@template.bundle.unmet(cluster = cluster)
@template.bundle.design_files(cluster = cluster)

## 1. Create the secrets

@if(cluster.existingEtcd())
@template.bundle.etcd_credentials(cluster = cluster)

@endif
@if(cluster.addOns().s3())
Save the bucket's access key ID as `secrets/s3-key`, and its secret key as `secrets/s3-secret`.

@endif
Create the passwords${cluster.tls() ? " and certificates" : ""} in `secrets/`, and keep that folder private. Then copy each host's folder to that host.

On your machine:

```sh
sh prepare.sh
@for(HostFiles host : cluster.hosts())
scp -rp hosts/${host.name()} ${host.address()}:
@endfor
```

@template.bundle.git(cluster = cluster)

## 2. Install the packages and files

Run all commands on the hosts as root.${el ? "" : " The hosts must be new, with no PostgreSQL or etcd on them."} The database and its WAL share `${el ? "/var/lib/pgsql" : "/var/lib/postgresql"}`, so give that file system the space that the report lists for both.

@template.bundle.config_repositories(cluster = cluster)

@if(el)
The commands below also set the SELinux labels, and open the ports in firewalld. Cloud images lack firewalld. Once it starts, it blocks other services except SSH.${cluster.direct() ? "" : " Without `haproxy_connect_any`, SELinux stops HAProxy from binding its ports and reaching PostgreSQL."}${cluster.keepalived() ? " Keepalived's check is below `/usr/libexec/keepalived`, where SELinux lets it use any port." : ""}
@else
The commands below also keep automatic updates from restarting the cluster${cluster.keepalived() ? ", and systemd-networkd from removing the VIP" : ""}. The firewall rules only filter the cluster's ports. If you use ufw or another firewall, allow the connections in `firewall.nft` there too.
@endif
${"\n"}Run them in the host's copy of its folder, and then delete that copy.${cluster.plan().shape().backupsOnWitness() ? " The backup host also runs etcd, so first mount a separate disk there at `/var/lib/pgbackrest`." : ""}

@for(var step : cluster.hostsByCommands().entrySet())
On ${step.getValue()}:

```sh
${step.getKey()}
```

@endfor
## 3. Start the services

@if(!cluster.existingEtcd())
On ${String.join(", ", cluster.names(Role.ETCD))}:

```sh
systemctl enable --now --no-block etcd
```

@endif
The first database host creates the cluster. If it doesn't become the leader within a few minutes, read `journalctl -u patroni`.

On ${cluster.firstDatabase()}:

```sh
systemctl enable --now patroni
until ${cluster.view().curlToPatroni()} -fs -o /dev/null ${cluster.urls().patroni(cluster.view().members(Role.POSTGRESQL).get(0).address())}/primary; do sleep 2; done
```

@if(!cluster.single())
On ${String.join(", ", databases.subList(1, databases.size()))}:

```sh
systemctl enable --now patroni
```

@endif
@if(cluster.addOns().pooled())
On ${cluster.firstDatabase()}:

```sh
su - postgres -c "psql -v ON_ERROR_STOP=1 -f /etc/patroni/pooler.sql"
```

On ${String.join(", ", databases)}:

```sh
systemctl enable --now pgbouncer pg-ha-pooler.path
```

@endif
@if(cluster.addOns().backupHost())
The database hosts and the backup host all need the same pgBackRest version.

On ${String.join(", ", databases)}, ${cluster.names(Role.PGBACKREST).get(0)}:

```sh
systemctl enable --now pgbackrest
```

@endif
@if(cluster.addOns().backedUp())
Take the first backup, and schedule the others. The first command can need several tries, because the leader's attempts to archive WAL hold the same lock.

On ${cluster.addOns().s3() ? cluster.firstDatabase() : cluster.names(Role.PGBACKREST).get(0)}:

```sh
for try in $(seq 12); do su - postgres -c "pgbackrest --stanza=${cluster.name()} stanza-create" && break; sleep 5; done
systemctl start pg-ha-backup.service
@if(cluster.addOns().s3())
```

On ${String.join(", ", databases)}:

```sh
@endif
systemctl enable --now pg-ha-backup.timer
```

@endif
@if(!cluster.direct())
On ${String.join(", ", cluster.names(Role.HAPROXY))}:

```sh
systemctl enable --now haproxy
```

@endif
@if(cluster.keepalived())
On ${String.join(", ", cluster.names(Role.KEEPALIVED))}:

```sh
systemctl enable --now keepalived
```

@elseif(cluster.plan().balancer() != null)
Then configure your load balancer:

@template.balancer.listeners(cluster = cluster)

@template.balancer.ports(cluster = cluster)

@endif
## 4. Check

List the members.${cluster.single() ? "" : " To test a switchover, repeat the last command with `switchover` instead of `list`."}

On ${cluster.firstDatabase()}:

```sh
set -a; . /etc/patroni_env.conf${cluster.existingEtcd() ? "; . /etc/patroni/etcd/environment" : ""}; set +a
${patronictl} list
```

Connect with `secrets/application`${cluster.tls() ? " and `secrets/ca.crt`" : ""}. The query returns `f` once the entry point has found the leader, which takes a few seconds.

On an application server:

```sh
PGPASSWORD=$(cat secrets/application) psql "host=${cluster.entryPoint().address()} port=${cluster.writePort()} dbname=${cluster.database()} user=${cluster.applicationUser()} connect_timeout=3 target_session_attrs=read-write${cluster.entryPoint().libpqTls()}" -c "SELECT pg_is_in_recovery()"
```

@if(el)
If a service fails, look for SELinux denials with `ausearch -m avc -ts recent`.
@endif

## 5. Connect your applications

Give each application its driver's settings from [CONNECT.md](CONNECT.md). Otherwise a session can hang for hours after a host has failed.

@template.bundle.service_file(cluster = cluster)

@if(!cluster.single())
## Two hosts accept writes

@template.patroni.stale_leader(patronictl = "patronictl")

@endif
@if(cluster.plan().synchronous().strict())
## Commits hang

@template.patroni.commits_hang(patronictl = (cluster.existingEtcd() ? "set -a; . /etc/patroni/etcd/environment; set +a; " : "") + patronictl)

Once the replicas stream again and have caught up, return to strict mode:

    ${patronictl} edit-config --force -s synchronous_mode=${cluster.plan().synchronous().quorum() ? "quorum" : "true"} -s maximum_lag_on_failover=${cluster.plan().maximumLagOnFailover()} -s primary_start_timeout=${cluster.plan().patroni().primaryStartTimeout()}

@endif
@if(!el)
@template.bundle.config_missing(cluster = cluster)
@endif

## What is left to you

@if(cluster.addOns().backedUp())
- Watch the backups with `pgbackrest info`, and practise a [restore](https://pgbackrest.org/user-guide${el ? "-rhel" : ""}.html#restore) on a spare host. Without `secrets/backup-passphrase`, nobody can restore them.
- If `${dev.pghaadvisor.component.addon.Backups.STATE}/gap` appears, WAL was dropped to keep the disk from filling. Fix the repository, take a backup and delete that file.
@else
- Set up backups.${cluster.single() ? "" : " Mistakes are replicated immediately."}
@endif
@if(cluster.addOns().pooled())
- Watch PgBouncer. systemd restarts it if it exits, but a hanging one causes no failover. Port ${cluster.plan().unpooled().port()} bypasses it.
@endif
@for(String role : new dev.pghaadvisor.component.DatabaseRoles(cluster.plan().inventory()).creators())
- Run `ALTER ROLE "${role}" CREATEDB` on the leader.
@endfor
- ${el ? "Exclude these packages from `dnf-automatic`." : "Install the updates for the packages in `apt-mark showhold` yourself. Restart their services after an update of OpenSSL or another library."}${cluster.single() ? "" : " Update one host at a time."}
@if(cluster.tls())
- Watch the certificates' expiry: 10 years, or 13 months with your own CA. `sh prepare.sh --renew` creates new ones, which you then install.
@endif
- ${cluster.single() ? "**There is no automatic failover.** Power off the server once before you go live, and check that everything starts again." : "Power off the leader once before you go live."}
@if(!cluster.plan().inventory().databaseRoles().isEmpty())
- Create your additional roles and their databases on the leader. Their `pg_hba` lines exist, and `secrets/roles/` has passwords for them.
@endif
@if(el && cluster.plan().postgres().settings().stream().anyMatch((setting) -> setting.name().equals("shared_preload_libraries")))
- Install the packages for `${cluster.plan().postgres().value("shared_preload_libraries")}` before you start Patroni.
@endif
${""}
PG HA Advisor ${dev.pghaadvisor.text.Release.NAME} generated these files.
