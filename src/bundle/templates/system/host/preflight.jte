@import dev.pghaadvisor.component.system.Packages
@import dev.pghaadvisor.bundle.Cluster
@param dev.pghaadvisor.bundle.HostFiles host
# The files were written for these versions. In other versions, the same setting might mean something
# else.
versions="${host.testedVersions()}"
@if(!host.newerVersions().isEmpty())
# These versions are also accepted, as are later releases.
newer="${host.newerVersions()}"
newer_fits() {
	for fit in $newer; do
		[ "@raw${fit%%=*}@endraw" != "$1" ] || ! dpkg --compare-versions "$2" ge "@raw${fit#*=}@endraw" || return 0
	done
	return 1
}
@endif
packages() {
	# shellcheck disable=SC2046 # a list of names
	LC_ALL=C apt-cache policy $(echo "$versions" | tr ' ' '\n' | cut -d= -f1) 2>/dev/null | awk -v purpose="$purpose" '
		/^[^ ]/ { name = $1; sub(/:$/, "", name) }
		$1 == "Installed:" { there = $2 }
		$1 == "Candidate:" { print name, (there == "(none)" || purpose == "update") ? $2 : there }'
}
@template.system.packages.update()
@if(Packages.addsRepository(host.view()))
@template.system.packages.functions(host = host.view())
# Test the PGDG repository with a copy of apt's sources, so that the host stays unchanged.
if ! has_pgdg; then
	trial=$(mktemp -d)
	trap 'rm -rf "$trial"' EXIT
	chmod 755 "$trial"
	mkdir -p "$trial/lists/partial"
	cp -RL /etc/apt/sources.list.d "$trial/"
	echo "Dir::Etc::sourceparts \"$trial/sources.list.d\"; Dir::State::lists \"$trial/lists\"; Dir::Cache \"$trial\";" >"$trial/apt.conf"
	export APT_CONFIG="$trial/apt.conf"
	if ! { update && add_pgdg "$trial" && update && apt-cache policy | grep -q -- -pgdg/; }; then
		complain "apt can't read apt.postgresql.org: check ca-certificates and your proxy, or see 'Package sources' in UPGRADE.md"
	fi
fi
@endif
@if(host.view().platform().pgdg())
# The checks below download packages, and archives drop the versions in old lists. Those checks report a failure.
[ -d "$claim" ] || update || true
@endif
found=$(packages)
# apt might not have read its package lists yet.
if [ "$(printf %s "$found" | grep -vc " (none)$")" -lt "$(echo "$versions" | wc -w)" ]; then
${Cluster.indented(host.render("system/packages/refresh"))}
	found=$(packages)
fi
for pair in $versions; do
	package=@raw${pair%%=*}@endraw
	version=$(echo "$found" | awk -v name="$package" '$1 == name { sub(/^[0-9]+:/, "", $2); print $2 }')
	@if(host.view().plan().synchronous().quorum() && host.postgresql())
	case $package=$version in
	patroni=4.0.[0-5][!0-9]*) complain "patroni is version $version here, but switchovers with quorum commit need 4.0.6: update the package" ;;
	esac
	@endif
	case $version in
	"@raw${pair#*=}@endraw"[.~+-]*) ;;
	"" | "(none)") complain "apt cannot find the package $package: add an apt source for ${host.view().platform().title()}${host.view().platform().pgdg() ? " or PGDG. See 'Package sources' in UPGRADE.md" : ""}" ;;
	*)
		@if(!host.newerVersions().isEmpty())
		! newer_fits "$package" "$version" || continue
		@endif
		@if(host.view().platform().pgdg())
		complain "$package is version $version here, but these files need @raw${pair#*=}@endraw: see 'Package sources' in UPGRADE.md"
		@else
		complain "$package is version $version here, but these files were tested with @raw${pair#*=}@endraw: use the package from ${host.view().platform().title()}"
		@endif
		;;
	esac
done

if [ ! -d "$claim" ]; then
${Cluster.indented(host.render("system/host/ports"))}
fi
