#!/bin/sh
# Creates this cluster's passwords and certificates on your machine and copies them into each host's folder.
#   sh prepare.sh                      create the secrets that the cluster doesn't have yet, and name them in secrets.list
#   sh prepare.sh --from OLD_DIR       reuse the secrets from an older bundle of this cluster
#   sh prepare.sh --recover            rebuild a lost secrets/ from the hosts' files. See SECRETS.md
#   sh prepare.sh --rotate [NAME...]   create replacements for all passwords, or only those named. Then run rotate.yml
#   sh prepare.sh --ca DIR             sign with your own CA. DIR/ca.key must have no passphrase. DIR/ca.crt must list the CA's
#                                      certificate first, then its issuers, ending with the root
#   sh prepare.sh --csr                have the certificates signed elsewhere. Creates signing requests in requests/. Run again once you
#                                      have saved the signed certificates there
#   sh prepare.sh --renew              renew all certificates. renew.yml runs this and installs them on the hosts
#   sh prepare.sh --new-ca             first of three steps to replace the CAs, followed by --use-ca and --drop-ca. renew.yml runs all three
# This script never changes a file that came with the bundle. It needs OpenSSL or LibreSSL, and sha256sum or shasum.
# Tested on Linux, also with LibreSSL and BusyBox's tools. No Mac has run it.
# shellcheck disable=SC2043 # A loop over the hosts or roles might run only once.
set -eu
umask 077
# The public CAs play no part here. OpenSSL 3.0 would parse them at every call, which takes most of the time.
export SSL_CERT_FILE=/dev/null

die() {
	echo "prepare.sh: $*" >&2
	exit 1
}

usage="usage: sh prepare.sh [--from OLD_DIR | --recover | --rotate [NAME...] | --ca DIR | --csr | --renew | --new-ca | --use-ca | --drop-ca]"
old=
back=
yours=
verb=${1:-}
case $verb in
"") ;;
--from) [ $# -eq 2 ] || die "$usage"; old=$(cd "$2" && pwd) || die "$2 is not a folder"; verb= ;;
--rotate) shift ;;
--ca)
	[ $# -eq 2 ] || die "$usage"
	yours=$(cd "$2" && pwd) || die "$2 is not a folder"
	for file in ca.key ca.crt; do
		[ -f "$yours/$file" ] || die "$2/$file is missing"
	done
	;;
--take-back) verb=--take; back=yes ;;
--recover | --take | --csr | --renew | --new-ca | --use-ca | --drop-ca) [ $# -eq 1 ] || die "$usage" ;;
*) die "$usage" ;;
esac
cd "$(dirname "$0")"

for tool in openssl awk cmp find grep sed; do
	command -v $tool >/dev/null 2>&1 || die "$tool is not installed: install it, and run prepare.sh again"
done
sha256=sha256sum
command -v sha256sum >/dev/null 2>&1 || sha256="shasum -a 256"
$sha256 </dev/null >/dev/null 2>&1 || die "neither sha256sum nor shasum is installed: install coreutils, and run prepare.sh again"
case $(openssl version 2>/dev/null) in
"" | "OpenSSL 0."* | "OpenSSL 1.0."* | "OpenSSL 1.1.0"* | "LibreSSL 2."* | "LibreSSL 3."[0-2].*)
	die "this script needs at least OpenSSL 1.1.1 or LibreSSL 3.3: install one, and put it first in PATH. On a Mac, run brew install openssl"
	;;
esac

# Certificates start a day early, so that a host with a slow clock accepts them. Not every date command has -d.
yesterday=$(TZ=UTC+24 date +%y%m%d%H%M%SZ)

# new_key FILE: an older LibreSSL would spell out the curve's parameters, which etcd rejects.
new_key() {
	openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve -out "$1"
}

# valid_for FILE DNS:NAME|IP:ADDRESS: succeeds if the certificate has that name. LibreSSL lacks -checkhost and -checkip.
valid_for() {
	openssl x509 -in "$1" -noout -text 2>/dev/null | sed -n '/X509v3 Subject Alternative Name/{n;s/IP Address/IP/g;s/ //g;p;}' |
		tr , '\n' | grep -qixF -e "$2" -e "$(echo "$2" | sed 's/^DNS:[^.]*[.]/DNS:*./')"
}

# sign FILE OPTION...: signs FILE.request with FILE.extensions, and appends the certificate to FILE.new.
sign() {
	file=$1
	shift
	rm -rf "$file.signing"
	mkdir "$file.signing"
	: >"$file.signing/index"
	openssl rand -hex 16 >"$file.signing/serial"
	cat >"$file.signing/config" <<-CONFIG
		[ca]
		default_ca = one
		[one]
		database = $file.signing/index
		serial = $file.signing/serial
		new_certs_dir = $file.signing
		default_md = sha256
		policy = any
		[any]
		organizationName = optional
		commonName = supplied
	CONFIG
	openssl ca -batch -notext -config "$file.signing/config" "$@" -in "$file.request" \
		-extfile "$file.extensions" -out "$file.signed" 2>"$file.errors" || die "$(cat "$file.errors")"
	cat "$file.signed" >>"$file.new"
	rm -r "$file.signing" "$file.signed" "$file.errors" "$file.request" "$file.extensions"
}

