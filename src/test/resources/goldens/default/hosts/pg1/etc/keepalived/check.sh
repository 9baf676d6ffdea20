#!/bin/sh
# Tells Keepalived whether this host can have the VIP. To try it, use the command in keepalived.conf.
# In another locale, tools translate their output, and older versions of curl expect a decimal comma in timeouts.
export LC_ALL=C

# -k skips certificate verification. An expired certificate must not cause all hosts to give up the VIP
# at the same time.
# A refusal counts at once (curl exits with 22). Silence gets a second try, because the server might just be busy (28),
# or systemd might be restarting Patroni while PostgreSQL keeps running.
twice() {
    "$1" && return
    case $? in 22) return 1 ;; 28) ;; *) sleep 1 ;; esac
    "$1"
}

# Fails if HAProxy on this host doesn't respond. Starting curl costs more than its requests, so this one also makes the
# first request of each check below. A healthy host needs no other.
alive() {
    answers=$(/usr/bin/curl --noproxy '*' --fail-early -fsS -o /dev/null -m 2.8 -w '%{http_code} ' http://127.0.0.1:7000/alive \
        --next --noproxy '*' -m 0.7 http://127.0.0.1:7000/writable \
        --next --noproxy '*' -k -o /dev/null -m 0.7 https://192.0.2.12:8008/liveness)
    first_member=$?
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
    peers="192.0.2.12 192.0.2.13"
    # The first one goes last if it has just been silent.
    if [ "$first_member" -ne 0 ]; then
        peers="192.0.2.13 192.0.2.12"
    fi
    for peer in $peers; do
        writable "$peer" yes || continue
        sleep 2
        writable "$peer" yes && writable 127.0.0.1 no
        return
    done
    return 1
}

# reaches ADDRESS: passes if that member's Patroni answers. The first call takes the result from alive.
reaches() {
    known=$first_member
    unset first_member
    [ -z "$known" ] || return "$known"
    /usr/bin/curl --noproxy '*' -k -sS -o /dev/null -m 0.9 "https://$1:8008/liveness"
}

# Fails if this host can't reach any other member. This host might be the one that is cut off, so the VIP must move.
together() {
    for member in 192.0.2.12 192.0.2.13; do
        reaches "$member" && return
    done
}

# While you install these files, Keepalived still makes the calls of its earlier keepalived.conf.
case $* in
alive | together) alive && ! stranded && twice together ;;
*) echo "Unknown check. Use the command in keepalived.conf." >&2; exit 2 ;;
esac
