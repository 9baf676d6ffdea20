@import dev.pghaadvisor.bundle.HostFiles
@import dev.pghaadvisor.plan.shape.Role
@param HostFiles host
@if(host.packages().contains("pgbackrest"))
@template.bundle.foreign(program = "pgBackRest", files = "/etc/pgbackrest.conf /etc/pgbackrest/pgbackrest.conf")
@endif
@if(host.view().is(Role.PGBACKREST) && host.view().is(Role.ETCD))
# Before the installation, a folder that isn't a mount point might not exist.
disk_of() { stat -Lc %d "$1" 2>/dev/null || stat -Lc %d /var/lib; }
[ "$(disk_of /var/lib/pgbackrest)" != "$(disk_of /var/lib/etcd)" ] ||
	note "backups can slow down etcd or fill its disk: mount a separate disk at /var/lib/pgbackrest"
@endif
@if(host.postgresql())
[ ! -e /var/lib/pg-ha/pending/restore ] ||
	complain "the restore to $(cat /var/lib/pg-ha/pending/restore) is unfinished: run the same restore.yml command again, or run cancel-restore.yml"
@endif
