@import dev.pghaadvisor.plan.OtherSite
@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.plan.shape.Role
@import dev.pghaadvisor.bundle.view.EntryPoint
@param dev.pghaadvisor.bundle.Cluster cluster
!{var other = OtherSite.of(cluster.plan()).orElseThrow().plan();}
# The standby of ${cluster.name()}

There are two sites, each with its own cluster and etcd.${cluster.plan().hosts().size() == 1 ? " Here, each site is one server." : ""} One site leads, and the other is its standby. **The standby never takes over by itself,** because it can't tell a failed site from a broken link.

| site | folder | database hosts | applications connect to |
|---|---|---|---|
| first | this one | ${String.join(", ", cluster.names(Role.POSTGRESQL))} | `${cluster.entryPoint().address()}`, port ${cluster.writePort()} |
| second | `second/` | ${String.join(", ", other.with(Role.POSTGRESQL).stream().map((host) -> host.name().value()).toList())} | `${new EntryPoint(other).address()}`, port ${other.write().port()} |

${other.shape().single() && !cluster.single() ? "**While the second site leads, nothing fails over,** and commits don't wait for a replica.\n\n" : ""}## Install the second site

Install the first site, and finish any import. If you added the second site later, run `sh prepare.sh` and `site.yml` here again, so that it admits the second site. Between the two sites' database hosts, open ports ${Ports.POSTGRESQL} and ${Ports.PATRONI} in both directions.${cluster.addOns().backupHost() ? " Between them and each backup host, open ports " + Ports.PGBACKREST + " and " + Ports.PATRONI + "." : ""} Then run these commands in this folder. They copy all data while applications keep writing.

    (cd second && ansible-playbook site.yml && ansible-playbook verify.yml)
    ansible-playbook promote.yml

Without options, `promote.yml` only shows both sites and the standby's lag.

## Connect applications

Passwords${cluster.tls() ? " and `ca.crt`" : ""} are the same in both sites, and only the leading site accepts writes. ${cluster.plan().balancer() != null ? "These strings for libpq and pgjdbc only name the first site's load balancer" : "These strings for libpq and pgjdbc list both sites, so applications follow a switchover and a site switch"}:

@template.addons.standby.strings(cluster = cluster, port = (site) -> site.write().port(), libpq = "read-write", jdbc = "primary")

@if(cluster.addOns().pooled())
Without the pooler:

@template.addons.standby.strings(cluster = cluster, port = (site) -> site.unpooled().port(), libpq = "read-write", jdbc = "primary")

@endif
@if(cluster.single() || !cluster.direct())
For reads, which the standby also serves. Nothing limits its lag behind the leading site:

@template.addons.standby.strings(cluster = cluster, port = (site) -> java.util.Objects.requireNonNullElse(site.read(), site.unpooled()).port(), libpq = cluster.single() ? "prefer-standby" : "any", jdbc = cluster.single() ? "preferSecondary" : "any")

@endif
@if(cluster.plan().balancer() != null)
Each site needs its own load balancer, so add the second one's address and port to follow a site switch. This wasn't tested in the lab.

@endif
The standby refuses writers or answers as read-only, so they move on at once. While the first site in the list is down, each new connection waits for the timeout. After a takeover, put the leading site first.

