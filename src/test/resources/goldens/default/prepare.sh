#!/bin/sh
# Creates this cluster's passwords and certificates on your machine and copies them into each host's folder.
#   sh prepare.sh                      create the secrets that the cluster doesn't have yet, and name them in secrets.list
#   sh prepare.sh --from OLD_DIR       reuse the secrets from an older bundle of this cluster
#   sh prepare.sh --moved [OPTION]     keep the secrets although every database host has a new address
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
# The tools must treat files as bytes, and letters as English ones.
export LC_ALL=C
# The public CAs play no part here. OpenSSL 3.0 would parse them at every call, which takes most of the time.
export SSL_CERT_FILE=/dev/null

die() {
	echo "prepare.sh: $*" >&2
	exit 1
}

usage="usage: sh prepare.sh [--moved] [--from OLD_DIR | --recover | --rotate [NAME...] | --ca DIR | --csr | --renew | --new-ca | --use-ca | --drop-ca]"
old=
back=
yours=
moved=
[ "${1:-}" != --moved ] || { moved=yes; shift; }
verb=${1:-}
case $verb in
"") ;;
--from) [ $# -eq 2 ] || die "$usage"; old=$(cd "$2" && pwd) || die "$2 is not a folder"; verb= ;;
--rotate) shift ;;
--ca)
	[ $# -eq 2 ] || die "$usage"
	yours=$(cd "$2" && pwd) || die "$2 is not a folder"
	for file in ca.key ca.crt; do
		[ -f "$yours/$file" ] || die "$2/$file is missing: save the CA's key as ca.key and its certificates as ca.crt. If both are in one .pfx file, copy it to both names"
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

# text_of FILE: prints its lines without what editors add: byte order marks, UTF-16, CR, blank lines and spaces.
text_of() {
	tr -d '\000\357\273\277\376\377' <"$1" | tr '\r' '\n' | awk 'NF { $1 = $1; print }'
}

# blocks LABEL FILE: prints the PEM blocks whose label matches. It also separates files that were joined without a line break.
blocks() {
	text_of "$2" | awk '{ gsub(/----------/, "-----\n-----") } 1' | awk "/^-----BEGIN $1-----\$/, /^-----END $1-----\$/"
}

# convert FILE FORMAT OPENSSL_ARGUMENTS: stops with the command that converts the file.
convert() {
	die "$1 $2. To convert it, run this in $(pwd), and repeat your command:
  openssl $3 -in '$1' -out '$1.new' && mv '$1.new' '$1'"
}

# reads FILE OPENSSL_ARGUMENT...: succeeds if that command can read the file.
reads() {
	input=$1
	shift
	openssl "$@" -in "$input" -noout </dev/null >/dev/null 2>&1
}

structure_of() { openssl asn1parse -inform DER -in "$1" 2>/dev/null; }

# refuse_pkcs12 FILE OPTIONS: older Windows versions encrypt with RC2, which OpenSSL 3 only reads with -legacy.
refuse_pkcs12() {
	structure_of "$1" | grep -q ':pkcs7-data' || return 0
	legacy=
	! openssl list -providers -provider legacy 2>/dev/null | grep -q legacy || legacy=" -legacy"
	convert "$1" "is a PKCS #12 archive (.pfx)" "pkcs12 $2$legacy"
}

# joins_der FILE: succeeds if a DER certificate, which starts with the bytes 30 82, was joined with another certificate.
joins_der() {
	text_of "$1" | grep -q "$(printf '0\202')" || return 1
	text_of "$1" | grep -q 'BEGIN CERT' || [ "$(structure_of "$1" | grep -c ':d=0 .*SEQUENCE')" -gt 1 ]
}

# pem_certificates FILE: prints its certificates, or stops. openssl also reads formats that the hosts' services can't.
pem_certificates() {
	! joins_der "$1" || die "$1 joins several certificates, and at least one is in the binary DER format. Convert each of those with this command, and then join the PEM files:
  openssl x509 -inform DER -in NAME.cer -out NAME.pem"
	if blocks CERTIFICATE "$1" | grep -q END && blocks CERTIFICATE "$1" | openssl crl2pkcs7 -nocrl -certfile /dev/stdin >/dev/null 2>&1; then
		blocks CERTIFICATE "$1"
		return
	fi
	for form in PEM DER; do
		! reads "$1" pkcs7 -inform $form || convert "$1" "is a PKCS #7 bundle (.p7b)" "pkcs7 -inform $form -print_certs"
	done
	refuse_pkcs12 "$1" -nokeys
	! text_of "$1" | grep -q 'BEGIN.* REQUEST' || die "$1 is a signing request: save the certificate that your CA issues for it instead"
	text_of "$1" | grep -q 'BEGIN CERT' || ! reads "$1" x509 -inform DER || convert "$1" "is a certificate in the binary DER format" "x509 -inform DER"
	die "$1 has no certificate in PEM format, or a damaged one: copy it again, with every line from -----BEGIN CERTIFICATE----- to -----END CERTIFICATE-----"
}

# pem_key FILE: prints its private key, or stops.
pem_key() {
	! text_of "$1" | grep -q -e 'BEGIN ENCRYPTED' -e ',ENCRYPTED$' || convert "$1" "has a passphrase" pkey
	if blocks '[A-Z ]*PRIVATE KEY' "$1" | openssl pkey -passin pass: -noout 2>/dev/null; then
		blocks '[A-Z ]*PRIVATE KEY' "$1"
		return
	fi
	refuse_pkcs12 "$1" "-nocerts -nodes"
	! structure_of "$1" | grep -q -e :PBES2 -e :pbeWith || convert "$1" "is a key in the binary DER format, and has a passphrase" "pkcs8 -inform DER"
	! reads "$1" pkey -inform DER -passin pass: || convert "$1" "is a key in the binary DER format" "pkey -inform DER"
	die "$1 has no private key in PEM format, or a damaged one: copy it again, with every line from -----BEGIN to -----END"
}

# is_pair FILE: succeeds if its key belongs to its first certificate.
is_pair() {
	grep -qs '^-----BEGIN CERT' "$1" && public=$(openssl pkey -in "$1" -passin pass: -pubout 2>/dev/null) &&
		[ "$public" = "$(openssl x509 -in "$1" -noout -pubkey 2>/dev/null)" ]
}

# check_restored FILE: tidies a key and its certificates in secrets/, or stops. A recovered CA has no key.
check_restored() {
	[ -e "$1" ] || return 0
	{ blocks '[A-Z ]*PRIVATE KEY' "$1"; blocks CERTIFICATE "$1"; } >secrets/new
	if ! openssl crl2pkcs7 -nocrl -certfile secrets/new >/dev/null 2>&1 || ! grep -q 'END CERT' secrets/new ||
		{ grep -q 'PRIVATE KEY' "$1" && ! is_pair secrets/new; }; then
		rm secrets/new
		die "$1 is damaged: restore it with all of its lines. Without a copy, move it away, and see 'Recover lost secrets' in SECRETS.md"
	fi
	mv secrets/new "$1"
}


# exists FILES: succeeds if any of the files exists.
exists() {
	for one; do
		[ ! -e "$one" ] || return 0
	done
	return 1
}

first=hosts/pg1/etc
addresses="192.0.2.11 192.0.2.12 192.0.2.13"
start_anew="For a new cluster, unpack its zip into a new folder, or run the advisor's bundle answers.yaml --output NEW_FOLDER. Then run sh prepare.sh there."

# lasting FOLDER: names its secrets that can't be derived from others, apart from those of a change in progress.
lasting() (
	cd "$1/secrets"
	for name in replication rewind restapi application roles/* ca.pem etcd-ca.pem etcd-ca-second.pem backup-passphrase *-database.pem *-repository.pem s3-key s3-secret s3-ca.crt etcd/*; do
		case $name in *.new) ;; *) [ ! -s "$name" ] || echo "$name" ;; esac
	done | sort
)

list_secrets() {
	{ echo "# cluster main: the files that secrets/ must have. prepare.sh writes this list. Keep it in git."; lasting .; } >secrets/list.new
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
		[ "$owner" = main ] || die "secrets/ or secrets.list belongs to the cluster $owner, but these files are for main, which needs its own secrets.
$start_anew
If $owner was never installed, you can instead delete secrets/ and secrets.list here, and run sh prepare.sh again."
	done
	[ -n "$old" ] || return 0
	for owner in $(owners "$old"; sed -n 's/^scope: "*\([^" ]*\).*/\1/p' "$old"/hosts/*/etc/patroni/*.yml 2>/dev/null); do
		[ "$owner" = main ] || die "$old belongs to the cluster $owner, but these files are for main, which needs its own secrets: run sh prepare.sh without --from"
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
	known=$(addresses_of "${old:-.}")
	[ -n "$known" ] || return 0
	for address in $addresses; do
		! echo "$known" | grep -qxF "$address" || return 0
	done
	die "these passwords and keys were made for other hosts, because none of the database hosts' addresses stayed.
$start_anew
If this cluster has moved to these addresses, or replaces the earlier one, repeat the command as sh prepare.sh --moved${old:+ --from $old}"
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
	missing=$(cat secrets.list "${old:-.}/secrets.list" 2>/dev/null | tr -d '\r' | grep "$1" | sort -u | while read -r name; do
		[ -s "secrets/$name" ] || [ -s "${old:-.}/secrets/$name" ] || deleted_on_purpose "$name" || echo "  secrets/$name"
	done)
	[ -z "$missing" ] || die "this cluster already has these secrets, but this folder lacks them:
$missing
Copy secrets/ from your backup, or from the folder that last changed the cluster. Without a copy, see 'Recover lost secrets' in SECRETS.md.
If the cluster doesn't use one of them, delete its line from secrets.list.
$start_anew"
}


# Verify checksums only when creating secrets, so that edited files don't block a renewal.
[ -n "$verb" ] || $sha256 -c SHA256SUMS >/dev/null 2>&1 ||
	die "a shipped file was changed or is missing: run $sha256 -c SHA256SUMS to find it. If it is answers.yaml, run the advisor's bundle command in this folder. Otherwise unpack the file again, and edit it only after running prepare.sh"
[ -z "$(find . -prune -perm -0002)" ] ||
	die "this folder is world-writable, so Ansible would ignore its ansible.cfg: move the folder to your home directory"

refuse_other_cluster
refuse_other_hosts
[ "$verb" = --recover ] || require_listed '^[a-z]'

if [ -n "$old" ]; then
	[ "$(cd "$old" && pwd -P)" != "$(pwd -P)" ] || die "--from needs the folder that you installed last, not this one.
If you unpacked the new zip over that folder, its secrets are still here: run sh prepare.sh without --from, and continue with the next command.
A change of the hosts or the PostgreSQL version also needs the earlier files. Unpack the earlier zip into another folder, copy secrets/ there, and name that folder after --from."
	[ -d "$old/secrets" ] || die "$old has no secrets folder: specify the folder of the bundle that you installed"
	for name in replication rewind restapi application; do
		[ -f "$old/secrets/$name" ] || die "$old/secrets/$name is missing"
		[ ! -e "$old/secrets/$name.old" ] || die "the last password change is not complete: run ansible-playbook rotate.yml in $old first"
		[ ! -e "$old/secrets/$name.next" ] || die "$old has new passwords that the cluster doesn't use yet. Run ansible-playbook rotate.yml there first, or remove secrets/*.next"
	done
	[ -z "$(find "$old/secrets" -maxdepth 1 -name '*.key')" ] || die "$old is waiting for signed certificates: finish sh prepare.sh --csr there first"
	edited=$(cd "$old" && $sha256 -c SHA256SUMS 2>/dev/null | sed -n '/^answers.yaml:/d; s/^\(.*\): FAILED$/  \1/p')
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
echo main >secrets/cluster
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

# newest FILE...: prints the one that was copied last. A dead host's folder has none, or one that might be outdated.
# shellcheck disable=SC2012 # Host names have no special characters.
newest() { ls -t "$@" 2>/dev/null | sed -n 1p; }

# on_any_host PATH: prints the newest copy of a file below /etc that every host with that file shares.
on_any_host() { newest hosts/*/etc/"$1"; }

# recover NAME FILE [SED_SCRIPT]: saves a host's file, or a part of it, as secrets/NAME.
recover() {
	[ -e "$2" ] || return 0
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
	[ -e "$2" ] || return 0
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
	copied=$(on_any_host patroni_env.conf)
	recover replication "$copied" 's/^PATRONI_REPLICATION_PASSWORD=//p'
	recover rewind "$copied" 's/^PATRONI_REWIND_PASSWORD=//p'
	recover restapi "$copied" 's/^PATRONI_RESTAPI_PASSWORD=//p'
	recover application "$(on_any_host patroni/application_password)"
	copied=$(on_any_host pgbackrest/conf.d/secrets.conf)
	recover backup-passphrase "$copied" 's/^repo1-cipher-pass=//p'
	[ -e requests/ca.crt ] || recover_authority ca "$(on_any_host pg-ha/tls/ca.crt)"
	recover backup-database.pem "$(newest hosts/pg1/etc/pgbackrest/own.pem hosts/pg2/etc/pgbackrest/own.pem hosts/pg3/etc/pgbackrest/own.pem)"
	recover backup-repository.pem hosts/backup1/etc/pgbackrest/own.pem
	recover_authority etcd-ca "$(newest hosts/*/etc/pg-ha/tls/etcd-ca.crt)"
	recover certificates/pg1-host.pem hosts/pg1/etc/pg-ha/tls/host.pem
	recover certificates/pg1-etcd.pem hosts/pg1/etc/pg-ha/tls/etcd.pem
	recover certificates/pg2-host.pem hosts/pg2/etc/pg-ha/tls/host.pem
	recover certificates/pg2-etcd.pem hosts/pg2/etc/pg-ha/tls/etcd.pem
	recover certificates/pg3-host.pem hosts/pg3/etc/pg-ha/tls/host.pem
	recover certificates/pg3-etcd.pem hosts/pg3/etc/pg-ha/tls/etcd.pem
	for name in replication rewind restapi application; do
		[ -s "secrets/$name" ] ||
			die "hosts/ has no database host's passwords: first copy the secrets from the hosts, as in SECRETS.md. If every database host is lost, see 'If a host is dead' there"
	done
	require_listed '^roles/'
fi

# secret NAME: generates a secret of 48 hex digits, unless it already exists. Secrets are never
# printed or passed as arguments.
secret() {
	if [ -e "secrets/$1" ]; then
		value=$(text_of "secrets/$1")
		if [ -n "$old" ] && [ -e "$old/secrets/$1" ] && [ "$value" != "$(text_of "$old/secrets/$1")" ]; then
			die "secrets/$1 already exists and differs from $old/secrets/$1: use a newly unpacked bundle"
		fi
	else
		value=$(openssl rand -hex 24)
	fi
	if ! printf %s "$value" | tr '\n' ' ' | grep -Eqx '[A-Za-z0-9_-]{16,128}'; then
		die "secrets/$1 must be one line of 16 to 128 letters, digits, _ or -: save only the password there, without quotes or a label"
	fi
	echo "$value" >"secrets/$1.new"
	mv "secrets/$1.new" "secrets/$1"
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
# The hosts' services refuse SHA-1 signatures and RSA keys below 2048 bits. LibreSSL can't check that.
strength=
case $(openssl version) in OpenSSL*) strength="-auth_level 2" ;; esac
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

# try_yours: writes the CA that you supply to secrets/trial/ca.pem. Stops unless the hosts would accept what it signs.
try_yours() {
	trap 'rm -rf secrets/trial' EXIT
	mkdir -p secrets/trial
	{ pem_key "$yours/ca.key"; pem_certificates "$yours/ca.crt"; } >secrets/trial/ca.pem
	is_pair secrets/trial/ca.pem ||
		die "$yours/ca.key does not match the first certificate in $yours/ca.crt: put the CA's own certificate first, then its issuers, ending with the root"
	root_of secrets/trial/ca.pem >secrets/trial/ca.crt
	issue secrets/trial/host trial/ca pg1 DNS:pg1,DNS:localhost,IP:192.0.2.11,IP:127.0.0.1,IP:192.0.2.100,DNS:pg2,IP:192.0.2.12,DNS:pg3,IP:192.0.2.13
	fits secrets/trial/host.new trial/ca DNS:pg1,DNS:localhost,IP:192.0.2.11,IP:127.0.0.1,IP:192.0.2.100,DNS:pg2,IP:192.0.2.12,DNS:pg3,IP:192.0.2.13 ||
		die "the hosts would reject certificates from $yours/ca.crt. It needs a valid CA with the key usage keyCertSign, followed by its issuers and the root. The check said: $refused"
}

# is_yours FILE: succeeds if that generation is the CA that you supply.
is_yours() { has_key "$1" && [ "$(certificates_in "$1")" = "$(certificates_in secrets/trial/ca.pem)" ]; }

# new_authority FILE NAME: creates a CA that is valid for ten years, or copies the CA that you
# supply.
new_authority() {
	if [ -n "$yours" ] && [ "$2" = "main ca" ]; then
		copy secrets/trial/ca.pem "$1"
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
	for file in "$1.next.pem" "$1.old.pem" "$1.pem"; do check_restored "secrets/$file"; done
	# Copying a newer secrets/ over an older one leaves the files of finished steps behind.
	! cmp -s "secrets/$1.next.pem" "secrets/$1.pem" || rm "secrets/$1.next.pem"
	if [ "$1" = ca ] && [ -n "$elsewhere" ]; then
		[ -e requests/ca.crt ] || return 0
		pem_certificates requests/ca.crt >/dev/null
		{ blocks CERTIFICATE requests/ca.crt; [ ! -e secrets/ca.pem ] || root_of secrets/ca.pem; } >secrets/ca.new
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
	elif [ "$verb" = --new-ca ] || { [ "$verb" = --ca ] && [ "$1" = ca ] && ! is_yours secrets/ca.pem; }; then
		# A corrected CA replaces the one that is waiting.
		if [ "$verb" = --ca ] && ! is_yours secrets/ca.next.pem; then
			retire "$(certificates_in secrets/ca.next.pem)"
			set_aside ca.next.pem
		fi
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
	refused="it has no certificate in PEM format for its key"
	is_pair "$1" || return 1
	for purpose in sslserver sslclient; do
		# shellcheck disable=SC2086 # two words or none
		refused=$(openssl verify $strength -x509_strict -purpose "$purpose" -untrusted "$1" -CAfile "secrets/$2.crt" "$1" 2>&1) || return 1
	done
	# SCRAM's channel binding hashes the certificate with its signature's digest (PostgreSQL, fe-secure-openssl.c).
	signature=$(openssl x509 -in "$1" -noout -text | awk '/Signature Algorithm/ { print $3; exit }')
	refused="libpq can't log in with a certificate that is signed with $signature, so use an RSA or ECDSA CA"
	case $signature in *[Ss][Hh][Aa][0-9]* | rsassaPss) ;; *) return 1 ;; esac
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
	if [ ! -e "$key" ]; then
		[ ! -e "$signed" ] || { mv "$signed" "$signed.old" && echo "moved $signed to $signed.old, because it was signed for an earlier request"; }
		new_key "$key.new"
		mv "$key.new" "$key"
	fi
	if [ ! -e "$signed" ] || [ ! -e secrets/ca.crt ]; then
		openssl req -new -key "$key" -subj "/O=main/CN=$1" -addext "subjectAltName=$3" \
			-addext keyUsage=critical,digitalSignature -addext extendedKeyUsage=serverAuth,clientAuth -out "requests/$1.csr"
		awaited="$awaited $signed"
		return
	fi
	pem_certificates "$signed" >/dev/null
	{ cat "$key"; blocks CERTIFICATE "$signed"; } >secrets/new
	is_pair secrets/new || die "the first certificate in $signed does not match requests/$1.csr: have that request signed, and put its certificate before any intermediate ones"
	fits secrets/new ca "$3" ||
		die "$signed can't be used. It needs server and client authentication, every name in the request, SHA-256 or better, and any intermediate certificates up to the root in requests/ca.crt. The check said: $refused"
	mv secrets/new "$2"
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
	*"CN=main ${1%.next} "*",O=main") ;;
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

