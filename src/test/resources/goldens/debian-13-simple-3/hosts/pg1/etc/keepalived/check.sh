#!/bin/sh
# -k ignores certificates. An expired certificate must not remove the VIP from all hosts at the same time.
# leads: fails if this host's Patroni answers that it doesn't hold the leader lock (curl exits with 22). A missing answer is ignored on the
# host that has the VIP. A busy server answers late, and PostgreSQL keeps running while Patroni restarts. The other check,
# which waits longer, covers that.
# answers: fails if Patroni doesn't answer, and at once if it doesn't listen.
case $1 in
leads) /usr/bin/curl --noproxy '*' -k -fsS -o /dev/null -m 2.8 https://192.0.2.11:8008/primary || {
    [ $? -ne 22 ] && /usr/sbin/ip -4 -o address show to 192.0.2.100 | /usr/bin/grep -q .
} ;;
answers) exec /usr/bin/curl --noproxy '*' -k -sS -o /dev/null -m 2.8 https://192.0.2.11:8008/primary ;;
esac
