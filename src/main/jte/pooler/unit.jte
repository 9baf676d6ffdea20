@template.bundle.restart(wait = "100ms")
# One file descriptor for each client and each server connection.
LimitNOFILE=65536
# PgBouncer waits for open transactions when it stops, and accepts no new ones meanwhile.
TimeoutStopSec=5