# issue FILE AUTHORITY HOST NAMES: writes a new key and its signed certificate to FILE.new.
issue() {
	new_key "$1.new"
	openssl req -new -key "$1.new" -subj "/O=main/CN=$3" -out "$1.request"
	printf '%s\n' basicConstraints=critical,CA:FALSE keyUsage=critical,digitalSignature extendedKeyUsage=serverAuth,clientAuth \
		subjectKeyIdentifier=hash authorityKeyIdentifier=keyid "subjectAltName=$4" >"$1.extensions"
	if made_here "$2"; then
		sign "$1" -cert "secrets/$2.pem" -keyfile "secrets/$2.pem" -startdate "$(moment "secrets/$2.pem" -startdate)" -enddate "$(moment "secrets/$2.pem" -enddate)"
	else
		sign "$1" -cert "secrets/$2.pem" -keyfile "secrets/$2.pem" -startdate "$yesterday" -days 397
	fi
	issuers_of "secrets/$2.pem" >>"$1.new"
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
	[ ! -e "$saved" ] || { text_of "$saved" >"$saved.new" && mv "$saved.new" "$saved"; }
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
	signer=$3
	if has_key "secrets/$3.pem"; then
		case $verb in
		--renew | --*ca) ;;
		*) [ ! -e "$file" ] || ! fits "$file" "$3" "$4" || ! lasts "$file" "$3" || return 0 ;;
		esac
	elif [ "$verb" != --renew ] && fits "$file" "$3" "$4"; then
		return
	elif [ "$verb" != --renew ] && has_key "secrets/$3.next.pem"; then
		# The CAs can only be replaced in a whole cluster, so the next CA signs for a dead host's replacement.
		signer=$3.next
	elif [ "$verb" = --recover ]; then
		echo "$1 has no $(basename "$2"). If that host is dead, continue with 'If a host is dead' in SECRETS.md. Otherwise, copy its secrets too, and repeat this command"
		return
	else
		die "$1 needs a new certificate, but secrets/$3.pem has no key: first replace the CAs, with the answers.yaml that is installed. If that host is dead, see 'If a host is dead' in SECRETS.md"
	fi
	issue "$file" "$signer" "$1" "$4"
	fits "$file.new" "$3" "$4" || {
		rm "$file.new"
		die "the new certificate for $1 failed its check with $(openssl version). Keep secrets/$3.pem, because a running cluster needs it. The check said: $refused"
	}
	mv "$file.new" "$file"
	copy "$file" "$saved"
	echo "made $file"
}

