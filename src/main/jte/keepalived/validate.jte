#!/bin/sh
# pg-ha-keepalived-check FILE: validates a Keepalived configuration file before use. The check uses a copy with root
# as the script user. This version of Keepalived kills itself with SIGTERM if the file specifies any other user.
set -eu

copy=$(mktemp)
trap 'rm -f "$copy"' EXIT
sed 's/script_user nobody nogroup/script_user root/' "$1" >"$copy"
/usr/sbin/keepalived -t -f "$copy"
