@import dev.pghaadvisor.component.DatabaseRoles
@param dev.pghaadvisor.bundle.Cluster cluster
!{var roles = new DatabaseRoles(cluster.plan().inventory());}
- **Add a role, database or subnet.** With your current answers, only `${cluster.applicationUser()}`${roles.none() ? "" : " and your [additional roles](INSTALL.md#connect-your-applications)"} can connect.
  1. Load `answers.yaml` on the advisor's home page.
  2. Under "More database roles" (`databaseRoles`), enter one role per line. For example, `analyst ${cluster.database()}` can read that database, `worker ${cluster.database()}=write` can also write, and `billing billing=owner` gets its own new database. Add `postgres` for an application that also connects to that database, as in `odoo odoo=owner postgres`. The role gets no privileges there. If a role has its own subnets, put them at the end: `analyst ${cluster.database()} ${cluster.plan().inventory().applicationCidrs().get(0).toString()}`. The subnets for `${cluster.applicationUser()}` are in `applicationCidrs`. You can also edit both settings in `answers.yaml`, under `inventory`.
  3. Unpack the new bundle into another folder: `unzip bundle.zip -d NEW`, then `cd NEW/${cluster.name()}-${cluster.plan().shape().design().id()}`.
  4. Run `sh prepare.sh --from OLD_DIR`. The script creates a password for each new role in `secrets/roles/`.
  5. Run `ansible-playbook site.yml`. The playbook creates the roles and databases on the leader. Without Ansible, run `sh install.sh` on every host, then `pg-ha-roles keep` on the leader's host.

  If you already created the role yourself, its password is replaced. To keep the current password, write it to `secrets/roles/NAME` before step 4. The password must be 16 to 128 letters, digits, `_` or `-`.
- **Remove a role or database.** Remove it from `databaseRoles` and follow the same steps. The role can no longer connect, but existing sessions continue and nothing is dropped. If you still have additional roles, `site.yml` lists leftover roles and databases. To drop these leftovers, run `su postgres -c psql` as root on the leader:
  - A role: `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'NAME';` and `DROP ROLE "NAME";`.
  - A database (drop it before its owner): `DROP DATABASE "NAME";` and `DROP ROLE "NAME:read", "NAME:write";`.
@if(!roles.none())
- **Change the password of an additional role:** `rm secrets/roles/NAME hosts/*/etc/pg-ha/role_passwords`, then `sh prepare.sh` and `ansible-playbook site.yml`. The old password works until then, and existing sessions stay connected.
@endif
@if(!cluster.addOns().backedUp())
- **Your own backups.** Add a line for the backup host to `pgHba`, and your `archive_command` to `postgresqlSettings`, as described in [Change settings](#change-settings). If your tool uses a replication slot, add the slot under `slots` in `hactl edit-config`, or Patroni will drop it.
- **Restore the whole cluster from your own backup.** Practise this before you need it.
  1. Stop Patroni on every host, replicas first.
  2. Restore the backup on one host. Start PostgreSQL there by hand, wait until it has promoted itself, then stop it.
  3. Once all members have been down for longer than `ttl`, run `hactl remove ${cluster.name()}`.
  4. Start Patroni on that host, then on the other hosts. Their data directories must be empty.
@endif
