#!/bin/sh
# Validates a Keepalived configuration file before it is used: pg-ha-keepalived-check FILE
# It checks a copy in which root runs the scripts. This version of Keepalived kills itself with SIGTERM if the file names another user.
set -eu

copy=$(mktemp)
trap 'rm -f "$copy"' EXIT
sed 's/script_user nobody nogroup/script_user root/' "$1" >"$copy"
/usr/sbin/keepalived -t -f "$copy"
