# All programs of this cluster log to the journal: see journalctl -u patroni, for example.
[Journal]
# Store the journal on disk, even if /var/log/journal doesn't exist yet, so that the messages before a reboot are kept.
Storage=persistent
# The default is 10% of the file system, up to 4 GB, and PostgreSQL may need that space. The oldest entries are deleted first.
SystemMaxUse=1G
