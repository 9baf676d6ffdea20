# The steps of TutorialSettingsIT. Each setting has three functions: one that applies it, one that injects a fault
# while a client writes, and one that applies the review's lines from ~/corrected or ~/fix.diff.

everywhere() { for host in pg1 pg2 pg3; do on $host "$1"; done; }
switch() { healthy; on pg1 "hactl switchover main --leader $(leader) --candidate $(candidate) --force" >&2; }

paste() {
	healthy
	for file in patroni/config.yml haproxy/haproxy.cfg keepalived/keepalived.conf keepalived/check.sh; do
		on pg1 "[ ! -f /etc/$file ] || { echo 'root@pg1:~# cat /etc/$file'; cat /etc/$file; }"
	done
	echo 'root@pg1:~# patronictl show-config'
	on pg1 'hactl show-config'
}

measure() {
	healthy
	start_writer
	"$1" >&2
	within 60 sql 'SELECT 1'
	sleep 4
	touch ~/writer.stop
	wait "$writer"
	cat ~/written
}

slow_checks_set() {
	everywhere "sed -i 's/inter 1000ms .* rise 1/inter 3s fall 3 rise 2/' /etc/haproxy/haproxy.cfg && systemctl reload haproxy"
}
slow_checks_fault() { for _ in 1 2 3; do switch; sleep 12; done; }
slow_checks_fix() {
	everywhere "echo '$(cat ~/corrected)' | sed -i '/bind .*:5000/r /dev/stdin' /etc/haproxy/haproxy.cfg && systemctl reload haproxy"
}

weighted_check_set() {
	everywhere "sed -i 's/^    rise 1/&\n    weight 2/' /etc/keepalived/keepalived.conf && systemctl restart keepalived"
	sleep 5
	# Without preemption, whichever host starts first keeps the address.
	local leader
	leader=$(on pg1 'pg-ha-cluster leader')
	for host in pg1 pg2 pg3; do [ $host = "$leader" ] || on $host 'systemctl stop keepalived'; done
	sleep 5
	everywhere 'systemctl start keepalived'
}
weighted_check_fault() {
	local successor
	successor=$(candidate)
	switch
	sleep 30
	# Someone steps in, and moves the address by hand.
	for host in pg1 pg2 pg3; do [ $host = "$successor" ] || on $host 'systemctl stop keepalived'; done
	sleep 5
	everywhere 'systemctl start keepalived'
}
weighted_check_fix() {
	local weight
	weight=$(sed -n 's/^+ *weight //p' ~/fix.diff)
	everywhere "sed -i 's/weight 2/weight $weight/' /etc/keepalived/keepalived.conf && systemctl reload keepalived"
	sleep 10
}

failsafe_set() { on pg1 'hactl edit-config --force -s failsafe_mode=false'; sleep 12; }
failsafe_fault() {
	for host in pg2 pg3; do on $host 'systemctl stop etcd'; done
	sleep 45
	for host in pg2 pg3; do on $host 'systemctl start --no-block etcd'; done
}
failsafe_fix() { on pg1 "echo '$(cat ~/corrected)' | hactl edit-config --force --apply -"; sleep 12; }

