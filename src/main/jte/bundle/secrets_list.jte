@param dev.pghaadvisor.bundle.Cluster cluster
# lasting FOLDER: names its secrets that can't be derived from others, apart from those of a change in progress.
lasting() (
	cd "$1/secrets"
	for name in ${cluster.secretNames()} roles/* ca.pem etcd-ca.pem etcd-ca-second.pem backup-passphrase *-database.pem *-repository.pem s3-key s3-secret s3-ca.crt etcd/*; do
		case $name in *.new) ;; *) [ ! -s "$name" ] || echo "$name" ;; esac
	done | LC_ALL=C sort
)

list_secrets() {
	{ echo "# The files that secrets/ must have. prepare.sh writes this list. Keep it in git."; lasting .; } >secrets/list.new
	mv secrets/list.new secrets.list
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
	missing=$({
		cat secrets.list "@raw${old:-.}@endraw/secrets.list" 2>/dev/null || :
		# Earlier releases wrote no list.
		[ ! -e "$first/patroni_env.conf" ] || printf '%s\n' ${cluster.secretNames()}
	} | tr -d '\r' | grep "$1" | sort -u | while read -r name; do
		[ -s "secrets/$name" ] || [ -s "@raw${old:-.}@endraw/secrets/$name" ] || deleted_on_purpose "$name" || echo "  secrets/$name"
	done)
	[ -z "$missing" ] || die "this cluster already has these secrets, but this folder lacks them:
$missing
Copy secrets/ from your backup, or from the folder that last changed the cluster. Without a copy, see 'Recover lost secrets' in SECRETS.md.
If the cluster doesn't use one of them, delete its line from secrets.list.
To start a new cluster from these files, delete secrets.list in a fresh clone. Then enter its own name and addresses in answers.yaml, and run the advisor's bundle command."
}
