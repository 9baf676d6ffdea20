@param dev.pghaadvisor.bundle.Cluster cluster
# The existing etcd's credentials, each of which is optional. Files that are already here replace the old folder's.
mkdir -p secrets/etcd
for file in secrets/etcd/*; do
	case @raw${file##*/}@endraw in
	username | password | ca.crt | client.crt | client.key | "*") ;;
	*) die "$file isn't used: name the files username, password, ca.crt, client.crt and client.key" ;;
	esac
done
for pair in "username password" "password username" "client.crt client.key" "client.key client.crt"; do
	@raw
	[ ! -e "secrets/etcd/${pair% *}" ] || [ -s "secrets/etcd/${pair#* }" ] || die "secrets/etcd/${pair% *} also needs secrets/etcd/${pair#* }"
	@endraw
done
for name in ca.crt client.crt; do
	[ ! -e "secrets/etcd/$name" ] || openssl x509 -in "secrets/etcd/$name" -noout 2>/dev/null || die "secrets/etcd/$name is not a PEM certificate"
done
if [ -e secrets/etcd/client.key ]; then
	[ "$(openssl pkey -in secrets/etcd/client.key -passin pass: -pubout 2>&1)" = "$(openssl x509 -in secrets/etcd/client.crt -noout -pubkey)" ] ||
		die "secrets/etcd/client.key has a passphrase or does not match client.crt"
fi

# etcd_login NAME: prints the file's first line in double quotes, escaped as both systemd and the shell expect.
etcd_login() {
	head -n 1 "secrets/etcd/$1" | tr -d '\r' | sed "s/^$(printf '\357\273\277')//"'; s/[\\"`$]/\\&/g; s/.*/"&"/'
}
for host in ${cluster.databaseNames()}; do
	folder=hosts/$host/etc/patroni/etcd
	mkdir -p "$folder"
	{
		echo "# Patroni's credentials for etcd."
		[ ! -e secrets/etcd/username ] || printf 'PATRONI_ETCD3_USERNAME=%s\nPATRONI_ETCD3_PASSWORD=%s\n' "$(etcd_login username)" "$(etcd_login password)"
		[ ! -e secrets/etcd/ca.crt ] || echo PATRONI_ETCD3_CACERT=/etc/patroni/etcd/ca.crt
		[ ! -e secrets/etcd/client.crt ] || echo PATRONI_ETCD3_CERT=/etc/patroni/etcd/client.pem
	} >"$folder/environment"
	{ echo "# etcd's CA, if it has its own."; [ ! -e secrets/etcd/ca.crt ] || cat secrets/etcd/ca.crt; } >"$folder/ca.crt"
	{ echo "# Patroni's certificate for etcd, if it needs one."; [ ! -e secrets/etcd/client.crt ] || awk 1 secrets/etcd/client.key secrets/etcd/client.crt; } >"$folder/client.pem"
done
