start_writer
power off first
refused 'Then add -e fenced=yes' promote -e to=second -e really=yes
promote -e to=second -e fenced=yes -e really=yes
stop_writer "first site lost, one refused command, takeover" 100
leading second
power on first
refusing() { for host in $(hosts_of first postgresql); do on "$host" 'journalctl -b -u patroni'; done; }
within 240 says 'pre_promote script .* exited with 1' refusing
for host in $(hosts_of first postgresql); do not leads "$host"; done
echo "= the lost site starts again: it stays read-only"
promote -e to=second -e rejoin=rewind -e really=yes
follows first
switch_to first "failback after a rewind"
intact
