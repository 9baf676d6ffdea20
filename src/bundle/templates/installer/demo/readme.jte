@import dev.pghaadvisor.forecast.outage.Scenario
@param dev.pghaadvisor.bundle.Cluster cluster
@param java.util.List<dev.pghaadvisor.text.Message> differences
@param java.util.Map<Scenario, dev.pghaadvisor.text.Message> forecasts
!{var tls = cluster.tls() ? "sslmode=verify-full&sslrootcert=ca.crt" : "";}
# The ${cluster.plan().shape().design().id()} design on your laptop

You need Docker with Compose 2.20 or later. We tested Docker Engine on Linux, but not Docker Desktop or Podman. This builds an image in a few minutes, starts ${cluster.hosts().size()} hosts, and prints a line every second:

    docker compose up

The demo's client writes${cluster.plan().read() == null ? "" : " and reads"} twice a second through the virtual IP (VIP). It also keeps two queries waiting for the leader: one with the driver's default settings, and one with our TCP keepalives. After each outage, lines that start with `==>` say what happened. Any gap over 1.5 s counts, even if a busy laptop caused it.

Open a second terminal in this folder. If the line says `leader pg1  VIP on ${cluster.direct() ? "pg1" : "pg2"}  write OK`, use those names for LEADER and VIP_HOST. To undo an experiment, use the same name for HOST, and give the host a minute to rejoin.

| experiment | command | undo | forecast for writes |
|---|---|---|---|
| Pull the leader's cable | `docker compose exec LEADER ip link set eth0 down` | `docker compose exec HOST ip link set eth0 up` | ${forecasts.get(Scenario.LEADER_NETSPLIT)} |
| Kill the leader | `docker compose kill LEADER` | `docker compose start HOST` | ${forecasts.get(Scenario.LEADER_POWEROFF)} |
@if(forecasts.containsKey(Scenario.LB_POWEROFF))
| Kill the VIP's host, if it isn't the leader | `docker compose kill VIP_HOST` | `docker compose start HOST` | ${forecasts.get(Scenario.LB_POWEROFF)} |
@endif
| Switch over | `docker compose exec pg1 patronictl switchover --force` | | ${forecasts.get(Scenario.SWITCHOVER)} |

## What HAProxy changes

A pulled cable shows the difference, because the leader can't close its connections. In both designs, writes stop until the other hosts have given up on the leader, and promoted a replica.

| after you pull the cable | simple design | full design | full design, VIP on the leader |
|---|---|---|---|
| waiting query, default settings | keeps waiting | gets an error in seconds, from HAProxy | keeps waiting, because its HAProxy is cut off too |
| waiting query, our settings | gets an error within 30 s | gets an error in seconds, from HAProxy | gets an error within 30 s |
| reads from replicas | no read port | keep working while a replica is left | stop until the VIP has moved |

${cluster.direct() ? "" : "If the VIP is on the leader, switch over to separate them. "}The advisor's start page has a demo of each design. To run two at once, start the second with `WRITE_PORT=15442 READ_PORT=15443 docker compose up`.

## Connect your application

    docker compose exec client cat /shared/secrets/application${cluster.tls() ? "\n    docker compose cp client:/shared/secrets/ca.crt ." : ""}

That prints the password${cluster.tls() ? ", and copies the certificate with which your application verifies the server. Start your application in the folder with `ca.crt`" : ""}. Use the first URL for psql and Node.js, and the second for JDBC${cluster.plan().read() == null ? "" : ". Port 15433 leads to the replicas"}:

    postgresql://app@127.0.0.1:15432/app${cluster.tls() ? "?" + tls : ""}
    jdbc:postgresql://127.0.0.1:15432/app?user=app${cluster.tls() ? "&" + tls : ""}

A relay leads from there to the VIP, and closes dead connections, so your own queries get an error even without keepalives.

**Stop** cleanly with Ctrl-C or `docker compose stop`. The data also survives `docker compose down`. **Remove everything** with `docker compose down --volumes --rmi all`. Only Debian's image and Docker's build cache stay.

## What differs from production

- The files in `hosts/` have your timeouts and replication, but example addresses, 100 connections and little memory.
- There are no backups, watchdog, monitoring, playbooks or repair timers. `host.sh` replaces systemd.
- etcd, which elects the leader, has a leader of its own. No timer keeps the two apart, so some failovers take longer than usual, but within the forecast's maximum.
- A killed container closes its connections and keeps its disk cache. A host that loses power does neither.
@for(var difference : differences)
- ${difference.english()}
@endfor
