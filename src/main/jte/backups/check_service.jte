[Unit]
Description=Check the backups of the PostgreSQL cluster

[Service]
Type=oneshot
User=postgres
ExecStart=/usr/local/sbin/pg-ha-backup check
# Run at a lower priority than queries.
Nice=10
