"""Runs HAProxy with a bundle's config in front of mock members, and reports what read clients see while a replica lags.

  late_replica.py FILE CERTIFICATE LEADER REPLICA OTHER     the last three are local addresses, and OTHER is always down

The mocks implement /primary, /replica and /replica?lag= from Patroni's API (rest_api.rst). Each session receives the server address.
"""
import http.server
import json
import socket
import ssl
import subprocess
import sys
import threading
import time

STATES = {}


class Patroni(http.server.BaseHTTPRequestHandler):
    def do_OPTIONS(self):
        state = STATES[self.server.server_address[0]]
        if state == "gone":
            return
        well = {"/primary": state == "leads", "/replica": state != "leads"}.get(self.path, state in ("fit", "detached"))
        self.send_response(200 if well else 503)
        self.end_headers()
        if self.command == "GET":
            body = {"state": "running", "role": "primary" if state == "leads" else "replica"}
            if state in ("fit", "late"):
                body["replication_state"] = "streaming"
            self.wfile.write(json.dumps(body).encode())

    do_GET = do_OPTIONS

    def log_message(self, *words):
        pass


def serve(session, address):
    try:
        session.sendall(address.encode() + b"\n")
        for word in iter(lambda: session.recv(64), b""):
            session.sendall(word)
    except OSError:
        pass  # HAProxy closed the connection.


def listen(address):
    server = socket.create_server((address, 5432))
    while True:
        threading.Thread(target=serve, args=(server.accept()[0], address), daemon=True).start()


def reader():
    """Returns a new session and its server address, or None if the connection is refused."""
    try:
        session = socket.create_connection(("127.0.0.1", 5001), timeout=5)
        return (session, session.recv(64).decode().strip()) if session.recv(1, socket.MSG_PEEK) else None
    except OSError:
        return None


def lives(session):
    try:
        session.sendall(b"?")
        return session.recv(1) == b"?"
    except OSError:
        return False


def wait(condition, what):
    end = time.monotonic() + 10
    while True:
        found = condition()
        if found:
            print(what, flush=True)
            return found
        if time.monotonic() > end:
            sys.exit(f"not within 10 s: {what}")
        time.sleep(0.2)


def served_by(address):
    found = reader()
    return found[0] if found and found[1] == address else None


def main(file, certificate, leader, replica, other):
    STATES.update({leader: "leads", replica: "fit", other: "gone"})
    proof = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    proof.load_cert_chain(certificate)
    for address in STATES:
        api = http.server.ThreadingHTTPServer((address, 8008), Patroni)
        api.socket = proof.wrap_socket(api.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=api.serve_forever, daemon=True).start()
        threading.Thread(target=listen, args=(address,), daemon=True).start()
    proxy = subprocess.Popen(["/usr/sbin/haproxy", "-db", "-f", file], stderr=subprocess.DEVNULL)
    try:
        session = wait(lambda: served_by(replica), "fit: served by the replica")
        STATES[replica] = "late"
        wait(lambda: not reader(), "late: nobody new")
        time.sleep(3)
        wait(lambda: lives(session), "late: existing sessions stay open")
        STATES[replica] = "fit"
        wait(lambda: served_by(replica), "fit again: served by the replica")
        STATES[replica] = "detached"
        time.sleep(3)
        wait(lambda: lives(session) and served_by(replica), "none streams: reads continue")
        STATES[replica] = "late"
        wait(lambda: not reader(), "late again: nobody new")
        STATES[replica] = "gone"
        wait(lambda: not lives(session), "gone: cut")
        STATES[replica] = "fit"
        session = wait(lambda: served_by(replica), "back: served by the replica")
        STATES[replica], STATES[leader] = "leads", "fit"
        wait(lambda: not lives(session), "leads: cut")
        wait(lambda: served_by(leader), "promoted: served by the former leader")
    finally:
        proxy.kill()


if __name__ == "__main__":
    main(*sys.argv[1:])
