@import dev.pghaadvisor.bundle.HostFiles
@import dev.pghaadvisor.plan.settings.Watchdog
@param dev.pghaadvisor.bundle.Cluster cluster
!{var platform = cluster.platform();}
!{boolean el = platform.enterpriseLinux();}
!{var all = String.join(", ", cluster.hosts().stream().map(HostFiles::name).toList());}
# ${cluster.name()}: PostgreSQL ${platform.postgresql()} on ${el ? "RHEL, Rocky or AlmaLinux " + platform.distribution().release() : platform.title()}

@template.system.secrets.owned()
@if(el)
**Never installed on RHEL.** `install.sh` has only run on Debian hosts with firewalld, RHEL's paths, and stand-ins for dnf and SELinux's tools. Try it on test hosts first. There are no exporters.
@else
**This is the script zip.** Install its config files with `install.sh`, or with your own automation. `report.html` explains the design.${platform.pgdg() ? " The script was only tested with Debian's own packages, so try it on test hosts first." : ""}
@endif
${"\n"}PG HA Advisor ${dev.pghaadvisor.text.Release.NAME} generated these files. Once they are installed, [OPERATIONS.md](OPERATIONS.md) helps you run the cluster.${cluster.addOns().backedUp() ? " If you have lost data, see [RESTORE.md](RESTORE.md)." : ""}

| host | address | runs |
|---|---|---|
@for(HostFiles host : cluster.hosts())
| ${host.name()} | ${host.address()} | ${String.join(", ", host.view().roles())}${host.view().inSite()} |
@endfor


@template.guides.example_hosts(cluster = cluster)

@template.guides.memory(cluster = cluster)
@template.guides.unmet(cluster = cluster)
@template.guides.design_files(cluster = cluster)


@template.guides.who_connects(cluster = cluster)${"\n"}

## 1. Create the secrets

@if(cluster.existingEtcd())
@template.guides.etcd_credentials(cluster = cluster)

@endif
@if(cluster.addOns().s3())
Save the bucket's access key ID as `secrets/s3-key`, and its secret key as `secrets/s3-secret`.

@endif
Create the passwords${cluster.tls() ? " and certificates" : ""} in `secrets/`, and keep that folder private. Then copy the script and each host's folder to that host.

On your machine:

```sh
sh prepare.sh
@for(HostFiles host : cluster.hosts())
${cluster.ssh().copy(host.name())}
@endfor
```

## 2. Install

The hosts must be new, with no PostgreSQL or etcd data. The settings assume **${cluster.plan().inventory().databaseMemoryGb()} GB of RAM** per database host${cluster.keepalived() ? ". The VIP uses " + cluster.interfaces() : ""}. Before it changes anything, `install.sh` checks that, the host's system and its ports, and whether the packages can be installed.${cluster.addOns().backupHost() ? " The database hosts and the backup host all need the same pgBackRest version." : ""}

@template.guides.disks(cluster = cluster)

@template.installer.script.repositories(cluster = cluster)

@if(el)
The script also sets the SELinux labels, and opens the ports in firewalld, in the zone of the interface that has the host's cluster address. Cloud images lack firewalld. Once it starts, it blocks other services except SSH.${cluster.keepalived() ? " Keepalived's check is below `/usr/libexec/keepalived`, where SELinux lets it use any port." : ""}
@else
The script's firewall rules only filter the cluster's ports. If ufw is active, the script prints the `ufw allow` commands, which you must run before `finish`. In any other firewall, allow the connections in `firewall.nft`.
@endif
${"\n"}Run all commands on the hosts as root, such as with `sudo`, in the folder that you copied to. The hosts' order doesn't matter. If a command fails, fix the cause and repeat it. Once the script has installed the passwords and keys, it deletes their copies from that folder.

On ${all}:

```sh
sh install.sh
```

When that has run everywhere, the next command waits until ${cluster.single() ? "PostgreSQL runs" : "every replica streams"}${cluster.addOns().pooled() ? ", starts PgBouncer" : ""}${cluster.addOns().backedUp() ? ", takes the first backup" : ""} and lists the members.

On ${all}:

```sh
sh install.sh finish
```

@if(cluster.plan().watchdog() != Watchdog.NONE)
**The watchdog resets the leader's host if Patroni stalls for ${cluster.plan().patroni().ttl() - Watchdog.MARGIN} s.** That command says whether it can be armed. A VM snapshot can cause such a stall, so [disarm the watchdog first](OPERATIONS.md#take-a-vm-snapshot).
@endif
${""}

@if(cluster.plan().balancer() != null)
@template.entry.balancer.readme_entry(cluster = cluster)

@endif
## ${cluster.step(3)}. Connect

Copy `secrets/application`${cluster.tls() ? " and `secrets/ca.crt`" : ""} to an application server. The query returns `f` once the entry point has found the leader, which takes a few seconds.

On an application server:

```sh
@template.installer.script.psql(cluster = cluster)${" "}-c "SELECT pg_is_in_recovery()"
```

@if(el)
If a service fails, look for SELinux denials with `ausearch -m avc -ts recent`.
@endif

${""}
Give each application its driver's settings from [CONNECT.md](CONNECT.md). Otherwise a session can hang for hours after a host has failed.

The cluster is now installed. Before you go live, [test a failure](OPERATIONS.md#break-it-and-watch), and read [what is left to you](OPERATIONS.md#what-is-left-to-you).
