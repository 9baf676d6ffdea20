[Unit]
Description=Take the daily backup or check the pages of the PostgreSQL cluster

[Service]
Type=oneshot
User=postgres
ExecStart=/usr/local/sbin/pg-ha-daily-backup
# Run at a lower priority than queries.
Nice=10
