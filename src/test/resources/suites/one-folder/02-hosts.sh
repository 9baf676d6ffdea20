boot pg4
edit 's/^  databaseMemoryGb/  - { name: pg4, address: 192.0.2.14, roles: [postgresql] }\n&/'
# Generating again before applying must not forget the change.
lab update
apply 'Add pg4 to main'
edit 's/design: simple/design: full/'
apply 'Move main to the full design'
PGPORT=5001 PGTARGETSESSIONATTRS=any says '^t$' sql 'SELECT pg_is_in_recovery()'
