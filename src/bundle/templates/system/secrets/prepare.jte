@import dev.pghaadvisor.bundle.GitFiles
@import dev.pghaadvisor.bundle.Snippet
@import dev.pghaadvisor.plan.KeptServer
@param dev.pghaadvisor.bundle.Cluster cluster
!{boolean playbooks = cluster.platform().installed();}
#!/bin/sh
# Creates this cluster's passwords${cluster.tls() ? " and certificates" : ""} on your machine and copies them into each host's folder.
#   sh prepare.sh                      create the secrets that the cluster doesn't have yet, and name them in secrets.list
#   sh prepare.sh --from OLD_DIR       reuse the secrets from an older bundle of this cluster
#   sh prepare.sh --moved [OPTION]     keep the secrets although every database host has a new address
#   sh prepare.sh --recover            rebuild a lost secrets/ from the hosts' files. See SECRETS.md
@if(playbooks)
#   sh prepare.sh --rotate [NAME...]   create replacements for all passwords, or only those named. Then run rotate.yml
@endif
@if(cluster.tls())
#   sh prepare.sh --ca DIR             sign with your own CA. DIR/ca.key must have no passphrase. DIR/ca.crt must list the CA's
#                                      certificate first, then its issuers, ending with the root
#   sh prepare.sh --csr                have the certificates signed elsewhere. Creates signing requests in requests/. Run again once you
#                                      have saved the signed certificates there
#   sh prepare.sh --renew              renew all certificates. ${playbooks ? "renew.yml runs this and installs them on the hosts" : "Then install them on the hosts"}
#   sh prepare.sh --new-ca             first of three steps to replace the CAs, followed by --use-ca and --drop-ca. ${playbooks ? "renew.yml runs all three" : "Install the files after each"}
@endif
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

@if(cluster.second())
# Both sites share their secrets, so the first site's script runs this one.
[ -n "@raw${PG_HA_FIRST_SITE:-}@endraw" ] || exec sh "$(dirname "$0")/../prepare.sh" "$@"

@endif
usage="usage: sh prepare.sh [--moved] [--from OLD_DIR | --recover${playbooks ? " | --rotate [NAME...]" : ""}${cluster.tls() ? " | --ca DIR | --csr | --renew | --new-ca | --use-ca | --drop-ca" : ""}]"
old=
@if(playbooks)
back=
@endif
@if(cluster.tls())
yours=
@endif
@if(!cluster.second())
moved=
[ "@raw${1:-}@endraw" != --moved ] || { moved=yes; shift; }
@endif
verb=@raw${1:-}@endraw
case $verb in
"") ;;
--from) [ $# -eq 2 ] || die "$usage"; old=$(cd "$2" && pwd) || die "$2 is not a folder"; verb= ;;
--rotate) ${playbooks ? "shift" : "die \"--rotate only works in a bundle with playbooks\""} ;;
@if(cluster.tls())
--ca)
	[ $# -eq 2 ] || die "$usage"
	yours=$(cd "$2" && pwd) || die "$2 is not a folder"
	for file in ca.key ca.crt; do
		[ -f "$yours/$file" ] || die "$2/$file is missing: save the CA's key as ca.key and its certificates as ca.crt. If both are in one .pfx file, copy it to both names"
	done
	;;
@endif
@if(playbooks)
--take-back) verb=--take; back=yes ;;
@endif
--recover | --take${cluster.tls() ? " | --csr | --renew | --new-ca | --use-ca | --drop-ca" : ""}) [ $# -eq 1 ] || die "$usage" ;;
*) die "$usage" ;;
esac
cd "$(dirname "$0")"

for tool in openssl awk cmp find grep sed; do
	command -v $tool >/dev/null 2>&1 || die "$tool is not installed: install it, and run prepare.sh again"
done
sha256=sha256sum
command -v sha256sum >/dev/null 2>&1 || sha256="shasum -a 256"
$sha256 </dev/null >/dev/null 2>&1 || die "neither sha256sum nor shasum is installed: install coreutils, and run prepare.sh again"
@if(cluster.tls() || cluster.addOns().backupHost())
@template.system.tls.functions()
@endif
${""}
@if(cluster.tls())
@template.system.tls.roots()
@endif
@template.system.secrets.sums()
@template.system.secrets.supplied(cluster = cluster)
# exists FILES: succeeds if any of the files exists.
exists() {
	for one; do
		[ ! -e "$one" ] || return 0
	done
	return 1
}

@if(cluster.installs("role_passwords") || !cluster.second())
first=hosts/${cluster.firstDatabase()}/etc
@endif
@if(!cluster.second())
@template.system.secrets.list(cluster = cluster)
@endif
${""}
# Verify checksums only when creating secrets, so that edited files don't block a renewal.
[ -n "$verb" ] || $sha256 -c SHA256SUMS >/dev/null 2>&1 ||
	die "a shipped file was changed or is missing: run $sha256 -c SHA256SUMS to find it. If it is answers.yaml, run the advisor's bundle command in this folder. Otherwise unpack the file again, and edit it only after running prepare.sh"
[ -z "$(find . -prune -perm -0002)" ] ||
	die "this folder is world-writable, so ${playbooks ? "Ansible would ignore its ansible.cfg" : "others could replace its secrets"}: move the folder to your home directory"

@if(KeptServer.of(cluster.plan()).isPresent())
# New secrets wouldn't match those of the interim cluster.
[ -n "$old" ] || [ "$verb" = --recover ] || exists secrets/replication secrets.list ||
	die "these files keep your existing server, so start in ${KeptServer.FOLDER}/: see 'Keep your server' in IMPORT.md. After the cutover, run sh prepare.sh --from ${KeptServer.FOLDER} here"

