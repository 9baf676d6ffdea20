@import dev.pghaadvisor.component.DatabaseRoles
@param dev.pghaadvisor.bundle.Cluster cluster
!{var roles = new DatabaseRoles(cluster.plan().inventory());}
- **Add a role, database or subnet.** Only `${cluster.applicationUser()}`${roles.none() ? "" : " and your [additional roles](INSTALL.md#connect-your-applications)"} can connect.
  1. Load `answers.yaml` on the first page of the advisor.
  2. Under further roles and databases (`databaseRoles`), enter one line for each role. For example, `analyst ${cluster.database()}` can read that database, `worker ${cluster.database()}=write` can also write, and `billing billing=owner` gets a new database of its own. If a role has its own subnets, put them at the end: `analyst ${cluster.database()} ${cluster.plan().inventory().applicationCidrs().get(0).toString()}`. The subnets of `${cluster.applicationUser()}` are in `applicationCidrs`. You can also edit both in `answers.yaml`, under `inventory`.
  3. Unpack the new bundle into another folder: `unzip bundle.zip -d NEW`, then `cd NEW/${cluster.name()}-${cluster.plan().shape().design().id()}`.
  4. Run `sh prepare.sh --from OLD_DIR`. It creates a password for each new role in `secrets/roles/`.
  5. Run `ansible-playbook site.yml`. It creates the roles and databases on the leader. Without Ansible, run `sh install.sh` on every host, then `pg-ha-roles keep` on the leader's host.

  If you created a role of that name yourself, it gets the new password. To keep the current password, write it to `secrets/roles/NAME` before step 4. The password must have 16 to 128 letters, digits, `_` or `-`.
- **Remove a role or database.** Remove it from `databaseRoles` and follow the same steps. The role can't connect any more, but open sessions stay and nothing is dropped. As long as at least one additional role remains, `site.yml` lists what is left. To drop these leftovers, run `su postgres -c psql` as root on the leader:
  - A role: `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'NAME';` and `DROP ROLE "NAME";`.
  - A database, before its owner: `DROP DATABASE "NAME";` and `DROP ROLE "NAME:read", "NAME:write";`.
@if(!roles.none())
- **Change the password of an additional role:** `rm secrets/roles/NAME hosts/*/etc/pg-ha/role_passwords`, then `sh prepare.sh` and `ansible-playbook site.yml`. The old password works until then, and open sessions stay.
@endif
@if(!cluster.addOns().backedUp())
- **Your own backups.** The backup host needs its own lines in `pg_hba` of every `hosts/*/etc/patroni/config.yml` and in `hosts/*/etc/pg-ha/firewall.nft`. Add them after `prepare.sh`, and replace `archive_command` in the same `config.yml`. If your tool keeps a replication slot, add it under `slots` in `hactl edit-config`, or Patroni drops it.
- **Restore the whole cluster from your own backup.** Practise this before you need it.
  1. Stop Patroni on every host, the replicas first.
  2. Restore the backup on one host. Start PostgreSQL there by hand, wait until it has promoted itself, then stop it.
  3. When the members have been gone for longer than the ttl, run `hactl remove ${cluster.name()}`.
  4. Start Patroni on that host, then on the others with empty data folders.
@endif
