[ ! -e /var/lib/pg-ha/pending/import ] || complain "a physical import is under way: finish it with import.yml -e stage=cutover, or undo it with -e stage=back"
