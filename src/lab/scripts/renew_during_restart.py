"""Restarts this host's etcd while it renews a lease there. Prints how many answers had an error without grpc_code."""

import contextlib
import http.client
import json
import ssl
import subprocess
import threading
import time

TRUST = ssl.create_default_context(cafile="/etc/pg-ha/tls/etcd-ca.crt")
TRUST.load_cert_chain("/etc/pg-ha/tls/etcd.pem")
restarted = threading.Event()
unreadable: list[str] = []


def connect() -> http.client.HTTPSConnection:
    return http.client.HTTPSConnection("127.0.0.1", 2379, timeout=5, context=TRUST)


def post(connection: http.client.HTTPSConnection, path: str, body: dict[str, object]) -> str:
    connection.request("POST", path, json.dumps(body))
    return connection.getresponse().read().decode()


def renew(lease: str) -> None:
    while not restarted.wait(0.05):
        with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(connect()) as connection:
            while not restarted.is_set():
                answer = post(connection, "/v3/lease/keepalive", {"ID": lease})
                if '"error":{' in answer and "grpc_code" not in answer:
                    unreadable.append(answer)


granted = json.loads(post(connect(), "/v3/lease/grant", {"TTL": 60}))["ID"]
for _ in range(4):
    threading.Thread(target=renew, args=(granted,), daemon=True).start()
time.sleep(1)
subprocess.run(["systemctl", "restart", "etcd"], check=True, timeout=120)
restarted.set()
print(len(unreadable))
time.sleep(3)
