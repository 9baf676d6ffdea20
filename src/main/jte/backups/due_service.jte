[Unit]
Description=Take a backup of the PostgreSQL cluster if one is due

[Service]
Type=oneshot
User=postgres
ExecStart=/usr/local/sbin/pg-ha-backup due
# Queries come first.
Nice=10
