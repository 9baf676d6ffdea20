@import dev.pghaadvisor.bundle.view.Member
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
addresses="${String.join(" ", cluster.view().members(Role.POSTGRESQL).stream().map(Member::address).toList())}"
start_anew="For a new cluster, unpack its zip into a new folder, or run the advisor's bundle answers.yaml --output NEW_FOLDER. Then run sh prepare.sh there."

# lasting FOLDER: names its secrets that can't be derived from others, apart from those of a change in progress.
lasting() (
	cd "$1/secrets"
	for name in ${cluster.secretNames()} roles/* ca.pem etcd-ca.pem etcd-ca-second.pem backup-passphrase *-database.pem *-repository.pem s3-key s3-secret s3-ca.crt etcd/*; do
		case $name in *.new) ;; *) [ ! -s "$name" ] || echo "$name" ;; esac
	done | sort
)

list_secrets() {
	{ echo "# cluster ${cluster.name()}: the files that secrets/ must have. prepare.sh writes this list. Keep it in git."; lasting .; } >secrets/list.new
	mv secrets/list.new secrets.list
}

# owners FOLDER: names the clusters that its secrets were made for. Earlier releases recorded none.
owners() {
	[ ! -e "$1/secrets/cluster" ] || text_of "$1/secrets/cluster"
	[ ! -e "$1/secrets.list" ] || text_of "$1/secrets.list" | sed -n 's/^# cluster \([^:]*\):.*/\1/p'
}

# With the same secrets, whoever runs a test cluster could log in to production and read its backups.
refuse_other_cluster() {
	for owner in $(owners .); do
		[ "$owner" = ${cluster.name()} ] || die "secrets/ or secrets.list belongs to the cluster $owner, but these files are for ${cluster.name()}, which needs its own secrets.
$start_anew
If $owner was never installed, you can instead delete secrets/ and secrets.list here, and run sh prepare.sh again."
	done
	[ -n "$old" ] || return 0
	for owner in $(owners "$old"; sed -n 's/^scope: "*\([^" ]*\).*/\1/p' "$old"/hosts/*/etc/patroni/*.yml 2>/dev/null); do
		[ "$owner" = ${cluster.name()} ] || die "$old belongs to the cluster $owner, but these files are for ${cluster.name()}, which needs its own secrets: run sh prepare.sh without --from"
	done
}

# addresses_of FOLDER: prints the addresses that its secrets were last used for. Before 2027.1.4, only the
# certificates had them.
addresses_of() {
	if [ -e "$1/secrets/addresses" ]; then
		text_of "$1/secrets/addresses"
		return
	fi
	for file in "$1"/secrets/certificates/*-host.pem; do
		[ ! -e "$file" ] || openssl x509 -in "$file" -noout -text 2>/dev/null | tr , '\n' | sed -n 's/^ *IP Address://p'
	done
}

# Two clusters can have one name. A cluster can also move, which only its administrator knows.
refuse_other_hosts() {
	[ -z "$moved" ] || return 0
	known=$(addresses_of "@raw${old:-.}@endraw")
	[ -n "$known" ] || return 0
	for address in $addresses; do
		! echo "$known" | grep -qxF "$address" || return 0
	done
	die "these passwords and keys were made for other hosts, because none of the database hosts' addresses stayed.
$start_anew
If this cluster has moved to these addresses, or replaces the earlier one, repeat the command as sh prepare.sh --moved@raw${old:+ --from $old}@endraw"
}

# Recognises the procedures in the guides that delete a secret to replace it. They start in a folder that had it.
deleted_on_purpose() {
	case $1 in
	ca.pem) exists requests/ca.crt "@raw${old:-.}@endraw/requests/ca.crt" ;;
	*-database.pem | *-repository.pem) exists hosts/*/etc/pgbackrest/own.pem && ! exists secrets/backup-*.pem ;;
	roles/*) [ ! -e "$first/pg-ha/role_passwords" ] && grep -qs "^@raw${1#roles/}@endraw " "$first/pg-ha/role_passwords.last" ;;
	*) return 1 ;;
	esac
}

# require_listed PATTERN: a new value for a listed secret would lock out the hosts or the applications.
require_listed() {
	missing=$(cat secrets.list "@raw${old:-.}@endraw/secrets.list" 2>/dev/null | tr -d '\r' | grep "$1" | sort -u | while read -r name; do
		[ -s "secrets/$name" ] || [ -s "@raw${old:-.}@endraw/secrets/$name" ] || deleted_on_purpose "$name" || echo "  secrets/$name"
	done)
	[ -z "$missing" ] || die "this cluster already has these secrets, but this folder lacks them:
$missing
Copy secrets/ from your backup, or from the folder that last changed the cluster. Without a copy, see 'Recover lost secrets' in SECRETS.md.
If the cluster doesn't use one of them, delete its line from secrets.list.
$start_anew"
}
