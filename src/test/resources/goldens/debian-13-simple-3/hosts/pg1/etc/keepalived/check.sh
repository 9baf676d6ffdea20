#!/bin/sh
# Tells Keepalived whether this host can have the VIP.
# leads: fails if this host's Patroni reports that it doesn't hold the leader lock (curl exits with 22). If
# Patroni doesn't respond, the check still passes on the host that has the VIP. The server might just be busy,
# or Patroni might be restarting while PostgreSQL keeps running. The "answers" check handles these cases and
# waits longer.
# answers: fails if Patroni doesn't respond in time, or immediately if Patroni isn't listening.
# -k skips certificate verification. An expired certificate must not cause all hosts to give up the VIP
# at the same time.
case $1 in
leads) /usr/bin/curl --noproxy '*' -k -fsS -o /dev/null -m 2.8 https://192.0.2.11:8008/primary || {
    [ $? -ne 22 ] && /usr/sbin/ip -4 -o address show to 192.0.2.100 | /usr/bin/grep -q .
} ;;
answers) exec /usr/bin/curl --noproxy '*' -k -sS -o /dev/null -m 2.8 https://192.0.2.11:8008/primary ;;

esac
