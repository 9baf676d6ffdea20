@import dev.pghaadvisor.component.entry.Haproxy
@param dev.pghaadvisor.bundle.view.HostView host
!{var socket = host.platform().paths().haproxySocket();}
# A reload hands the health checks' results to the new worker. After a restart they would be stale, so the file then
# only has its format's version.
@if(host.platform().enterpriseLinux())
ExecStartPre=-/bin/sh -c 'echo 1 >${Haproxy.STATE}; chcon -t haproxy_var_run_t ${Haproxy.STATE}'
@else
ExecStartPre=-/bin/sh -c 'echo 1 >${Haproxy.STATE}'
@endif
ExecReload=
ExecReload=/usr/sbin/haproxy -c -q -f /etc/haproxy/haproxy.cfg
@if(host.platform().enterpriseLinux())
# RHEL's curl-minimal has no telnet, but dnf needs Python.
ExecReload=-/usr/bin/python3 -c 'import socket; s = socket.socket(socket.AF_UNIX); f = open("${Haproxy.STATE}", "w"); s.settimeout(2); s.connect("${socket}"); s.sendall(b"show servers state" + bytes([10])); f.write(s.makefile().read()); f.close()'
ExecReload=-/bin/sh -c 'chcon -t haproxy_var_run_t ${Haproxy.STATE}'
@else
ExecReload=-/bin/sh -c "echo show servers state | curl --noproxy '*' -s -m 2 --unix-socket ${socket} telnet://localhost >${Haproxy.STATE}"
@endif
ExecReload=/bin/kill -USR2 $MAINPID
