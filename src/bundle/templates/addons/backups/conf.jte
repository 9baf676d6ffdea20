@import dev.pghaadvisor.plan.Restore
@import dev.pghaadvisor.bundle.view.HostView
@import dev.pghaadvisor.bundle.view.Member
@import dev.pghaadvisor.component.addons.Backups
@import dev.pghaadvisor.plan.inventory.InventoryFields
@import dev.pghaadvisor.plan.shape.Role
@param HostView host
# pgBackRest configuration for ${host.name()}, used by pg-ha-backup and PostgreSQL.
[global]
@if(host.addOns().s3())
!{var endpoint = host.plan().inventory().get(InventoryFields.S3_ENDPOINT);}
# The access key is in conf.d/secrets.conf.
repo1-type=s3
repo1-s3-endpoint=${endpoint.host()}
repo1-storage-port=${endpoint.port()}
repo1-s3-bucket=${host.text(InventoryFields.S3_BUCKET)}
repo1-s3-region=${host.text(InventoryFields.S3_REGION)}
# With path-style URLs, buckets don't need their own DNS names or certificates.
repo1-s3-uri-style=path
repo1-path=/pgbackrest${host.second() ? "-second" : ""}
@else
# The backup host and the database hosts accept only each other's certificates, so they need no SSH
# keys.
tls-server-address=${host.address()}
tls-server-auth=${host.postgresql() ? "repository" : "database"}=${host.stanza()}${!host.postgresql() && host.sharedBackupHost() ? "," + host.stanza(true) : ""}
@template.addons.backups.tls(prefix = "tls-server")
@if(host.postgresql())
repo1-host=${host.text(InventoryFields.BACKUP_HOST_ADDRESS)}
repo1-host-type=tls
@template.addons.backups.tls(prefix = "repo1-host")
@endif
repo1-path=/var/lib/pgbackrest
@endif
# The passphrase is in conf.d/secrets.conf.
repo1-cipher-type=aes-256-cbc
@if(Backups.takesBackups(host))
# Keep every backup and all WAL needed to restore to any point within this many days.
repo1-retention-full-type=time
repo1-retention-full=${host.text(InventoryFields.BACKUP_RETENTION_DAYS)}
# Combine small files, which otherwise cost one request each.
repo1-bundle=y
@if(host.platform().hasBlockBackups())
# A daily backup copies only the changed blocks, instead of each changed file of up to 1 GB.
repo1-block=y
@endif
# Don't wait for the next regular checkpoint.
start-fast=y
@endif
# Zstandard is faster than the default gzip and compresses about as well.
compress-type=zst
# Use a quarter of a database host's cores, and leave the rest for queries.
process-max=${Math.max(1, host.plan().inventory().databaseCores() / 4)}
# Give up on an unresponsive host after this many seconds (the default is 60).
io-timeout=20
# Nothing rotates pgBackRest's log files, which grow with each WAL file. Our programs pass its warnings and errors
# on to the journal.
log-level-file=off
# The default is in /tmp, where any user could take the locks.
lock-path=${Backups.STATE}/locks
@if(Backups.takesBackups(host))


[global:backup]
# A backup competes with WAL archiving for bandwidth and can't finish until its WAL is archived. With the default of
# 60 s, the backup would time out at the very end.
archive-timeout=600
# Expiry ignores damaged pages, so it could delete the last clean backup. ${host.platform().installed() ? "pg-ha-backup" : "pg-ha-backup.service"} expires old backups after a
# clean one.
expire-auto=n
@endif
@if(host.postgresql())


[global:archive-push]
# Send several WAL files over one connection.
archive-async=y
# Limit the queue to half of the WAL space. If more WAL is queued, pgBackRest drops it before the disk fills up,
# and ${host.platform().installed() ? "pg-ha-backup-check.service fails" : Backups.STATE + "/gap appears"}.
archive-push-queue-max=${Restore.queue(host.plan())}MiB
# During shutdown, the server tries the repository several times and waits this many seconds each time.
archive-timeout=5
# The background process has no caller, so it can only log its errors to a file (pgbackrest, push.c). The
# archive_command moves them from there to the journal.
log-level-file=warn
log-path=${Backups.STATE}
@endif


[${host.stanza()}]
@if(host.postgresql())
pg1-path=${host.postgresDataDir()}
@else
# pgBackRest finds the leader among these hosts.
@template.addons.backups.members(host = host, addresses = host.members(Role.POSTGRESQL).stream().map(Member::address).toList())
@if(host.sharedBackupHost())


# The second site has its own backups and WAL, because both sites can use one timeline number after a takeover.
[${host.stanza(true)}]
@template.addons.backups.members(host = host, addresses = host.otherSite())
@endif
@endif