# self_signed FILE SUBJECT EXTENSION...: writes a new key and a certificate that is valid for ten years.
self_signed() {
	file=$1
	new_key "$file.new"
	openssl req -new -key "$file.new" -subj "$2" -out "$file.request"
	shift 2
	printf '%s\n' subjectKeyIdentifier=hash "$@" >"$file.extensions"
	sign "$file" -selfsign -keyfile "$file.new" -startdate "$yesterday" -days 3650
	mv "$file.new" "$file"
}

# discard FILE: deletes a key, and lets the hosts give up its certificate.
discard() {
	retire "$(certificates_in "$1")"
	rm -f "$1"
}


# root_of FILE: prints the last certificate in a chain. issuers_of FILE: prints the intermediate certificates. A CA
# created by this script has no intermediates.
root_of() {
	awk '/BEGIN CERT/ { text = "" } { text = text $0 "\n" } /END CERT/ { last = text } END { printf "%s", last }' "$1"
}
issuers_of() {
	awk '/BEGIN CERT/ { text = ""; inside = 1 } inside { text = text $0 "\n" } /END CERT/ { printf "%s", last; last = text; inside = 0 }' "$1"
}

has_key() { grep -qs 'PRIVATE KEY' "$1"; }

# roots NAME: prints the root certificates of a CA's generations. A recovered CA has no key, and only consists of roots.
roots() {
	for file in "secrets/$1.pem" "secrets/$1.next.pem" "secrets/$1.old.pem"; do
		if has_key "$file"; then root_of "$file"; elif [ -e "$file" ]; then cat "$file"; fi
	done
}

# The checksum of a value. printf is built in, so no secret appears among the processes.
sum_of() { printf %s "$1" | { sha256sum 2>/dev/null || shasum -a 256; } | cut -c 1-32; }

# Prints each certificate in a file as one line.
certificates_in() {
	[ ! -e "$1" ] || awk '/END CERT/ { print text } { text = text $1 } /BEGIN CERT/ { text = "" }' "$1" | tr -d '\r'
}

# exists FILES: succeeds if any of the files exists.
exists() {
	for one; do
		[ ! -e "$one" ] || return 0
	done
	return 1
}

