# Limits this program to what it needs, in case an attacker takes it over. Changes take effect when the service restarts. The
# ExecStartPre with a "+" in pg-ha.conf isn't restricted.
[Service]
# No extra privileges through setuid programs or file capabilities, even for the programs it starts.
NoNewPrivileges=yes
# Read-only access to the system, except for ReadWritePaths below.
ProtectSystem=strict
ProtectHome=yes
PrivateTmp=yes
# No access to disks and other hardware, only to /dev/null, /dev/urandom and similar.
PrivateDevices=yes
# No changes to kernel settings, modules, cgroups, clock or hostname, and no access to the kernel log.
ProtectKernelTunables=yes
ProtectKernelModules=yes
ProtectKernelLogs=yes
ProtectControlGroups=yes
ProtectClock=yes
ProtectHostname=yes
# Hide other users' processes in /proc.
ProtectProc=invisible
# Block ways to escape these restrictions or to attack the kernel. Servers don't need them.
LockPersonality=yes
MemoryDenyWriteExecute=yes
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
SystemCallArchitectures=native
# Allow the system calls that services usually need. Others return an error instead of killing the program.
SystemCallFilter=@system-service
SystemCallErrorNumber=EPERM
