@param dev.pghaadvisor.bundle.HostView host
[Unit]
Description=Notice when this member's role changes

[Path]
# Only a replica has this file.
PathChanged=${host.postgresDataDir()}/standby.signal

[Install]
WantedBy=multi-user.target