first=hosts/pg1/etc
# lasting FOLDER: names its secrets that can't be derived from others, apart from those of a change in progress.
lasting() (
	cd "$1/secrets"
	for name in replication rewind restapi application roles/* ca.pem etcd-ca.pem etcd-ca-second.pem backup-passphrase *-database.pem *-repository.pem s3-key s3-secret s3-ca.crt etcd/*; do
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
	ca.pem) exists requests/ca.crt "${old:-.}/requests/ca.crt" ;;
	*-database.pem | *-repository.pem) exists hosts/*/etc/pgbackrest/own.pem && ! exists secrets/backup-*.pem ;;
	roles/*) [ ! -e "$first/pg-ha/role_passwords" ] && grep -qs "^${1#roles/} " "$first/pg-ha/role_passwords.last" ;;
	*) return 1 ;;
	esac
}

# require_listed PATTERN: a new value for a listed secret would lock out the hosts or the applications.
require_listed() {
	missing=$({
		cat secrets.list "${old:-.}/secrets.list" 2>/dev/null || :
		# Earlier releases wrote no list.
		[ ! -e "$first/patroni_env.conf" ] || printf '%s\n' replication rewind restapi application
	} | tr -d '\r' | grep "$1" | sort -u | while read -r name; do
		[ -s "secrets/$name" ] || [ -s "${old:-.}/secrets/$name" ] || deleted_on_purpose "$name" || echo "  secrets/$name"
	done)
	[ -z "$missing" ] || die "this cluster already has these secrets, but this folder lacks them:
$missing
Copy secrets/ from your backup, or from the folder that last changed the cluster. Without a copy, see 'Recover lost secrets' in SECRETS.md.
If the cluster doesn't use one of them, delete its line from secrets.list.
To start a new cluster from these files, delete secrets.list in a fresh clone. Then enter its own name and addresses in answers.yaml, and run the advisor's bundle command."
}


# Verify checksums only when creating secrets, so that edited files don't block a renewal.
[ -n "$verb" ] || $sha256 -c SHA256SUMS >/dev/null 2>&1 ||
	die "a shipped file was changed or is missing: run $sha256 -c SHA256SUMS to find it. If it is answers.yaml, run the advisor's bundle command in this folder. Otherwise unpack the file again, and edit it only after running prepare.sh"
[ -z "$(find . -prune -perm -0002)" ] ||
	die "this folder is world-writable, so Ansible would ignore its ansible.cfg: move the folder to your home directory"

[ "$verb" = --recover ] || require_listed '^[a-z]'

if [ -n "$old" ]; then
	[ -d "$old/secrets" ] || die "$old has no secrets folder: specify the folder of the bundle that you installed"
	for name in replication rewind restapi application; do
		[ -f "$old/secrets/$name" ] || die "$old/secrets/$name is missing"
		[ ! -e "$old/secrets/$name.old" ] || die "the last password change is not complete: run ansible-playbook rotate.yml in $old first"
		[ ! -e "$old/secrets/$name.next" ] || die "$old has new passwords that the cluster doesn't use yet. Run ansible-playbook rotate.yml there first, or remove secrets/*.next"
	done
	[ -z "$(find "$old/secrets" -maxdepth 1 -name '*.key')" ] || die "$old is waiting for signed certificates: finish sh prepare.sh --csr there first"
	[ "$old" != "$(pwd)" ] || die "--from needs the folder of the bundle that you installed, not this one"
	edited=$(cd "$old" && LC_ALL=C $sha256 -c SHA256SUMS 2>/dev/null | sed -n '/^answers.yaml:/d; s/^\(.*\): FAILED$/  \1/p')
	[ -z "$edited" ] || printf '%s\n' "prepare.sh: note: these files in $old were edited by hand:" "$edited" \
		"This bundle doesn't have those edits. To keep settings and pg_hba lines, add them to answers.yaml as postgresqlSettings and pgHba, and generate the bundle again." >&2
	# The playbooks compare this layout with the new one, and delete it once they have finished. If the old folder still
	# has such a copy, it was never installed.
	for installed in "$old/former" "$old"; do
		if [ -e "$installed/topology.json" ] && [ -e "$installed/inventory.yml" ]; then
			mkdir -p former
			cp "$installed/inventory.yml" "$installed/topology.json" former/
			[ ! -e "$installed/generated-from.yaml" ] || cp "$installed/generated-from.yaml" "$installed/SHA256SUMS" former/
			break
		fi
	done
	# This isn't an error, because the passwords can be reused for a replacement cluster.
	design=$(sed -n 's/^  "design" : "\(.*\)",$/\1/p' "$old/topology.json" 2>/dev/null) || design=
	case $design in
	"" | full) ;;
	*) echo "prepare.sh: note: $old uses the $design design, but this bundle uses the full design. This bundle can only build a new cluster: see 'Change the hosts' in OPERATIONS.md" >&2 ;;
	esac
fi

# Your own .gitignore might have replaced the bundle's, and "cp *" leaves it behind.
while read -r pattern; do
	grep -qsxF "$pattern" .gitignore || printf '\n%s\n' "$pattern" >>.gitignore
done <<'PATTERNS'
/secrets
*.key
*.pem
/hosts/*/etc/patroni_env.conf*
/hosts/*/etc/patroni/application_password*
/hosts/*/etc/patroni/etcd/
/hosts/*/etc/pg-ha/role_passwords*
/hosts/*/etc/pg-ha/tls/
/hosts/*/etc/pgbackrest/conf.d/secrets.conf*
/hosts/*/etc/pgbackrest/trusted.crt
/hosts/*/replaced
PATTERNS
# This is only a note, because a repository can be encrypted.
[ -z "$(git ls-files -ci --exclude-per-directory=.gitignore secrets hosts 2>/dev/null)" ] ||
	printf '%s\n' "prepare.sh: note: git tracks passwords or keys. Replace them if others can read the history. To stop tracking them, run:" \
		"  cd '$(pwd)' && git ls-files -ciz --exclude-per-directory=.gitignore secrets hosts | xargs -0 git rm -qf --cached" >&2

mkdir -p secrets
chmod 700 secrets
[ -z "$old" ] || [ ! -e "$old/secrets/former" ] || cp "$old/secrets/former" secrets/former
# Also take the secrets of former roles and backups, which the hosts still have. Each CA is copied with its generations.
if [ -n "$old" ]; then
	{ lasting "$old" | grep -v -e '^ca[.]' -e '^etcd-ca'; cd "$old/secrets"; printf '%s\n' replaced/* certificates/*; } | while read -r name; do
		if [ -f "$old/secrets/$name" ] && [ ! -e "secrets/$name" ]; then
			mkdir -p "$(dirname "secrets/$name")"
			cp "$old/secrets/$name" secrets/new
			mv secrets/new "secrets/$name"
		fi
	done
fi

# set_aside NAME: keeps a value that the hosts don't have, because it might belong to another cluster.
set_aside() {
	[ -e "secrets/$1" ] || return 0
	mkdir -p secrets/unused
	mv "secrets/$1" "secrets/unused/$(basename "$1").$(sum_of "$(cat "secrets/$1")")"
	echo "moved secrets/$1 to secrets/unused/"
}

# recover NAME FILE [SED_SCRIPT]: saves a host's file, or a part of it, as secrets/NAME.
recover() {
	[ -e "$2" ] || die "$2 is missing: first copy the secrets from every host, as in SECRETS.md"
	sed -n "${3:-p}" "$2" >secrets/new
	if [ -s secrets/new ] && ! cmp -s secrets/new "secrets/$1"; then
		set_aside "$1"
		mkdir -p "$(dirname "secrets/$1")"
		mv secrets/new "secrets/$1"
		echo "recovered secrets/$1"
	fi
	rm -f secrets/new
}

# recover_authority NAME FILE: no host has a CA's key. Unless this folder has it, the certificates stand in for the CA.
recover_authority() {
	! roots "$1" | cmp -s - "$2" || return 0
	found=$2
	for file in "secrets/$1.pem" "secrets/$1.next.pem" "secrets/$1.old.pem"; do
		if has_key "$file" && root_of "$file" | cmp -s - "$2"; then found=$file; fi
	done
	recover "$1.pem" "$found"
	set_aside "$1.next.pem"
	set_aside "$1.old.pem"
}

if [ "$verb" = --recover ]; then
	recover replication "$first/patroni_env.conf" 's/^PATRONI_REPLICATION_PASSWORD=//p'
	recover rewind "$first/patroni_env.conf" 's/^PATRONI_REWIND_PASSWORD=//p'
	recover restapi "$first/patroni_env.conf" 's/^PATRONI_RESTAPI_PASSWORD=//p'
	recover application "$first/patroni/application_password"
	recover backup-passphrase "$first/pgbackrest/conf.d/secrets.conf" 's/^repo1-cipher-pass=//p'
	recover backup-database.pem "$first/pgbackrest/own.pem"
	recover backup-repository.pem hosts/backup1/etc/pgbackrest/own.pem
	[ -e requests/ca.crt ] || recover_authority ca "$first/pg-ha/tls/ca.crt"
	recover_authority etcd-ca "$first/pg-ha/tls/etcd-ca.crt"
	recover certificates/pg1-host.pem hosts/pg1/etc/pg-ha/tls/host.pem
	recover certificates/pg1-etcd.pem hosts/pg1/etc/pg-ha/tls/etcd.pem
	recover certificates/pg2-host.pem hosts/pg2/etc/pg-ha/tls/host.pem
	recover certificates/pg2-etcd.pem hosts/pg2/etc/pg-ha/tls/etcd.pem
	recover certificates/pg3-host.pem hosts/pg3/etc/pg-ha/tls/host.pem
	recover certificates/pg3-etcd.pem hosts/pg3/etc/pg-ha/tls/etcd.pem
	require_listed '^roles/'
fi

# secret NAME: generates a secret of 48 hex digits, unless it already exists. Secrets are never
# printed or passed as arguments.
secret() {
	if [ -e "secrets/$1" ]; then
		if [ -n "$old" ] && [ -e "$old/secrets/$1" ] && ! cmp -s "$old/secrets/$1" "secrets/$1"; then
			die "secrets/$1 already exists and differs from $old/secrets/$1: use a newly unpacked bundle"
		fi
	else
		openssl rand -hex 24 >"secrets/$1.new"
		mv "secrets/$1.new" "secrets/$1"
	fi
	if ! grep -Eqx '[A-Za-z0-9_-]{16,128}' "secrets/$1" || [ "$(wc -l <"secrets/$1")" -ne 1 ]; then
		die "secrets/$1 must be one line of 16 to 128 letters, digits, _ or -"
	fi
}

# add FILE: writes standard input to a host's file.
add() {
	cat >"$1.new"
	[ -e "$1" ] || echo "added $1"
	mv "$1.new" "$1"
}

# retire VALUE: lets the hosts give up a password or certificate.
retire() {
	[ -n "$1" ] || return 0
	mkdir -p secrets/replaced
	echo "$1" >"secrets/replaced/$(sum_of "$1")"
}

# New passwords for a running cluster are first stored as NAME.next. When rotate.yml starts, it runs prepare.sh
# --take, which renames these files to NAME. The old passwords are kept as NAME.old until the cluster uses the
# new ones.
if [ "$verb" = --rotate ]; then
	for name in secrets/*.old; do
		[ ! -e "$name" ] || die "the last password change is not complete: run ansible-playbook rotate.yml to finish it"
	done
	known="replication rewind restapi application"
	[ $# -gt 0 ] || set -- replication rewind restapi application
	for name; do
		case " $known " in
		*" $name "*) [ -f "secrets/$name" ] || die "secrets/$name is missing: run sh prepare.sh first" ;;
		*) die "there is no password named $name: enter one or more of $known" ;;
		esac
	done
	for name; do
		! cmp -s "secrets/$name.next" "secrets/$name" || rm "secrets/$name.next"
		secret "$name.next"
		echo "ready: secrets/$name.next"
	done
	exit
elif [ "$verb" = --take ]; then
	# rotate.yml uses the checksum of the old passwords to recognise a member that was down.
	{ cat secrets/former 2>/dev/null || :; $sha256 hosts/*/etc/patroni_env.conf hosts/*/etc/patroni/application_password | cut -d' ' -f1; } | sort -u >secrets/former.new
	mv secrets/former.new secrets/former
	for name in replication rewind restapi application; do
		# To cancel, rotate.yml applies the old passwords as if they were new.
		if [ -n "$back" ]; then
			rm -f "secrets/$name.next"
			[ ! -e "secrets/$name.old" ] || cp "secrets/$name.old" "secrets/$name.next"
		fi
		[ -e "secrets/$name.next" ] || continue
		[ -e "secrets/$name.old" ] || cp "secrets/$name" "secrets/$name.old"
		mv "secrets/$name.next" "secrets/$name"
		echo "changed secrets/$name"
	done
fi

for name in replication rewind restapi application; do
	secret "$name"
done

# There are two CAs. The first, "ca", signs the PostgreSQL and Patroni certificates. The second, "etcd-ca", signs only
# etcd's member certificates and Patroni's etcd client certificates. The CAs are separate because any client that can
# write to etcd controls the cluster. The active CA's key and certificate are in secrets/NAME.pem. The next CA is in
# NAME.next.pem, and the previous CA is in NAME.old.pem. Hosts trust NAME.crt, which contains the root certificates of
# all three generations.

# If certificates are signed externally, there is no ca.pem, and hosts trust requests/ca.crt.
elsewhere=
awaited=
# Names your own CA if this run has just added it, so that no host can be using it.
added=
underway=$(find secrets -maxdepth 1 -name '*.key')
if [ -n "$old" ] && [ -e "$old/requests/ca.crt" ] && [ ! -e requests ]; then
	mkdir requests
	cp "$old/requests/ca.crt" requests/ca.crt
fi
if [ "$verb" = --csr ] || [ -n "$underway" ] || [ -e requests/ca.crt ]; then
	elsewhere=yes
fi

# A step can be rerun no matter where it was interrupted.
if [ "$verb" = --use-ca ] && ! exists secrets/*ca.next.pem secrets/*ca.old.pem; then
	die "there are no new CAs yet: run renew.yml -e ca=new first"
elif [ "$verb" = --drop-ca ] && ! exists secrets/*ca.old.pem && exists secrets/*ca.next.pem; then
	die "the new CAs are not in use yet: run renew.yml -e ca=use first"
fi

# new_authority FILE NAME: creates a CA that is valid for ten years, or copies the CA that you
# supply.
new_authority() {
	if [ -n "$yours" ] && [ "$2" = "main ca" ]; then
		cat "$yours/ca.key" "$yours/ca.crt" >"$1.new"
		[ "$(openssl pkey -in "$1.new" -pubout)" = "$(openssl x509 -in "$1.new" -noout -pubkey)" ] || {
			rm "$1.new"
			die "$yours/ca.key does not match the first certificate in $yours/ca.crt"
		}
		mv "$1.new" "$1"
		return
	fi
	self_signed "$1" "/O=main/CN=$2 $(openssl rand -hex 4)" \
		basicConstraints=critical,CA:TRUE,pathlen:0 keyUsage=critical,keyCertSign,cRLSign
}

# signed_all NAME FILES: succeeds if the current CA signed every certificate.
signed_all() {
	{ issuers_of "secrets/$1.pem"; root_of "secrets/$1.pem"; } >"secrets/$1.now"
	for file in $certificates; do
		[ "$(basename "$file")" != "$2" ] || openssl verify -CAfile "secrets/$1.now" "$file" >/dev/null 2>&1 || return 1
	done
	rm "secrets/$1.now"
}

# authority NAME FILES: creates the CA, or performs the next step in replacing it.
authority() {
	if [ -n "$old" ] && [ ! -e "secrets/$1.pem" ]; then
		for file in "$1.next.pem" "$1.old.pem" "$1.pem"; do
			[ ! -e "$old/secrets/$file" ] || { cp "$old/secrets/$file" secrets/new && mv secrets/new "secrets/$file"; }
		done
	fi
	# Copying a newer secrets/ over an older one leaves the files of finished steps behind.
	! cmp -s "secrets/$1.next.pem" "secrets/$1.pem" || rm "secrets/$1.next.pem"
	if [ "$1" = ca ] && [ -n "$elsewhere" ]; then
		[ -e requests/ca.crt ] || return 0
		{ awk 1 requests/ca.crt; [ ! -e secrets/ca.pem ] || root_of secrets/ca.pem; } >secrets/ca.new
		for root in $(certificates_in secrets/ca.crt); do
			certificates_in secrets/ca.new | grep -qxF "$root" || retire "$root"
		done
		mv secrets/ca.new secrets/ca.crt
		return
	fi
	if [ ! -e "secrets/$1.pem" ]; then
		# The hosts wouldn't trust a newly created CA, so they would reject each other's certificates.
		! exists "secrets/$1.crt" "${old:-.}/secrets/$1.crt" ||
			die "secrets/$1.pem, this cluster's CA key, is missing: restore it, or see 'Recover lost secrets' in SECRETS.md"
		new_authority "secrets/$1.pem" "main $1"
		[ -z "$yours" ] || [ "$1" != ca ] || added=ca
	elif [ "$verb" = --new-ca ] ||
		{ [ "$verb" = --ca ] && [ "$1" = ca ] && ! cat "$yours/ca.key" "$yours/ca.crt" | cmp -s - secrets/ca.pem; }; then
		[ -e "secrets/$1.next.pem" ] || new_authority "secrets/$1.next.pem" "main $1"
		echo "secrets/$1.next.pem is now trusted but not yet used for signing: next, run renew.yml -e ca=use"
	elif [ "$verb" = --use-ca ] && [ -e "secrets/$1.next.pem" ]; then
		discard "secrets/$1.old.pem"
		cp "secrets/$1.pem" "secrets/$1.old.pem"
		mv "secrets/$1.next.pem" "secrets/$1.pem"
	elif [ "$verb" = --drop-ca ] && [ -e "secrets/$1.old.pem" ]; then
		signed_all "$1" "$2" || die "some hosts still have certificates from the old CA: run renew.yml -e ca=use first"
		discard "secrets/$1.old.pem"
	fi
	has_key "secrets/$1.pem" || [ -e "secrets/$1.next.pem" ] || echo "secrets/$1.pem has no key: replace the CAs, starting with renew.yml -e ca=new"
	roots "$1" >"secrets/$1.new"
	mv "secrets/$1.new" "secrets/$1.crt"
}

# fits FILE AUTHORITY NAMES: succeeds if the certificate is valid for these names and passes the same checks that the
# hosts run.
fits() {
	for purpose in sslserver sslclient; do
		refused=$(openssl verify -x509_strict -purpose "$purpose" -untrusted "$1" -CAfile "secrets/$2.crt" "$1" 2>&1) || return 1
	done
	refused="it is not valid for all of $3"
	for name in $(echo "$3" | tr , ' '); do
		valid_for "$1" "$name" || return 1
	done
}

# copy FROM TO: replaces a file in one step, if the first one exists.
copy() {
	[ -e "$1" ] || return 0
	cp "$1" "$2.new"
	mv "$2.new" "$2"
}

# request HOST FILE NAMES: creates a local key and a signing request. Installs the signed certificate once it is
# available.
request() {
	mkdir -p requests
	key=secrets/$1.key
	signed=requests/$1.crt
	[ -e "$key" ] || { new_key "$key.new" && mv "$key.new" "$key"; }
	if [ ! -e "$signed" ] || [ ! -e secrets/ca.crt ]; then
		openssl req -new -key "$key" -subj "/O=main/CN=$1" -addext "subjectAltName=$3" \
			-addext keyUsage=critical,digitalSignature -addext extendedKeyUsage=serverAuth,clientAuth -out "requests/$1.csr"
		awaited="$awaited $signed"
		return
	fi
	cat "$key" "$signed" >"$2.new"
	[ "$(openssl pkey -in "$key" -pubout)" = "$(openssl x509 -in "$signed" -noout -pubkey)" ] ||
		die "$signed does not match requests/$1.csr: have that request signed"
	fits "$2.new" ca "$3" || die "$signed can't be used: $refused"
	mv "$2.new" "$2"
	copy "$2" "$saved"
	rm "$key" "$signed" "requests/$1.csr"
	echo "made $2"
}

# moment FILE -startdate|-enddate: prints a certificate's start or expiry date in the format that "openssl ca"
# expects. Years before 2050 must have two digits (RFC 5280), and LibreSSL doesn't shorten them.
moment() {
	openssl x509 -in "$1" -noout "$2" | awk -F '[= :]+' '{
		month = (index("JanFebMarAprMayJunJulAugSepOctNovDec", $2) + 2) / 3
		printf "%02d%02d%02d%02d%02d%02dZ", ($7 < 2050 ? $7 % 100 : $7), month, $3, $4, $5, $6 }'
}

# made_here AUTHORITY: succeeds if prepare.sh created the CA. Certificates from such a CA last as long as the CA
# itself and don't need renewal.
# Renewal would add no protection, because a stolen key works until the CA is replaced. With your own CA, certificates
# expire after 13 months.
made_here() {
	case $(openssl x509 -in "secrets/$1.pem" -noout -subject -nameopt RFC2253) in
	*"CN=main $1 "*",O=main") ;;
	*) return 1 ;;
	esac
}

# lasts FILE AUTHORITY: succeeds if the certificate already has the longest possible lifetime. Earlier releases
# limited certificates to 13 months.
lasts() {
	! made_here "$2" || [ "$(moment "$1" -enddate)" = "$(moment "secrets/$2.pem" -enddate)" ]
}

# ours FILE: succeeds if the CA in this folder signed the certificate.
ours() {
	[ -e secrets/ca.pem ] && [ -e "$1" ] &&
		root_of secrets/ca.pem | openssl verify -untrusted "$1" -CAfile /dev/stdin "$1" >/dev/null 2>&1
}

# certificate HOST PATH AUTHORITY NAMES: writes a key and certificate to one file, unless a valid
# file already exists.
certificate() {
	file=hosts/$1$2
	mkdir -p "hosts/$1/etc/pg-ha/tls"
	# With this copy, every clone has the same certificates. Earlier releases only kept them in hosts/.
	saved=secrets/certificates/$1-$(basename "$2")
	[ -e "$saved" ] || copy "$file" "$saved"
	[ -e "$saved" ] || copy "${old:-.}/$file" "$saved"
	copy "$saved" "$file"
	# The local CA keeps signing until the first externally signed certificates arrive.
	if [ "$3" = ca ] && [ -n "$elsewhere" ] && { [ "$verb" = --csr ] || ! ours "$file"; }; then
		[ "$verb" != --renew ] || echo "kept $file, which was signed elsewhere: run sh prepare.sh --csr to request a new certificate"
		if [ "$verb" = --csr ] && { [ -z "$underway" ] || [ -e "secrets/$1.key" ]; }; then
			request "$1" "$file" "$4"
		elif [ ! -e "$file" ] || ! fits "$file" ca "$4"; then
			request "$1" "$file" "$4"
		fi
		return
	fi
	if ! has_key "secrets/$3.pem"; then
		if [ "$verb" != --renew ] && fits "$file" "$3" "$4"; then return; fi
		die "$1 needs a new certificate, but secrets/$3.pem has no key: first replace the CAs, with the answers.yaml that is installed"
	fi
	case $verb in
	--renew | --*ca) ;;
	*) [ ! -e "$file" ] || ! fits "$file" "$3" "$4" || ! lasts "$file" "$3" || return 0 ;;
	esac
	new_key "$file.new"
	openssl req -new -key "$file.new" -subj "/O=main/CN=$1" -out "$file.request"
	printf '%s\n' basicConstraints=critical,CA:FALSE keyUsage=critical,digitalSignature extendedKeyUsage=serverAuth,clientAuth \
		subjectKeyIdentifier=hash authorityKeyIdentifier=keyid "subjectAltName=$4" >"$file.extensions"
	if made_here "$3"; then
		sign "$file" -cert "secrets/$3.pem" -keyfile "secrets/$3.pem" -startdate "$(moment "secrets/$3.pem" -startdate)" -enddate "$(moment "secrets/$3.pem" -enddate)"
	else
		sign "$file" -cert "secrets/$3.pem" -keyfile "secrets/$3.pem" -startdate "$yesterday" -days 397
	fi
	issuers_of "secrets/$3.pem" >>"$file.new"
	fits "$file.new" "$3" "$4" || {
		rm "$file.new"
		[ "$added" != "$3" ] || die "hosts would reject certificates signed by secrets/$3.pem. To use another CA, remove secrets/$3.* first. $refused"
		die "the new certificate for $1 failed its check with $(openssl version). Keep secrets/$3.pem, because a running cluster needs it. The check said: $refused"
	}
	mv "$file.new" "$file"
	copy "$file" "$saved"
	echo "made $file"
}

# trust HOST PATH: copies the trusted roots into the host's folder.
trust() {
	mkdir -p "hosts/$1/etc/pg-ha/tls"
	[ ! -e "secrets/${2##*/}" ] || cp "secrets/${2##*/}" "hosts/$1$2"
}