# first_expiry FILE...: prints the date and the subject of the certificate that expires first.
first_expiry() {
	for file; do [ ! -e "$file" ] || blocks CERTIFICATE "$file"; done | openssl crl2pkcs7 -nocrl -certfile /dev/stdin |
		openssl pkcs7 -print_certs -text -noout | awk '
			/^ *Not After *:/ { end = sprintf("%d-%02d-%02d", $(NF - 1), (index("JanFebMarAprMayJunJulAugSepOctNovDec", $(NF - 4)) + 2) / 3, $(NF - 3)) }
			sub(/^ *Subject: */, "") { print end " (" $0 ")" }' | sort | sed -n 1p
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
[ -z "$yours" ] || try_yours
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
# A host's certificate stops working with the first of its issuers, whatever its own date says.
if [ -n "$yours$elsewhere" ] || ! made_here ca; then
	echo "the first certificate in your chains expires on $(first_expiry hosts/*/etc/pg-ha/tls/host.pem secrets/ca.pem secrets/ca.next.pem requests/ca.crt): replace it before then"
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
	check_restored "$file"
	[ ! -e "$file" ] || is_pair "$file" || die "$file has no key: restore it with all of its lines, or see 'Recover lost secrets' in SECRETS.md"
	names=
	for address; do
		names="$names,DNS:$address,IP:$address"
		valid_for "$file" "IP:$address" || discard "$file"
	done
	[ ! -e "$file" ] || return 0
	# After a recovery, only the other hosts' trusted.crt has a dead host's certificate.
	for previous in "${old:-.}"/hosts/*/etc/pgbackrest/own.pem "${old:-.}"/second/hosts/*/etc/pgbackrest/own.pem hosts/*/etc/pgbackrest/trusted.crt; do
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
# Unpacking a zip over another leaves the other's hosts behind. A pending change has them on purpose.
strays=$(for folder in hosts/*/; do grep -qF "  $folder" SHA256SUMS || echo "  $folder"; done)
[ -z "$strays" ] || [ -e former ] || printf '%s\n' "prepare.sh: note: these folders are left from earlier files, and can contain their passwords and keys:" "$strays" \
	"If they belong to another cluster, or to hosts that have left this one, delete them." \
	"If this cluster still runs on them, unpack the earlier zip into another folder, and copy secrets/ there. Then unpack the new zip into a new folder, and run sh prepare.sh --from EARLIER_FOLDER in it." >&2
list_secrets
echo "$addresses" | tr ' ' '\n' >secrets/addresses
echo "ready: the application's password is in secrets/application"
