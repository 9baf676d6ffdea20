@import dev.pghaadvisor.component.system.Packages
@import dev.pghaadvisor.bundle.Snippet
@import dev.pghaadvisor.bundle.PlacedFile
@import dev.pghaadvisor.bundle.PlacedFolder
@import dev.pghaadvisor.bundle.HostFiles
@import dev.pghaadvisor.bundle.Service
@param HostFiles host
#!/bin/sh
# Installs ${host.name()} without Ansible: packages, folders, files, services. Run this script as root on
# ${host.name()}, from a copy of this folder. Run prepare.sh before you copy the folder. Running the script again
# doesn't change or restart anything.
#   sh install.sh files     installs the files without starting anything. site.yml uses this on new hosts
set -eu
@template.system.host.locale()
umask 022
# "su" without a dash doesn't add these directories to PATH.
export PATH="/usr/local/sbin:/usr/sbin:/sbin:$PATH"
cd "$(dirname "$0")"
here=$PWD

die() {
	echo "install.sh: $*" >&2
	exit 1
}

@for(PlacedFile file : host.secrets())
[ -f ".${file.path()}" ] || die ".${file.path()} is missing: run prepare.sh first"
@endfor
@if(host.postgresql())
sh preflight.sh "$(sha256sum <./etc/patroni_env.conf | cut -d' ' -f1)" >/dev/null
@else
sh preflight.sh - >/dev/null
@endif


changed=
pending=/var/lib/pg-ha/pending

# folder PATH OWNER GROUP MODE
folder() {
	[ -d "$1" ] && [ "$(stat -c '%U %G %a' "$1")" = "$2 $3 $4" ] && return
	install -d -o "$2" -g "$3" -m "$4" "$1"
	changed=yes
	echo "folder $1"
}

# place PATH OWNER GROUP MODE CHECK ACTION: installs a file after validating it with the program that uses it.
place() {
	if cmp -s "$here$1" "$1" && [ "$(stat -c '%U %G %a' "$1")" = "$2 $3 $4" ]; then
		return
	fi
	mkdir -p "$(dirname "$1")"
	new=$(mktemp "$1.XXXXXX")
	cat "$here$1" >"$new"
	chown "$2:$3" "$new"
	chmod "$4" "$new"
	if [ -n "$5" ] && ! $5 "$new" >"/run/pg-ha-check" 2>&1; then
		rm "$new"
		cat /run/pg-ha-check >&2
		die "$1 was not installed, because $5 rejected it: see above"
	fi
	[ -z "$6" ] || : >"$pending/$6"
	mv "$new" "$1"
	changed=yes
	echo "file $1"
}

@template.system.packages.update()
@template.system.packages.apt_install()
# Install the packages, but don't let them start or restart anything.
@for(PlacedFile file : host.early())
place ${file.path()} ${file.owner()} ${file.group()} ${file.shortMode()} '${file.check()}' '${file.then()}'
@endfor
@if(Packages.addsRepository(host.view()))
${Packages.SETUP}
@endif
missing=
for package in ${String.join(" ", host.packages())}; do
	@raw
	[ "$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing="$missing $package"
	@endraw
done
policy=/usr/sbin/policy-rc.d
# A leftover policy from an interrupted installation would prevent all service restarts after upgrades.
if grep -qs "^# pg-ha$" "$policy"; then
	rm "$policy"
	[ ! -e "$policy.pg-ha" ] || mv "$policy.pg-ha" "$policy"
fi
if [ -n "$missing" ]; then
	[ ! -e "$policy" ] || mv "$policy" "$policy.pg-ha"
	restore() {
		rm -f "$policy"
		[ ! -e "$policy.pg-ha" ] || mv "$policy.pg-ha" "$policy"
	}
	trap restore EXIT
	trap 'exit 130' HUP INT TERM
	printf '#!/bin/sh\n# pg-ha\nexit 101\n' >"$policy"
	chmod 755 "$policy"
	update || die "apt-get update failed: $said"
	# shellcheck disable=SC2086 # a list of names
	apt_install $missing
	restore
	trap - EXIT HUP INT TERM
	changed=yes
fi
# Keeps apt upgrade from replacing the cluster's programs.
@template.system.packages.hold(shape = host.view().plan().shape())${""}
@for(String user : host.users())
id -u ${user} >/dev/null || die "the packages did not create the user ${user}"
@endfor
@for(String lines : host.each(Snippet.INSTALL_PACKAGES))

${lines}
@endfor


@for(PlacedFolder folder : host.folders())
folder ${folder.path()} ${folder.owner()} ${folder.group()} ${folder.shortMode()}
@endfor
@for(PlacedFile file : host.late())
place ${file.path()} ${file.owner()} ${file.group()} ${file.shortMode()} '${file.check()}' '${file.then()}'
@endfor
[ "$*" != files ] || exit 0

@for(String lines : host.each(Snippet.INSTALL_PLACED))
${lines}

@endfor
serve() {
	said=$(pg-ha-serve "$1")
	[ -n "$said" ] || return 0
	changed=yes
	echo "$said"
}

@for(String functions : host.each(Snippet.INSTALL_FUNCTIONS))
${functions}

@endfor
serve systemd-sysctl.service
@for(Service service : host.services())
@for(String lines : host.each(Snippet.INSTALL_BEFORE, service))
${lines}
@endfor
serve ${service.unit()}
@for(String lines : host.each(Snippet.INSTALL_AFTER, service))
${lines}
@endfor
@endfor


if [ -z "$changed" ]; then
	echo "nothing to change on ${host.name()}"
fi
