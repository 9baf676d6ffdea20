# The commands of docs/hosts.md and docs/upgrade.md that no playbook runs.
limits() { on "$any" 'hactl show-config' | grep -E '^(maximum_lag_on_failover|primary_start_timeout):' | paste -sd' '; }
within 60 says ': 1099511627776 .*: 0$' limits
for host in $members; do on "$host" 'systemctl stop pg-ha-strict'; done
says 'Stopped' on "$any" 'journalctl -u pg-ha-strict.service'
on "$any" 'hactl edit-config --force -s maximum_lag_on_failover=10485760 -s primary_start_timeout=60'
on "$any" 'systemctl disable --now pg-ha-divergence.timer'
sleep 15
says ': 10485760 .*: 60$' limits
play site.yml
within 60 says ': 1099511627776 .*: 0$' limits
for unit in pg-ha-strict pg-ha-divergence.timer; do on "$any" "systemctl is-active $unit"; done
echo '= settings and units changed by hand: they stayed, until site.yml reset them'

is_masked() { on "$any" 'readlink /etc/systemd/system/postgresql@.service' | grep -qx /dev/null; }
is_masked
on "$any" 'systemctl disable --now patroni && systemctl unmask postgresql@.service'
not is_masked
