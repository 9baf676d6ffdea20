@import dev.pghaadvisor.plan.shape.Platform
@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
!{var version = cluster.platform().postgresql();}
!{var copyStandby = "(cd " + (cluster.second() ? ".." : "second") + " && ansible-playbook site.yml -e rejoin=copy)";}
# Upgrade ${cluster.name()}

These files are for PostgreSQL ${version} on ${cluster.platform().title()}.

| task | playbook | outage |
|---|---|---|
| [Minor versions and security updates](#minor-updates) | `update.yml` | ${cluster.single() ? "one restart" : "one switchover"}${cluster.keepalived() && !cluster.direct() ? ", and each move of the VIP" : ""} |
| [Extensions](#extensions) | `update.yml -e extensions=yes` | ${cluster.single() ? "one restart" : "one switchover"}${cluster.keepalived() && !cluster.direct() ? ", and each move of the VIP" : ""} |
| [A new major version](#major-upgrades) | `upgrade.yml` | while the leader copies its data${cluster.plan().synchronous().strict() ? ", and until a replica is cloned" : ""} |
| [Undo a major upgrade](#roll-back) | `rollback.yml` | one cluster restart${cluster.plan().synchronous().strict() ? ", and until a replica is cloned" : ""} |

The playbooks don't upgrade the operating system. For a new OS release, build a second cluster and move the data.

Each playbook runs its checks first and says what it will do. After Ctrl-C or a lost connection, the same command resumes and keeps all commits made in the meantime. To cancel instead, run the playbook with `-e cancel=yes`.

## Minor updates

Unattended upgrades skip the cluster's main packages. Read the release notes, then run:

    ansible-playbook update.yml

The playbook updates one host at a time and continues only while the cluster is healthy. ${cluster.single() ? "PostgreSQL restarts, which closes all sessions." : "The leader is updated last, after a [switchover](OPERATIONS.md#switch-over)."}${cluster.keepalived() ? cluster.direct() ? " The VIP follows the leader. If the update restarts Keepalived there without a switchover, the VIP is briefly gone." : " **An update of Keepalived moves the VIP off its host, which closes all sessions.** That happens again if the VIP moves to a host that isn't updated yet." : ""} The playbook rejects versions that these files don't support. After each database host, it queries every database there.

@if(cluster.plan().shape().holdsClients())
While the old leader relays pooled sessions, the playbook restarts its PostgreSQL but not its Patroni, unless Patroni or `python3-etcd` was updated. That Patroni keeps its old `libpq`. Run `systemctl restart patroni` there once `pg-ha-switchover relayed` prints 0.

@endif
After an interruption, `ansible-playbook update.yml -e cancel=yes` finishes the current host and skips the others. Packages aren't downgraded.

Without Ansible, follow [the manual steps](OPERATIONS.md#upgrade-packages-by-hand).

## Extensions

`update.yml` and unattended upgrades skip extension packages. So does `apt upgrade`, once `site.yml` or `update.yml` has held them. **Don't update them with apt yourself.** A TimescaleDB update removes the library that your databases use, and rows inserted afterwards can disappear from queries. Read the extension's release notes, then run:

    ansible-playbook update.yml -e extensions=yes

The playbook keeps the old libraries, updates one host at a time, and then runs `ALTER EXTENSION ... UPDATE` in every database. TimescaleDB then ends sessions that loaded the old version. The old libraries stay in `/usr/lib/postgresql/${version}/lib`, because a restored backup can need them.

${cluster.single() ? "On a replacement server, install the extensions' packages before you restore a backup." : "`site.yml` gives a replacement host the other members' extension packages. If apt no longer has that version, the host gets the latest one and a copy of the old libraries. `install.sh` doesn't do this."}

| `verify.yml` reports | what to do |
|---|---|
| different versions | Run the command above. |
| a missing package | Install it on that host. |
| a missing library | Stop your applications. ${cluster.single() ? "Run" : "Copy the file from another member, or run"} the command above. Then check each hypertable with `SELECT count(*) FROM ONLY name`. Rows found there were inserted without the extension, so insert them again. |

If you restore a backup onto new hosts, run `verify.yml` before your applications connect. The hosts might have newer packages than the backup.

## Major upgrades

`pg_upgrade` converts a copy of the leader's data${cluster.single() ? "" : ", and the replicas are then cloned from the leader"}. Every database host needs free space for a second copy. Tablespaces and a separate WAL directory aren't supported.

${cluster.single() ? "**The database is down while `pg_upgrade` copies the data.**" : "**The cluster can't fail over until the first replica is rebuilt.** " + (cluster.plan().synchronous().strict() ? "**Commits wait until then, also after a rollback.** Plan at least " + dev.pghaadvisor.plan.Rebuild.of(cluster.plan()).time() + " for " + cluster.plan().databaseGb() + " GB, or [continue with a single copy](TROUBLESHOOTING.md#commits-hang)." : "If you can't risk losing new commits, keep your applications stopped until the playbook finishes.")}

@if(cluster.paired())
**The standby stops following until you copy it again.** Run the playbooks in the leading site's folder, which is this one in the steps below.${cluster.second() ? " `answers.yaml` and `prepare.sh` are those of the folder above." : ""}

@endif
1. Test your applications with the new version, and take a backup.
2. Make sure that the hosts [use PGDG](#package-sources). If the cluster's files are from an earlier release of the advisor, first regenerate them for the running PostgreSQL version and run `site.yml`. Keep that folder, because a rollback needs it.
3. Open that folder's `answers.yaml` in the advisor, change only the PostgreSQL version, and unpack the new bundle into a new folder. With the jar, edit a copy of that file, and run `bundle COPY --output NEW_DIR`.
4. In the new folder, install the packages and check the databases. The cluster keeps running, and the playbook stops with "The checks passed".

       sh prepare.sh --from OLD_DIR
       ansible-playbook upgrade.yml

5. Upgrade the cluster:

       ansible-playbook upgrade.yml -e really=yes${cluster.paired() ? " &&\n         " + copyStandby : ""}
       ansible-playbook verify.yml

6. If the leader has `/var/lib/postgresql/NEW_VERSION/update_extensions.sql`, run it with `psql -p 5432` as `postgres`. Then run `vacuumdb -p 5432 --all --analyze-only`.
7. When you no longer need the option to roll back, delete `/var/lib/postgresql/OLD_VERSION` on every database host.

Settings from `hactl edit-config` and the leader's `ALTER SYSTEM` settings are kept. Changes to `postgresql.base.conf` are lost. Logical replication wasn't tested.
@if(cluster.addOns().backedUp())


The upgrade and the rollback each end with a full backup. `restore.yml` can't go back further than that backup. Older backups are kept until they expire. To read an older backup, run `pgbackrest --stanza=${cluster.view().stanza()} restore --archive-mode=off --set=LABEL --type=immediate --pg1-path=EMPTY_FOLDER --spool-path=OTHER_EMPTY_FOLDER` as `postgres`, and start that copy on another port with the matching PostgreSQL version. The option `--archive-mode=off` keeps the copy from writing to your archive, so never make it a member of the cluster.
@endif


| problem | what to do |
|---|---|
| The new version rejects the schema | Fix the reported object. If an extension fails only because its settings are missing from the test cluster, add `-e try_schema=no`. |
| `unrecognized parameter "pg_attver"` | The target's minor release is too old. For example, 18.6 can't read a schema from 17.12, which came out later. Install the latest minor release, in that case 18.7 or later. |
| `pg_upgrade` fails | The playbook restarts the old version with all its data. Fix the reported problem and try again. |
| The playbook is interrupted | Run the same command again. |
| You want to stop the upgrade | Press Ctrl-C and run `ansible-playbook upgrade.yml -e cancel=yes`. This restarts the old version with all its data. Once the hosts point at the new version, the playbook tells you to [roll back](#roll-back) instead. |

## Roll back

**A rollback undoes everything written since the upgrade.** To avoid data loss, test the new version before your applications write to it.

Run this in the folder for the **old** version:

    ansible-playbook rollback.yml -e really=yes${cluster.paired() ? " &&\n      " + copyStandby : ""}

All hosts must be reachable. Each database host keeps the newer data in `/var/lib/postgresql/NEW_VERSION/rolled-back-*` until you delete it.

If the playbook is interrupted, run it again. Until the hosts point at the old version, `ansible-playbook rollback.yml -e cancel=yes` restarts the newer version with all its data.

The cluster keeps its current passwords. If you changed them since the upgrade, unpack the old bundle again and run `sh prepare.sh --from NEW_DIR` there first.

## Package sources

@if(!cluster.platform().pgdg())
All packages come from ${cluster.platform().title()}. Other PostgreSQL versions are available from the PostgreSQL project's repository (PGDG).
@else
PostgreSQL, Patroni, PgBouncer and pgBackRest come from the PostgreSQL project's repository (PGDG). ${cluster.platform().source() == Platform.Source.PGDG ? "The installation adds this repository, using the signing key from your distribution's PostgreSQL packages." : "Add your mirror to the database and backup hosts before you install."}
@endif


**To move a running cluster to PGDG,** first regenerate and install the files without changing your answers. Then [change the answer](OPERATIONS.md#change-settings) `packages` to `pgdg`, and keep the PostgreSQL version. The printed commands run `update.yml` and `site.yml`, and also update Patroni. This procedure wasn't tested with PGDG's own packages.

**Hosts without internet access** need an apt proxy (`Acquire::https::Proxy`) or mirrors. The playbooks download only packages. For PGDG, mirror `https://apt.postgresql.org/pub/repos/apt` with a tool such as aptly, and choose "Your PGDG mirror" in the advisor. Copy the mirror's key to the hosts, and create `/etc/apt/sources.list.d/pgdg.sources`:

    Types: deb
    URIs: https://mirror.example.com/pgdg
    Suites: ${cluster.platform().distribution().suite()}-pgdg
    Components: main
    Signed-By: /etc/apt/keyrings/pgdg.asc
