. "$suites/clones.sh"
. "$suites/guards.sh"
. "$suites/damage.sh"
. "$suites/stalls.sh"
guide=TROUBLESHOOTING.md

install_files() { lab update; says '^exit 0' cat ~/preview; deploy; play verify.yml; }
status() { play status.yml; }

# Offers the installed PostgreSQL and Keepalived with a higher version number.
offer_updates() {
	on "$any" 'sh -ec '"'"'
		mkdir /tmp/update
		cd /tmp/update
		for package in /srv/packages/postgresql-[0-9]*.deb /srv/packages/keepalived_*.deb; do
			name=$(dpkg-deb -f $package Package)
			dpkg-deb --raw-extract $package $name
			sed -i "/^Version:/s/$/+lab1/" $name/DEBIAN/control
			dpkg-deb -Znone --build $name $name.deb >&2
			dpkg-deb -f $name.deb
			printf "Filename: ./%s\nSize: %s\nSHA256: %s\n\n" $name.deb $(stat -c %s $name.deb) $(sha256sum <$name.deb | cut -c1-64)
		done >Packages
		tar -c Packages *.deb'"'" >~/extra.tar
	offer $members
}
replaced_by_apt_upgrade() { echo "$(for host in $members; do on "$host" 'apt-get -s full-upgrade'; done | grep -c '^Inst' || :) of 6"; }

successful_damaged_backups() {
	local passed=0
	create_orders >&2
	damage $members >&2
	! on "$repository" 'pg-ha-backup full' >&2 || passed=1
	not newest_is_clean
	sql 'DROP TABLE items, orders'
	for host in $members; do superuser "$host" CHECKPOINT; within 60 on "$host" 'pg-ha-cluster repaired'; done
	full_backup >&2
	echo "$passed of 1"
}
