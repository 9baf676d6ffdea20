. "$suites/readme.sh"
config=/etc/patroni/patroni.yml

# As on RHEL, Debian 14's sudo has no /usr/local in its path.
prepare_host() {
	offer "$1"
	ssh "$(address "$1")" 'cat >/usr/sbin/dnf' <"$suites/configs-rhel/stand-in.sh"
	ssh -n "$(address "$1")" 'cd /usr/sbin && chmod 755 dnf && for name in rpm selinuxenabled restorecon setsebool reboot subscription-manager; do ln -sf dnf $name; done &&
		printf "%s\n" ID=rocky PLATFORM_ID=platform:el9 >/etc/os-release'
	[ "$1" != pg2 ] || ssh -n "$(address "$1")" "sed -i 's/^ID=.*/ID=\"rhel\"/' /etc/os-release"
	move_ssh "$1"
}

# bind_to_zone HOST: moves its interface out of firewalld's default zone, which has the cluster's rules so far.
bind_to_zone() {
	on "$1" "firewall-cmd -q --permanent --zone=internal --add-port=2222/tcp &&
		firewall-cmd -q --permanent --zone=internal --change-interface=\$(ip -o address show to $(address "$1") | cut -d' ' -f2) && firewall-cmd -q --reload"
}

try_mistakes() {
	turned_down 'run dnf -y upgrade' 'sh install.sh'
	turned_down 'these files are for RHEL 9' 'sed s/:el9/:el8/ install.sh >other.sh; sh other.sh'
	turned_down 'nothing provides' 'dnf -y upgrade && touch /var/lib/lagging && sh install.sh'
	on pg1 'rm /var/lib/lagging && ! test -e /var/lib/pg-ha/install'
	refused "wouldn't start without pg_cron.so" on pg1 "cd ~ops && dnf -y upgrade && sed 's/ pg_cron_[0-9]*//' install.sh >other.sh && sh other.sh"
	not on pg1 'systemctl is-active etcd patroni'
}

firewall_rules() { on "$1" 'firewall-cmd --list-rich-rules'; }

# The admin's machine may reach HAProxy, but not Patroni.
has_firewall() {
	says '^running$' on "$1" 'firewall-cmd --state'
	within 30 bash -c ": </dev/tcp/$(address "$1")/5000"
	refused 'No route to host' bash -c ": </dev/tcp/$(address "$1")/8008"
}
