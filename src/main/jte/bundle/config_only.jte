@import dev.pghaadvisor.bundle.HostFiles
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
!{var platform = cluster.platform();}
!{var release = platform.distribution().release();}
!{var patronictl = "patronictl -c " + platform.paths().patroni();}
# ${cluster.name()}: PostgreSQL ${platform.postgresql()} on RHEL, Rocky or AlmaLinux ${release}

**Config files only, not installed on EL.** The files pass the validators of Debian's builds of these programs. Nobody has run the commands on this page against EL's packages or its SELinux policy, so try them on test hosts first. There are no exporters. Some comments in the files mention playbooks and programs, which only the bundles for Debian and Ubuntu have.

| host | address | runs |
|---|---|---|
@for(HostFiles host : cluster.hosts())
| ${host.name()} | ${host.address()} | ${String.join(", ", host.view().roles())}${host.view().inSite()} |
@endfor


@template.bundle.unmet(cluster = cluster)
@template.bundle.design_files(cluster = cluster)

## 1. Create the secrets

@if(cluster.existingEtcd())
@template.bundle.etcd_credentials(cluster = cluster)

@endif
@if(cluster.addOns().s3())
Save the bucket's access key ID as `secrets/s3-key`, and its secret key as `secrets/s3-secret`.

@endif
On your machine, create the passwords${cluster.tls() ? " and certificates" : ""} in `secrets/`. Keep this folder private. Then copy each folder in `hosts/` to its host.

    sh prepare.sh

@template.bundle.git(cluster = cluster)

## 2. Add the repositories

Run all remaining commands as root. Patroni needs packages from EPEL and CRB. On RHEL itself, enable them with `subscription-manager` and EPEL's release package instead of the first two lines.

```sh
dnf install -y epel-release dnf-plugins-core
dnf config-manager --set-enabled crb
dnf install -y https://download.postgresql.org/pub/repos/yum/reporpms/EL-${release}-$(uname -m)/pgdg-redhat-repo-latest.noarch.rpm
dnf config-manager --set-enabled pgdg-rhel${release}-extras
@if(release.equals("9"))
dnf -qy module disable postgresql
@endif
```

Use Patroni 4.1.3 or later. Earlier versions can mistake an etcd election for a lost leader lock.

## 3. Set up each host

Run a host's commands in its folder. They install the packages and files, set the SELinux labels and open the ports in firewalld.${cluster.direct() ? "" : " Without `haproxy_connect_any`, SELinux stops HAProxy from binding its ports and reaching PostgreSQL."}${cluster.keepalived() ? " Keepalived's check is below `/usr/libexec/keepalived`, where SELinux lets it use any port." : ""}${cluster.plan().shape().backupsOnWitness() ? " The backup host also runs etcd, so first mount a separate disk there at `/var/lib/pgbackrest`." : ""}

@for(HostFiles host : cluster.hosts())
### ${host.name()}

```sh
dnf install -y ${String.join(" ", host.packages())}
@if(host.postgresql())
systemctl mask postgresql-${platform.postgresql()}.service
@endif
@for(var folder : host.folders())
install -d -o ${folder.owner()} -g ${folder.group()} -m ${folder.mode()} ${folder.path()}
@endfor
@for(var file : host.files())
install -D -o ${file.owner()} -g ${file.group()} -m ${file.mode()} .${file.path()} ${file.path()}
@endfor
restorecon -Ri /etc /var/lib/pgsql /var/lib/etcd /usr/libexec/keepalived
@if(host.view().is(Role.HAPROXY))
setsebool -P haproxy_connect_any on
@endif
@for(var rule : cluster.plan().inbound(host.view().host()))
@for(String source : rule.sources())
firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address=${source} ${rule.protocol().equals("vrrp") ? "protocol value=vrrp" : "port port=" + rule.port() + " protocol=tcp"} accept'
@endfor
@endfor
firewall-cmd --reload
sysctl --system
systemctl daemon-reload
```

@endfor
## 4. Start the services

@if(!cluster.existingEtcd())
On ${String.join(", ", cluster.names(Role.ETCD))}:

```sh
systemctl enable --now --no-block etcd
```

@endif
On ${cluster.firstDatabase()}, which creates the cluster. Once it is the leader, do the same on the other database hosts:

```sh
systemctl enable --now patroni
```

@if(cluster.addOns().pooled())
Run the first command once on the leader, and the second on every database host:

```sh
su - postgres -c "psql -v ON_ERROR_STOP=1 -f /etc/patroni/pooler.sql"
systemctl enable --now pgbouncer pg-ha-pooler.path
```

@endif
@if(cluster.addOns().backupHost())
On the database hosts and the backup host, which all need the same pgBackRest version:

```sh
systemctl enable --now pgbackrest
```

@endif
@if(cluster.addOns().backedUp())
${cluster.addOns().s3() ? "On the leader, take the first backup. Run the last command on every database host" : "On the backup host, take the first backup and schedule the others"}:

```sh
runuser -u postgres -- pgbackrest --stanza=${cluster.name()} stanza-create
systemctl start pg-ha-backup.service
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
## 5. Check

On a database host, list the members${cluster.single() ? "" : " and test a switchover"}:

    set -a; . /etc/patroni_env.conf${cluster.existingEtcd() ? "; . /etc/patroni/etcd/environment" : ""}; set +a
    ${patronictl} list
    @if(!cluster.single())
    ${patronictl} switchover
    @endif

Connect from an application server with `secrets/application`${cluster.tls() ? " and `secrets/ca.crt`" : ""}. On the leader, the query returns `f`.

    PGPASSWORD=$(cat secrets/application) psql "host=${cluster.entryPoint().address()} port=${cluster.writePort()} dbname=${cluster.database()} user=${cluster.applicationUser()} connect_timeout=3 target_session_attrs=read-write${cluster.entryPoint().libpqTls()}" -c "SELECT pg_is_in_recovery()"

If a service fails, look for SELinux denials with `ausearch -m avc -ts recent`.

## 6. Connect your applications

Add these timeouts to libpq's connection strings. Otherwise a session can hang long after a host has failed.

    ${cluster.entryPoint().libpqTimeouts()}

@template.bundle.jdbc_url(cluster = cluster)

@template.bundle.service_file(cluster = cluster)

## What is left to you

@if(cluster.addOns().backedUp())
- Watch the backups with `pgbackrest info`, and practise a [restore](https://pgbackrest.org/user-guide-rhel.html#restore) on a spare host. Without `secrets/backup-passphrase`, nobody can restore them.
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
- Exclude these packages from `dnf-automatic`${cluster.single() ? "" : ", and update one host at a time"}.
@if(cluster.tls())
- Watch the certificates' expiry: 10 years, or 13 months with your own CA. `sh prepare.sh --renew` creates new ones, which you then install.
@endif
- ${cluster.single() ? "**There is no automatic failover.** Power off the server once before you go live, and check that everything starts again." : "Power off the leader once before you go live."}
@if(!cluster.plan().inventory().databaseRoles().isEmpty())
- Create your additional roles and their databases on the leader. Their `pg_hba` lines exist, and `secrets/roles/` has passwords for them.
@endif
@if(cluster.plan().postgres().settings().stream().anyMatch((setting) -> setting.name().equals("shared_preload_libraries")))
- Install the packages for `${cluster.plan().postgres().value("shared_preload_libraries")}` before you start Patroni.
@endif
