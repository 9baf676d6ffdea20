@import dev.pghaadvisor.component.cluster.DatabaseRoles
@param dev.pghaadvisor.bundle.Cluster cluster
!{var roles = new DatabaseRoles(cluster.plan().inventory());}
### Add a role, database or subnet

With your current answers, only `${cluster.applicationUser()}`${roles.none() ? "" : " and your [additional roles](INSTALL.md#connect-your-applications)"} can connect.

1. In `answers.yaml`, add the role to the list `databaseRoles` under `inventory`. For example, `analyst ${cluster.database()}` can read that database, `worker ${cluster.database()}=write` can also write, and `billing billing=owner` gets its own new database. Add `postgres` for an application that also connects to that database, as in `odoo odoo=owner postgres`. The role gets no privileges there. @if(cluster.direct())If a role has its own subnets, put them at the end: `analyst ${cluster.database()} ${cluster.plan().inventory().applicationCidrs().get(0).toString()}`. The subnets for `${cluster.applicationUser()}` are in `applicationCidrs`.@else${""}The subnets in `applicationCidrs` apply to every role, because PostgreSQL only sees HAProxy's address.@endif${""}
2. Run `java -jar pg-ha-advisor.jar bundle` in that folder.
3. Run `sh prepare.sh`. The script creates a password for each new role in `secrets/roles/`.
4. Run `ansible-playbook site.yml`${cluster.paired() ? " there and in `second/`" : ""}. The playbook creates the roles and databases on the leader. Without Ansible, run `sh install.sh` on every host, then `pg-ha-roles keep` on the leader's host.

If you already created the role yourself, its password is replaced. To keep the current password, write it to `secrets/roles/NAME` before step 3. The password must be 16 to 128 letters, digits, `_` or `-`.

### Remove a role or database

Remove it from `databaseRoles` and follow the [same steps](#add-a-role-database-or-subnet). The role can no longer connect, but existing sessions continue and nothing is dropped. If you still have additional roles, `site.yml` lists leftover roles and databases. To drop these leftovers, run `runuser -u postgres -- psql` as root on the leader:

- A role: `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'NAME';` and `DROP ROLE "NAME";`.
- A database (drop it before its owner): `DROP DATABASE "NAME";` and `DROP ROLE "NAME:read", "NAME:write";`.
