@import dev.pghaadvisor.plan.settings.Watchdog
@param dev.pghaadvisor.bundle.HostFiles host
@if(host.view().keepalived())
@template.entry.keepalived.interface_name(host = host.view(), address = "$address")
@template.entry.keepalived.vip(host = host.view(), address = "$address", installed = "[ -e $state/copied ]")
@endif
@if(host.postgresql())
<%-- PGDG's Patroni doesn't have that fault. --%>
@if(!host.view().platform().pgdg())
@template.cluster.patroni.overcommit(version = "$(LC_ALL=C apt-cache policy patroni | awk '/Installed: [0-9]|Candidate:/ { print $2; exit }')", installed = "[ -e $state/copied ]")
@endif
@template.cluster.patroni.hardware(host = host)
@template.cluster.patroni.account(host = host.view())
@endif
@template.system.host.disks(host = host.view(), installed = "[ -e $state/copied ]")
@if(host.view().plan().watchdog() != Watchdog.NONE)
@template.cluster.watchdog.preflight(host = host)
@endif