If applications have a service file from before the second site, [copy it again](INSTALL.md#connect-your-applications).

If a driver only accepts one host, use a DNS name${other.write().port() == cluster.writePort() ? "" : " with each site's own port"}, and change it after each switch.${cluster.tls() ? " Add the name to `names` in `answers.yaml`, so that the certificates of both sites cover it." : ""}

## Switch sites

    ansible-playbook promote.yml -e to=second -e really=yes

The leader shuts down cleanly, and the second site is promoted once it has replayed everything. No commit is lost. Connections drop, and writes stop for some seconds. The first site then becomes the standby. To switch back, use `to=first`.

If the standby doesn't catch up within a minute, the old leader starts again. If a host fails during the switch, run the same command once it is back, or undo the switch with `-e cancel=yes -e really=yes`. If the standby is lost during the switch, fence it and add `-e fenced=yes` to that.

## Take over from a lost site

**First fence the lost site:** switch its hosts off, or cut them off from all applications. Otherwise, both sites could accept writes. The playbook refuses while it sees the other site accept writes, but it can't see through a broken link.

    ansible-playbook promote.yml -e to=second -e fenced=yes -e really=yes

Without `really=yes`, the command shows how old the standby's data is. Commits that hadn't reached the standby are missing afterwards, even with synchronous replication inside the lost site. Keep a copy of this folder, with `secrets/`, outside the first site.

@if(cluster.addOns().backedUp())
## If the first site is gone for good

[Take over](#take-over-from-a-lost-site) first, because a standby can't restore. Then work in `second/`, and skip the first site's playbooks. If the second site loses its data too, [restore it onto new hosts](second/OPERATIONS.md#if-all-database-hosts-are-destroyed).

@if(cluster.view().sharedBackupHost())
**If the backup host is lost too, you have no backups.** `promote.yml` then fails at its last step, although the second site already accepts writes. Install a new machine, log in once, and enter its address as `backupHostAddress` in `answers.yaml`. These commands take a new backup:

    java -jar pg-ha-advisor.jar bundle
    sh prepare.sh
    (cd second && ansible-playbook site.yml)

@endif
@endif
## Bring the lost site back

Restore the link between the sites before you let applications reach the lost one. Within seconds of seeing the other site, the lost one becomes read-only and turns on maintenance mode. Until then, it accepts writes. Copy out any missing rows that you need, with `runuser -u postgres -- psql` on the old leader. Then run:

    ansible-playbook promote.yml -e to=second -e rejoin=rewind -e really=yes

- **`rejoin=rewind` discards the commits that only the lost site has,** and copies only what has changed.
- **`rejoin=copy` copies everything,** and keeps the old data as `before-rejoin-*` beside the data folder until you delete it. Use it if the rewind is refused or fails, or if the standby fell further behind than `max_slot_wal_keep_size`.
- **If the hosts are new,** run `site.yml` in that site's folder instead. It copies the leading site, which must be reachable. Otherwise, the playbook stops, because the other site might have the only copy. Patroni doesn't start there after a reboot either. Add `-e start_empty=yes` only if both sites have lost their data. If the first site is already running empty, [take over with the standby's data](#if-the-standby-stops-following).

A standby that was lost returns in the same way, if it doesn't catch up by itself. Afterwards, you can [switch](#switch-sites) back whenever you like.

## If the standby stops following

The standby never rewinds or deletes its data to match the other site. It keeps its data until you decide. Run `promote.yml` without options to see both sites. The commands below assume that the second site is the standby. Without `-e really=yes`, they only show what they would do.

| what happened in the leading site | what to do |
|---|---|
| A failover lost WAL that the standby already had. The standby logs `forked off`. | Run `promote.yml -e to=first -e rejoin=rewind`. |
| You restored a backup. | Check the restored data, then run `promote.yml -e to=first -e rejoin=copy`. |
| You upgraded to a new major version. | [Build the standby again](#operate-both-sites). |
| It came back empty. `promote.yml` reports different clusters. | Take over with the standby's data, as follows. |

Run `systemctl stop patroni` on each database host of the empty site. Then run:

    ansible-playbook promote.yml -e to=second -e fenced=yes -e really=yes
    ansible-playbook promote.yml -e to=second -e rejoin=copy -e really=yes

Point the applications at the second site. Anything that they wrote to the empty site is only in its `before-rejoin-*` folder.

## Operate both sites

For the daily check, run `status.yml` in both folders, whichever site leads. Run each playbook in the folder of the site that it should change, except for these:

- **Passwords.** `prepare.sh` and `rotate.yml` in this folder cover both sites.
@if(cluster.tls())
- **Certificates.** Run `renew.yml` in this folder. After each run, run `site.yml` in `second/`.
@endif
- **Settings and hosts.** Both sites have the same PostgreSQL settings, so their database hosts need the same size. Install a new bundle in both folders, the standby first. Only to lower a limit such as `max_connections`, start with the leading site.
- **Extensions.** Install and update their packages on the standby first.
@if(cluster.addOns().backedUp())
- **Backups.** Each site has its own ${cluster.addOns().s3() ? "folder in the bucket, so keep the bucket outside both sites" : cluster.view().sharedBackupHost() ? "stanza on the one backup host" : "backup host"}. Only the leading site takes backups, starting with a full one after each switch. Run `restore.yml` and `recover.yml` in the leading site's folder. For a time when the other site led, they use that site's backups. After `restore.yml`, use `rejoin=copy` for the standby.
@endif
@if(cluster.addOns().monitoring())
- **Alerts.** Load `prometheus.yml` and `alerts.yml` from both folders. The second site's label is `cluster="${cluster.name()}-second"`.
@endif
- **A major upgrade** only covers the leading site, and the standby stops following. The same applies to a rollback. Afterwards, run `ansible-playbook site.yml -e rejoin=copy` in the standby's folder of the same bundle. That puts the old data aside and copies the leading site.${cluster.addOns().backedUp() ? " The standby's repository gets the new version at its next promotion. If the repository is down then, repeat `promote.yml` once it is back." : ""}

Logical slots don't follow a switch. While the standby doesn't answer, a failover inside the leading site takes 1.5 s longer.

## What each option does

| `promote.yml` | does | refuses |
|---|---|---|
| `to=second` | stops the leader cleanly, waits until the standby has replayed its shutdown checkpoint, promotes it and lets the old site follow | if the standby doesn't stream, or lags by over 64 MB |
| `fenced=yes` | shows the age of the standby's data, and promotes it without the other site | while SSH, Patroni or PostgreSQL shows that the other site accepts writes |
| `rejoin=rewind` | lets a lost site follow again, and discards the commits that only it has | unless `to=` names the leading site, that site was promoted last, and both have the same system identifier |
| `rejoin=copy` | puts that site's data aside, and copies the leading site | unless `to=` names the leading site |
