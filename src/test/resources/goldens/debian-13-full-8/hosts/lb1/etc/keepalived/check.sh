#!/bin/sh
# Tells Keepalived whether this host can have the VIP. To try it, use the command in keepalived.conf.
# Fails if HAProxy on this host doesn't respond. Starting curl costs more than its requests, so this one also makes the
# first request of each check below. A healthy host needs no other.
alive() {
    answers=$(/usr/bin/curl --noproxy '*' --fail-early -fsS -o /dev/null -m 2.8 -w '%{http_code} ' http://127.0.0.1:7000/alive \
        --next --noproxy '*' -m 0.7 http://127.0.0.1:7000/writable)
    case $answers in "200 "*) ;; *) return 1 ;; esac
}

# writable ADDRESS yes|no: passes if that HAProxy gives this answer. One with earlier files gives neither.
writable() {
    [ "$(/usr/bin/curl --noproxy '*' -s -m 0.7 "http://$1:7000/writable")" = "$2" ]
}

# Passes if another HAProxy reaches the leader while this one doesn't, as after one link has broken. In a failover,
# they only disagree until their next health checks, so this asks both again.
stranded() {
    [ "$answers" = "200 no" ] || return 1
    peers="192.0.2.32"
    for peer in $peers; do
        writable "$peer" yes || continue
        sleep 2
        writable "$peer" yes && writable 127.0.0.1 no
        return
    done
    return 1
}

# On a dedicated HAProxy host, keepalived.conf gives no argument.
case $* in
"" | alive | together) alive && ! stranded ;;
*) echo "Unknown check. Use the command in keepalived.conf." >&2; exit 2 ;;
esac
