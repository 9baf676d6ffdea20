@import java.util.Map
@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.component.DatabaseRoles
@import dev.pghaadvisor.plan.inventory.DatabaseRole
@import dev.pghaadvisor.plan.inventory.DatabaseRole.Grant
@param HostView host
@param DatabaseRoles roles
# Roles in addition to the standard ones. site.yml runs pg-ha-roles on the leader, which creates and updates them. The subnets
# from which each role can connect are under pg_hba in /etc/patroni/config.yml.

# Each database with its owner. The other roles can read or write what the owner creates there.
databases:
  @for(Map.Entry<String, String> database : roles.owners().entrySet())
  ${host.yaml(database.getKey())}: ${host.yaml(database.getValue())}
  @endfor


# Rights of each role by database: read, write (rows, not tables) or owner.
roles:
  @for(DatabaseRole role : roles.all())
  ${host.yaml(role.name().value())}:
    @for(Grant grant : role.grants())
    ${host.yaml(grant.database().value())}: ${grant.right().id()}
    @endfor
  @endfor
