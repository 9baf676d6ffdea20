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

# Passes if this host's Patroni holds the leader lock.
leads() {
    /usr/bin/curl --noproxy '*' -k -fsS -o /dev/null -m 2.8 https://192.0.2.11:8008/primary
}

# While you install these files, Keepalived still makes the calls of its earlier keepalived.conf.
case $* in
leads | answers | "leads pools" | pools) twice leads ;;
*) echo "Unknown check. Use the command in keepalived.conf." >&2; exit 2 ;;
esac
