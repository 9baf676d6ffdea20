@import dev.pghaadvisor.plan.settings.Watchdog
@param dev.pghaadvisor.bundle.HostFiles host
@if(host.postgresql())
# Check now that the watchdog exists and is free. Otherwise you would only find out when you need it.
@if(host.view().plan().watchdog() == Watchdog.SOFTDOG)
[ -d /sys/module/softdog ] || /sbin/modprobe -n -q softdog 2>/dev/null ||
	complain "the kernel $(uname -r) has no softdog module, as in a container: install your distribution's standard kernel, or choose no watchdog and regenerate the files"
@else
if [ ! -c /dev/watchdog ]; then
	complain "there is no /dev/watchdog, and without it this host can't lead: add a watchdog device (i6300esb under KVM) and a kernel with its driver, or change your answer about the watchdog and regenerate the files"
elif [ "$(cat /sys/class/watchdog/watchdog0/identity 2>/dev/null)" = "Software Watchdog" ]; then
	complain "/dev/watchdog is the kernel's softdog and not a device: unload it (modprobe -r softdog), or change your answer about the watchdog and regenerate the files"
fi
@endif
@if(host.view().plan().watchdog() == Watchdog.DEVICE)
# A running leader that reads this setting steps down at once, and no other member can take over (patroni, ha.py, enforce_primary_role).
if systemctl is-active --quiet patroni && ! grep -qs 'mode: "required"' /etc/patroni/config.yml; then
	complain "Patroni runs here without a watchdog, and one can't be added while it runs: follow \"The watchdog\" in OPERATIONS.md"
fi
@endif
held=$(systemctl show -p RuntimeWatchdogUSec --value 2>/dev/null || true)
if [ "@raw${held:-0}@endraw" != 0 ]; then
	complain "systemd uses the watchdog ($held), and only one program can: remove RuntimeWatchdogSec from /etc/systemd/system.conf and the folder system.conf.d, then reboot"
elif [ "$(cat /sys/class/watchdog/watchdog0/state 2>/dev/null)" = active ] && ! systemctl is-active --quiet patroni; then
	complain "another program uses /dev/watchdog: stop its service, such as watchdog or wd_keepalive"
fi
@endif
