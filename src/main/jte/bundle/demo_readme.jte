@param dev.pghaadvisor.bundle.Cluster cluster
@param java.util.List<dev.pghaadvisor.text.Message> differences
# The ${cluster.plan().shape().design().id()} design on your laptop

You need Docker with Compose 2.20 or later. We tested Compose with Podman on Linux, but not Docker's own engine or Docker Desktop. This builds an image in a few minutes, starts ${cluster.hosts().size()} hosts, and prints a line every second:

    docker compose up

Open a second terminal in this folder. If the line says `leader pg1  VIP on ${cluster.direct() ? "pg1" : "pg2"}  write OK`, use those names for LEADER and VIP_HOST. Bring each host back before the next experiment.

| experiment | command | what to watch |
|---|---|---|
| Kill the leader | `docker compose kill LEADER` | Writes stop for about half a minute, until its leader lock has expired. Then a replica takes over. |
| Bring a host back | `docker compose start HOST` | It rejoins as a replica. Give it half a minute. |
| Kill the VIP's host | `docker compose kill VIP_HOST` | ${cluster.direct() ? "In this design, the virtual IP (VIP) is always on the leader, so this is the first experiment again. Kill a replica instead, and the VIP stays." : "The virtual IP (VIP) moves to another HAProxy. Unless that host was also the leader, writes resume in seconds."} |
| Switch over | `docker compose exec pg1 patronictl switchover --force` | A planned move only takes a few seconds. |

**Connect your application** to `postgresql://app@127.0.0.1:15432/app${cluster.tls() ? "?sslmode=require" : ""}`${cluster.plan().read() == null ? "" : ", or to port 15433 for reads"}. For the password, run `docker compose exec client cat /shared/secrets/application`. A relay leads from there to the VIP, and closes dead connections for you. On a real network, a client without TCP keepalives would hang instead.

**Stop** cleanly with Ctrl-C or `docker compose stop`. The data also survives `docker compose down`. **Remove everything** with `docker compose down --volumes --rmi all`. Only Debian's image and Docker's build cache stay.

**For the ${cluster.direct() ? "full" : "simple"} design,** choose it under **Details** on your recommendation, if your answers allow it, and download its demo. Run `docker compose down` here first, because all demos use the same addresses.

## What differs from production

- The files in `hosts/` have your timeouts and replication, but example addresses, 100 connections and little memory.
- There are no backups, watchdog, monitoring, playbooks or repair timers. `host.sh` replaces systemd.
- A killed container closes its connections and keeps its disk cache. A host that loses power does neither.
@for(var difference : differences)
- ${difference.english()}
@endfor
