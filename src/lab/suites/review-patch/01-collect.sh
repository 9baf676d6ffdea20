checksums() { for host in $hosts; do on $host 'find /etc /root -type f -exec cksum {} + | sort'; done; ctl show-config; }

before=$(checksums)
collect 'before the patch'
[ "$(checksums)" = "$before" ]
# Keepalived's weight is too small to move the virtual IP, which leaves the first answer open.
says '^unknown yes no yes$' review "*[one['answer'] for one in r['clusters'][0]['questions']]"
# Only the running cluster shows these.
says True review "{'archiver-failing', 'watchdog-off'} <= found and 'slot-abandoned' in r['passed']"