@endif
@if(!cluster.second())
refuse_other_cluster
refuse_other_hosts
[ "$verb" = --recover ] || require_listed '^[a-z]'

@endif
if [ -n "$old" ]; then
	[ "$(cd "$old" && pwd -P)" != "$(pwd -P)" ] || die "--from needs the folder that you installed last, not this one.
If you unpacked the new zip over that folder, its secrets are still here: run sh prepare.sh without --from, and continue with the next command.${playbooks ? "\nA change of the hosts or the PostgreSQL version also needs the earlier files. Unpack the earlier zip into another folder, copy secrets/ there, and name that folder after --from." : ""}"
	[ -d "$old/secrets" ] || die "$old has no secrets folder: specify the folder of the bundle that you installed"
	for name in ${cluster.secretNames()}; do
		[ -f "$old/secrets/$name" ] || die "$old/secrets/$name is missing"
		[ ! -e "$old/secrets/$name.old" ] || die "the last password change is not complete: ${playbooks ? "run ansible-playbook rotate.yml" : "finish it"} in $old first"
		[ ! -e "$old/secrets/$name.next" ] || die "$old has new passwords that the cluster doesn't use yet. ${playbooks ? "Run ansible-playbook rotate.yml" : "Apply them"} there first, or remove secrets/*.next"
	done
	[ -z "$(find "$old/secrets" -maxdepth 1 -name '*.key')" ] || die "$old is waiting for signed certificates: finish sh prepare.sh --csr there first"
	edited=$(cd "$old" && $sha256 -c SHA256SUMS 2>/dev/null | sed -n '/^answers.yaml:/d; s/^\(.*\): FAILED$/  \1/p')
	[ -z "$edited" ] || printf '%s\n' "prepare.sh: note: these files in $old were edited by hand:" "$edited" \
		"This bundle doesn't have those edits. To keep settings and pg_hba lines, add them to answers.yaml as postgresqlSettings and pgHba, and generate the bundle again." >&2
	@if(playbooks)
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
	@if(!cluster.plan().inventory().wasSimple())
	# This isn't an error, because the passwords can be reused for a replacement cluster.
	design=$(sed -n 's/^  "design" : "\(.*\)",$/\1/p' "$old/topology.json" 2>/dev/null) || design=
	case $design in
	"" | ${cluster.plan().shape().design().id()}) ;;
	*) echo "prepare.sh: note: $old uses the $design design, but this bundle uses the ${cluster.plan().shape().design().id()} design. This bundle can only build a new cluster: see 'Change the hosts' in OPERATIONS.md" >&2 ;;
	esac
	@endif
	@else
@template.installer.script.former()
	@endif
fi

# Your own .gitignore might have replaced the bundle's, and "cp *" leaves it behind.
while read -r pattern; do
	grep -qsxF "$pattern" .gitignore || printf '\n%s\n' "$pattern" >>.gitignore
done <<'PATTERNS'
${String.join("\n", GitFiles.IGNORED)}
PATTERNS
# This is only a note, because a repository can be encrypted.
[ -z "$(git ls-files -ci --exclude-per-directory=.gitignore secrets hosts 2>/dev/null)" ] ||
	printf '%s\n' "prepare.sh: note: git tracks passwords or keys. Replace them if others can read the history. To stop tracking them, run:" \
		"  cd '$(pwd)' && git ls-files -ciz --exclude-per-directory=.gitignore secrets hosts | xargs -0 git rm -qf --cached" >&2

@if(cluster.paired() && !cluster.second())
@template.addons.standby.before_prepare(cluster = cluster)

@endif
mkdir -p secrets
chmod 700 secrets
@if(!cluster.second())
echo ${cluster.name()} >secrets/cluster
@endif
[ -z "$old" ] || [ ! -e "$old/secrets/former" ] || cp "$old/secrets/former" secrets/former
@if(!cluster.second())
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
@endif
${""}
@template.system.secrets.recover(cluster = cluster)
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

@if(cluster.tls() || cluster.addOns().backupHost() || cluster.installs("role_passwords"))
# retire VALUE: lets the hosts give up a password or certificate.
retire() {
	[ -n "$1" ] || return 0
	mkdir -p secrets/replaced
	echo "$1" >"secrets/replaced/$(sum_of "$1")"
}

@endif
@if(playbooks)
# New passwords for a running cluster are first stored as NAME.next. When rotate.yml starts, it runs prepare.sh
# --take, which renames these files to NAME. The old passwords are kept as NAME.old until the cluster uses the
# new ones.
if [ "$verb" = --rotate ]; then
	for name in secrets/*.old; do
		[ ! -e "$name" ] || die "the last password change is not complete: run ansible-playbook rotate.yml to finish it"
	done
	known="${cluster.secretNames()}"
	[ $# -gt 0 ] || set -- ${cluster.secretNames()}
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
	for name in ${cluster.secretNames()}; do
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

@endif
for name in ${cluster.secretNames()}; do
	secret "$name"
done

@for(String lines : cluster.each(Snippet.PREPARE))
${lines}
@endfor

${""}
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
@if(cluster.paired() && !cluster.second())
@template.addons.standby.after_prepare(cluster = cluster)
@endif
@if(!cluster.second())
list_secrets
echo "$addresses" | tr ' ' '\n' >secrets/addresses
echo "ready: the application's password is in secrets/application"
@endif
