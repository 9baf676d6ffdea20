@import dev.pghaadvisor.plan.shape.Role
@import dev.pghaadvisor.forecast.Scenario
@param dev.pghaadvisor.bundle.Cluster cluster
@param String id
!{var read = cluster.plan().read();}
# The name differs between demos, so that one never starts with another's data.
name: pg-ha-${id}

x-host: &host
  image: localhost/pg-ha-demo:${id}
  pull_policy: never
  command: [sh, /demo/host.sh]
  # Only the client prints. To read a host's log, run: docker compose logs pg1
  attach: false
  # Keepalived adds the VIP, and sends VRRP and ARP. These only apply to the container's own network.
  cap_add: [NET_ADMIN, NET_RAW]
  # As on a real host, a restart clears the PID files.
  tmpfs: ["/run:mode=755"]
  # The default of 10 s could interrupt PostgreSQL's last checkpoint.
  stop_grace_period: 90s
  # Podman's defaults can exceed the machine's limits.
  ulimits: &limits {nofile: 4096, nproc: 4096}
  # A container can't apply /etc/sysctl.d itself.
  sysctls:
    @for(var file : cluster.hosts().get(0).files())
    @if(file.path().startsWith("/etc/sysctl.d/"))
    @for(var line : file.content().lines().filter((one) -> one.startsWith("net.")).toList())
    ${line.replace(" = ", ": ")}
    @endfor
    @endif
    @endfor
${""}
services:
  @for(var host : cluster.hosts())
  ${host.name()}:
    <<: *host
    hostname: ${host.name()}
    networks: {lan: {ipv4_address: ${host.address()}}}
    volumes: [".:/demo:ro,z", "shared:/shared"${host.postgresql() ? ", \"" + host.name() + "-data:/var/lib/postgresql\"" : ""}${host.view().is(Role.ETCD) ? ", \"" + host.name() + "-etcd:/var/lib/etcd\"" : ""}]
  @endfor
  client:
    build: .
    image: localhost/pg-ha-demo:${id}
    pull_policy: never
    command: [python3, -u, /demo/watch.py]
    environment:
      HOSTS: ${String.join(" ", cluster.hosts().stream().map((host) -> host.name()).toList())}
      CONNECTION: ${cluster.entryPoint().libpq(cluster.entryPoint().libpqTimeouts())}
      RELAYS: "${cluster.vip()}:${cluster.writePort()}${read == null ? "" : " " + cluster.vip() + ":" + read.port()}"
      # The expected and the longest outage in seconds, for a client that reconnects at once.
      @for(var scenario : java.util.stream.Stream.of(Scenario.LEADER_POWEROFF, Scenario.LB_POWEROFF, Scenario.SWITCHOVER).filter((one) -> one.concerns(cluster.plan().shape())).toList())
      ${scenario.name()}: ${Math.round(cluster.forecast(scenario).expected())} ${(long) Math.ceil(cluster.forecast(scenario).worst())}
      @endfor
    ports: ["127.0.0.1:15432:${cluster.writePort()}"${read == null ? "" : ", \"127.0.0.1:15433:" + read.port() + "\""}]
    stop_grace_period: 10s
    ulimits: *limits
    networks: {lan: {ipv4_address: 192.0.2.200}}
    volumes: [".:/demo:ro,z", "shared:/shared:ro"]

networks:
  # This subnet is reserved for documentation (RFC 5737), so it hides none of your own.
  lan: {ipam: {config: [{subnet: 192.0.2.0/24}]}}

volumes:
  shared:
  @for(var host : cluster.hosts())
  @if(host.postgresql())
  ${host.name()}-data:
  @endif
  @if(host.view().is(Role.ETCD))
  ${host.name()}-etcd:
  @endif
  @endfor