mkdir -p secrets/certificates
certificates="
hosts/pg1/etc/pg-ha/tls/host.pem
hosts/pg1/etc/pg-ha/tls/etcd.pem
hosts/pg2/etc/pg-ha/tls/host.pem
hosts/pg2/etc/pg-ha/tls/etcd.pem
hosts/pg3/etc/pg-ha/tls/host.pem
hosts/pg3/etc/pg-ha/tls/etcd.pem
"
authority ca host.pem
authority etcd-ca etcd.pem
# Copy the root certificates first, so that an interruption can't leave a host with a certificate that other hosts
# don't trust.
trust pg1 /etc/pg-ha/tls/ca.crt
trust pg1 /etc/pg-ha/tls/etcd-ca.crt
trust pg2 /etc/pg-ha/tls/ca.crt
trust pg2 /etc/pg-ha/tls/etcd-ca.crt
trust pg3 /etc/pg-ha/tls/ca.crt
trust pg3 /etc/pg-ha/tls/etcd-ca.crt
certificate pg1 /etc/pg-ha/tls/host.pem ca DNS:pg1,DNS:localhost,IP:192.0.2.11,IP:127.0.0.1,IP:192.0.2.100,DNS:pg2,IP:192.0.2.12,DNS:pg3,IP:192.0.2.13
certificate pg1 /etc/pg-ha/tls/etcd.pem etcd-ca DNS:pg1,DNS:localhost,IP:192.0.2.11,IP:127.0.0.1
certificate pg2 /etc/pg-ha/tls/host.pem ca DNS:pg2,DNS:localhost,IP:192.0.2.12,IP:127.0.0.1,IP:192.0.2.100,DNS:pg1,IP:192.0.2.11,DNS:pg3,IP:192.0.2.13
certificate pg2 /etc/pg-ha/tls/etcd.pem etcd-ca DNS:pg2,DNS:localhost,IP:192.0.2.12,IP:127.0.0.1
certificate pg3 /etc/pg-ha/tls/host.pem ca DNS:pg3,DNS:localhost,IP:192.0.2.13,IP:127.0.0.1,IP:192.0.2.100,DNS:pg1,IP:192.0.2.11,DNS:pg2,IP:192.0.2.12
certificate pg3 /etc/pg-ha/tls/etcd.pem etcd-ca DNS:pg3,DNS:localhost,IP:192.0.2.13,IP:127.0.0.1
if [ -n "$awaited" ]; then
	[ -e requests/ca.crt ] || awaited="$awaited requests/ca.crt"
	echo "Have requests/*.csr signed and save the results as:$awaited. Append any intermediate certificates to each file. Put only the root in ca.crt."
	echo "Then run: sh prepare.sh --csr"
	[ "$verb" = --csr ] || exit 1
	exit
