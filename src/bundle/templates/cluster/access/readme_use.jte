@import dev.pghaadvisor.component.cluster.DatabaseRoles
@import dev.pghaadvisor.plan.inventory.DatabaseRole
@param dev.pghaadvisor.bundle.Cluster cluster
!{var roles = new DatabaseRoles(cluster.plan().inventory());}
@if(!roles.none())
Additional roles connect as shown above, each with its own password. `site.yml` creates these roles. If you installed without Ansible, run `pg-ha-roles keep` as root on the leader's host.

| role | rights | from | password |
|---|---|---|---|
@for(DatabaseRole role : roles.all())
| `${role.name().value()}` | ${roles.rights(role)} | ${roles.networks(role)} | `secrets/roles/${role.name().value()}` |
@endfor


Read and write privileges also apply to tables that the database's owner creates later. Each database has two groups for these privileges, such as `"${cluster.database()}:read"` and `"${cluster.database()}:write"`. To exclude a table, have its owner run `REVOKE ALL ON salaries FROM "${cluster.database()}:read", "${cluster.database()}:write"`. For tables created by any other role, grant privileges to these groups yourself.
@if(!cluster.direct() && roles.all().stream().anyMatch((role) -> !role.networks().isEmpty()))


**PostgreSQL can't restrict a role to its subnets here**, because all connections come from the HAProxy hosts. Those hosts' firewalls allow all the subnets above, so each role can log in from any of those subnets.
@endif
@endif
