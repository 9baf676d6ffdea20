@param dev.pghaadvisor.bundle.Cluster cluster
### Replace a failed host

@if(cluster.hasStandbyServer())
If the server that accepts writes has failed, promote the other one as described in `STANDBY.md`. The rest of this section applies if both servers or a backup host are lost.

@endif
If the server's disk is intact, start the server again. PostgreSQL recovers by itself, with every committed transaction.

@if(cluster.addOns().backedUp())
If the disk is lost, install a new machine and [restore the backup](#if-all-database-hosts-are-destroyed).
@else
If the disk is lost, **these files have no copy of the data.** Install a new machine with the same name and address, run `ssh-keygen -R ADDRESS` and log in once. Then run `site.yml`, which creates an empty database, and restore your own backup.
@endif
@if(cluster.addOns().backupHost())


If the backup host is lost, install a new machine in the same way and run `site.yml`. The playbook takes a new backup.
@endif
