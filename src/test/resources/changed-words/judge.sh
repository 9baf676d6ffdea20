#!/bin/sh
# Fails if the real program refuses the file. Run it in an empty network namespace.
case $1 in
haproxy.cfg) haproxy -c -f "$1" ;;
keepalived.conf) ip link add eth0 type veth peer name eth1 && keepalived -t -f "$PWD/$1" ;;
postgresql.conf) "$POSTGRES" -C work_mem -D . ;;
etcd)
	# etcd has no checker, so it starts until it waits for its peers.
	echo 1 >/proc/sys/net/ipv4/ip_nonlocal_bind
	mkfifo log
	# shellcheck disable=SC2046 # one variable per line
	env $(grep -E '^\w+=' "$1") etcd >log 2>&1 &
	# It would retry a name for 30 s before it gives up.
	sed -E '/became follower/q0; /failed (to resolve|resolving)/q1' <log >seen
	kill -9 $! 2>/dev/null
	wait
	rm -rf ./*.etcd
	tail -n 2 seen
	grep -q 'became follower' seen
	;;
esac
