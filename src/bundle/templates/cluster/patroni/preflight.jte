@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.bundle.view.Member
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.HostFiles host
!{var assumed = host.view().plan().inventory();}
@if(host.postgresql())
@template.cluster.patroni.other_postgresql(host = host.view(), again = true)

# Files for another major version would point Patroni at an empty or outdated data directory.
data=${host.view().postgresDataDir()}
used=$(sed -n 's,^  data_dir: \(/var/lib/postgresql/[0-9]*/patroni\)$,\1,p' /etc/patroni/config.yml 2>/dev/null || true)
used=@raw${used:-$data}@endraw
if [ "$purpose" != upgrade ]; then
	if [ -e /var/lib/pg-ha/pending/upgrade ]; then
		complain "upgrade.yml or rollback.yml was interrupted: run it again"
	elif [ "$used" != "$data" ] && [ -e "$used/PG_VERSION" ]; then
		complain "this host runs PostgreSQL $(cat "$used/PG_VERSION"), but these files are for ${host.view().platform().postgresql()}: see UPGRADE.md"
	fi
fi

# With mismatched passwords, members would reject each other after the next restart. To change passwords, use
# rotate.yml. This marker file exists until rotate.yml has finished on this host.
if [ -e /var/lib/pg-ha/pending/passwords ]; then
	complain "a password change did not finish on this host: run ansible-playbook rotate.yml again to complete it"
elif [ -z "$foreign" ] && [ -e "$used/PG_VERSION" ] && [ -e /etc/patroni_env.conf ]; then
	[ "$(sha256sum </etc/patroni_env.conf | cut -d' ' -f1)" = "$1" ] ||
		complain "this host's cluster uses different passwords. If this folder is from a new bundle, run sh prepare.sh --from OLD_DIR first. If you changed the passwords in this folder, run ansible-playbook rotate.yml again"
fi

# The cluster's name and this host's address can't change either, because members would keep the old values until
# they restart. Only reshape.yml can change etcd's members.
if [ -e "$used/PG_VERSION" ] && [ -e /etc/patroni/config.yml ]; then
	for line in 'scope: ${host.view().yaml(host.view().cluster())}' 'namespace: ${host.view().etcd().namespace()}' 'name: ${host.view().yaml(host.name())}' \
		'connect_address: ${host.address()}:${Ports.PATRONI}'@if(!host.view().etcd().existing())@for(var endpoint : host.view().etcd().endpoints()) '- ${endpoint.hostAndPort()}'@endfor@endif; do
		case $purpose$line in reshape-*) continue ;; esac
		sed 's/^ *//' /etc/patroni/config.yml | grep -qxF -- "$line" ||
			complain "this host belongs to another cluster (its config.yml has no '$line'): build a new cluster and move the data"
	done
fi

@if(host.view().etcd().existing())
# In another etcd, this member would find no leader and become a second one.
if [ -e "$used/PG_VERSION" ] && [ -e /etc/patroni/config.yml ]; then
	grep -qxF@for(var endpoint : host.view().etcd().endpoints()) -e '  - ${endpoint.hostAndPort()}'@endfor /etc/patroni/config.yml ||
		complain "this host uses another etcd: keep at least one of the endpoints in its config.yml"
fi

@endif
@if(assumed.find(dev.pghaadvisor.plan.inventory.InventoryFields.LOCALE).isPresent())
# Only initdb reads the locale, so a changed one would have no effect.
if [ -e "$used/PG_VERSION" ] && locales=$(cd / && runuser -u postgres -- psql -p 5432 -XAtwc 'SELECT DISTINCT datcollate FROM pg_database' 2>/dev/null); then
	echo "$locales" | tr -d - | grep -qixF ${assumed.locale().name().replace("-", "")} ||
		complain "no database here has the locale ${assumed.locale().name()}, and a running cluster can't change its locale: remove it from answers.yaml, or build a new cluster"
fi

@elseif(host.view().plan().advice().settings().value(dev.pghaadvisor.plan.settings.ImportMethod.CHOICE) == dev.pghaadvisor.plan.settings.ImportMethod.NONE)
# Only files with a chosen locale have this line. Without the field, later hosts could lack that locale.
if [ -e "$used/PG_VERSION" ] && grep -qsx '  - lc-messages: C.UTF-8' /etc/patroni/config.yml; then
	complain "a running cluster can't change its locale: put locale back into answers.yaml"
fi

@endif
# Only the first start creates the application's database and user. Other names would lock the application out.
if [ -e "$used/PG_VERSION" ] && grep -qs '^application_user = ' /etc/pg-ha/host.toml; then
	for line in 'database = ${host.view().toml(host.view().database())}' 'application_user = ${host.view().toml(host.view().applicationUser())}'; do
		grep -qxF "$line" /etc/pg-ha/host.toml || complain "a running cluster can't change to $line: keep the old name, and add others with databaseRoles"
	done
fi

@template.cluster.patroni.overcommit(version = "$(echo \"$found\" | awk '$1 == \"patroni\" { print $2 }')", installed = "[ -d \"$claim\" ]")
@template.cluster.patroni.hardware(host = host)
@template.cluster.patroni.account(host = host.view())
@endif
