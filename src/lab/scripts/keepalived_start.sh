# Starts Keepalived with the generated files in an unlucky order, and prints whether it takes the VIP in the end.
#   keepalived_start.sh ORDER CERTIFICATE    runs in a folder with the generated files
# Nothing answers at first. One condition recovers within a second, while the others still wait for a response.
set -eu
own=192.0.2.11
install -m 755 check.sh /etc/keepalived/
install -m 644 keepalived.conf /etc/keepalived/
ip link set lo up
ip link add eth0 type veth peer name wire
address() { ip address replace $own/24 dev eth0; }
link() { ip link set eth0 up; ip link set wire up; }
case $1 in
staggered | recreated) address; link ;;
late-address) link ;;
late-link) address ;;
late-network) ;;
esac

# serve ADDRESS PORT [CERTIFICATE]: answers every request with 200, but only once the file "ready" exists.
serve() {
	python3 - "$@" <<'END' 2>/dev/null &
import http.server, os, socket, ssl, sys, time
class Answer(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        while len(sys.argv) > 3 and not os.path.exists("ready"):
            time.sleep(0.1)
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()
server = http.server.ThreadingHTTPServer((sys.argv[1], int(sys.argv[2])), Answer)
if len(sys.argv) > 3:
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(sys.argv[3])
    server.socket = tls.wrap_socket(server.socket, server_side=True)
server.serve_forever()
END
}
serve 0.0.0.0 8008 "$2"
until curl --noproxy '*' -ks -m 0.3 https://127.0.0.1:8008 || [ $? -eq 28 ]; do sleep 0.1; done

# systemd repeats a start that failed.
(
	until sh -c "$(sed -n 's/^ExecStartPre=//p' pg-ha-order.conf)"; do sleep 1; done
	exec keepalived --dont-fork --log-console
) >log 2>&1 &
keepalived=$!
for _ in $(seq 30); do grep -qs 'returning' log && break; sleep 0.1; done
serve 127.0.0.1 7000
python3 -c "
import socket
pooler = socket.create_server(('127.0.0.1', 6432))
while True:
    pooler.accept()[0].send(b'N')" &
sleep 3
address
link
ip address add 192.0.2.12/32 dev lo
touch ready
takes_vip() {
	for _ in $(seq 40); do
		! ip -o address show to 192.0.2.100 | grep -q . || return 0
		sleep 1
	done
	return 1
}

# Keepalived 2.2 doesn't use the new interface. pg-ha-vip-ready must then ask for a restart.
if [ "$1" = recreated ] && takes_vip; then
	ip link delete eth0
	sleep 1
	ip link add eth0 type veth peer name wire
	address
	link
	sleep 5
	printf '#!/bin/sh\n[ "$1" != show ] || echo %s\n' $keepalived >systemctl
	chmod 755 systemctl
	if PATH=.:$PATH sh pg-ha-vip-ready | grep -q 'lost its network interface'; then
		kill $keepalived
		wait $keepalived || :
		keepalived --dont-fork --log-console >log 2>&1 &
	fi
fi
if takes_vip; then echo 'takes the VIP'; else cat log; fi
