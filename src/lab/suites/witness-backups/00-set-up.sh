says '^pg1 pg2 witness1$' topology "*(h['name'] for h in t['hosts'])"
# Here, the backups share etcd's disk, which is the worst case.
on witness1 'umount /var/lib/pgbackrest'
deploy | tee ~/said
says 'mount a separate disk' cat ~/said
says 'best-effort: prio 0' on witness1 'ionice -p $(systemctl show -P MainPID etcd)'
has_backup witness1
play verify.yml
play site.yml | tee ~/again
not grep 'changed=[1-9]' ~/again
within 60 says 'would survive' play status.yml
says '"layout"' on witness1 'cat /var/lib/pg-ha/operation.json'
