#!/bin/sh
# Tells Keepalived whether this host can have the VIP. To try it, use the command in keepalived.conf.
# Fails if HAProxy on this host doesn't respond.
exec /usr/bin/curl --noproxy '*' -fsS -o /dev/null -m 2.8 http://127.0.0.1:7000/alive