fi
for host in pg1 pg2 pg3; do
	add "hosts/$host/etc/patroni_env.conf" <<EOF
PATRONI_REPLICATION_PASSWORD=$(cat secrets/replication)
PATRONI_REWIND_PASSWORD=$(cat secrets/rewind)
PATRONI_RESTAPI_USERNAME=patroni
PATRONI_RESTAPI_PASSWORD=$(cat secrets/restapi)
EOF
	add "hosts/$host/etc/patroni/application_password" <secrets/application
done
secret backup-passphrase

# backup_secrets HOST: writes the passphrase for that host and sets $folder.
backup_secrets() {
	folder=hosts/$1/etc/pgbackrest
	mkdir -p "$folder/conf.d"
	printf '[global]\nrepo1-cipher-pass=%s\n' "$(cat secrets/backup-passphrase)" >"$folder/conf.d/secrets.conf"
}

# backup_certificate NAME ADDRESS...: creates a self-signed certificate valid for ten years. The cluster's CA doesn't
# sign this certificate, so Patroni and etcd reject it. Addresses are also listed as DNS names, because older
# pgBackRest versions check only DNS names.
backup_certificate() {
	name=$1
	file=secrets/backup-$1.pem
	shift
	names=
	for address; do
		names="$names,DNS:$address,IP:$address"
		valid_for "$file" "IP:$address" || discard "$file"
	done
	[ ! -e "$file" ] || return 0
	for previous in "${old:-.}"/hosts/*/etc/pgbackrest/own.pem "${old:-.}"/second/hosts/*/etc/pgbackrest/own.pem; do
		retire "$(certificates_in "$previous")"
	done
	self_signed "$file" "/CN=$name" "subjectAltName=DNS:$name$names"
}

# backup_host HOST OWN TRUSTED
backup_host() {
	backup_secrets "$1"
	cp "secrets/backup-$2.pem" "$folder/own.pem"
	openssl x509 -in "secrets/backup-$3.pem" -out "$folder/trusted.crt"
}

backup_certificate repository 192.0.2.41
backup_certificate database 192.0.2.11 192.0.2.12 192.0.2.13
backup_host backup1 repository database
for host in pg1 pg2 pg3; do
	backup_host "$host" database repository
done

# Tell the hosts which secrets this folder has replaced on purpose, and which CAs are about to go.
sums=$(
	awk '{ print $1 }' secrets/replaced/* 2>/dev/null | tr -d '\r' | while read -r value; do echo "replaced:$(sum_of "$value")"; done
	for file in secrets/*.old.pem; do certificates_in "$file"; done | while read -r value; do echo "leaving:$(sum_of "$value")"; done
)
for folder in hosts/*/; do
	if [ -n "$sums" ]; then echo "$sums" >"$folder/replaced"; else rm -f "$folder/replaced"; fi
done
list_secrets
echo "ready: the application's password is in secrets/application"
