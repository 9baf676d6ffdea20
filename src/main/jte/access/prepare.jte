@import dev.pghaadvisor.component.DatabaseRoles
@param dev.pghaadvisor.bundle.Cluster cluster
!{var roles = new DatabaseRoles(cluster.plan().inventory());}
@if(!roles.none())
mkdir -p secrets/roles
from=$old
for role in ${roles.names()}; do
	# The old bundle has no password for a new role.
	old=$from
	[ -e "$from/secrets/roles/$role" ] || old=
	secret "roles/$role"
done
old=$from
@if(cluster.platform().installed())
for host in ${cluster.databaseNames()}; do
	for role in ${roles.names()}; do
		echo "$role $(cat "secrets/roles/$role")"
	done | add "hosts/$host/etc/pg-ha/role_passwords"
done
@endif
@endif
