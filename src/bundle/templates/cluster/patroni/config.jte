@import dev.pghaadvisor.component.addons.Reporting
@import dev.pghaadvisor.component.addons.Backups
@import dev.pghaadvisor.component.entry.Pooler
@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.plan.shape.Role
@import dev.pghaadvisor.bundle.view.HostView
@import dev.pghaadvisor.bundle.view.Member
@import dev.pghaadvisor.bundle.view.Value
@import dev.pghaadvisor.plan.FailoverLimits
@import dev.pghaadvisor.plan.Rebuild
@import dev.pghaadvisor.plan.settings.Watchdog
@import dev.pghaadvisor.component.cluster.patroni.DynamicSettings
@import dev.pghaadvisor.component.cluster.patroni.StrictMode
@import dev.pghaadvisor.plan.HbaRule
@import dev.pghaadvisor.plan.TemporaryFiles
@import dev.pghaadvisor.bundle.view.TlsFiles
@param HostView host
@param DynamicSettings dynamic
@param Rebuild rebuild
!{Watchdog watchdog = host.plan().watchdog();}
# Patroni on ${host.name()}. The passwords are in /etc/patroni_env.conf, which prepare.sh creates.
scope: ${host.yaml(host.cluster())}
namespace: ${host.etcd().namespace()}
name: ${host.yaml(host.name())}

# Settings that all members share. Patroni stores these settings in etcd, and ${host.platform().installed() ? "site.yml updates them from this\n# file" : "only reads them here once. Change\n# them with patronictl edit-config"}.
bootstrap:
  dcs:
    @for(Value value : dynamic.failover())
    ${value.comment(4)}
    @if(host.plan().synchronous().strict() && host.platform().installed() && value.name().equals("primary_start_timeout") && value.text().equals("0"))
    # pg-ha-strict.service sets ${FailoverLimits.RESTART} while commits don't wait or fewer than two replicas stream, and 0 afterwards.
    @elseif(host.plan().synchronous().strict() && host.platform().installed() && value.name().equals("maximum_lag_on_failover") && host.plan().maximumLagOnFailover() > FailoverLimits.LAG)
    # pg-ha-strict.service sets ${FailoverLimits.LAG} while commits don't wait, and restores this value afterwards.
    @endif
    ${value.name()}: ${value.text()}
    @endfor
    # If etcd is unreachable, the leader keeps its role as long as every other member acknowledges
    # it.
    failsafe_mode: true
    @if(!host.plan().shape().single())
    # Never promote a member on an earlier timeline. A former leader that isn't rewound yet can have the most WAL,
    # although it lacks every commit since the failover.
    check_timeline: true
    @endif
    @for(Value value : dynamic.replication())
    ${value.comment(4)}
    ${value.name()}: ${value.text()}
    @endfor
    @if(host.second())
    # This cluster starts as a copy of the first one. After that, promote.yml decides which of the two follows.
    standby_cluster:
      host: ${String.join(",", host.otherSite())}
      port: ${Ports.POSTGRESQL}
      primary_slot_name: ${dev.pghaadvisor.plan.OtherSite.SLOT}
      # This site's own backups and their WAL don't cover the time when the other site leads.
      create_replica_methods: [basebackup]
      restore_command: /bin/false
    @endif
    @if(!host.plan().inventory().logicalSlots().isEmpty())
    # Patroni creates these slots on the leader and keeps a copy on each replica. Patroni ignores managed_by${host.platform().installed() ? ", which\n    # tells pg-ha-cluster to remove a slot that is no longer listed here" : ""}.
    slots:
      @for(var slot : host.plan().inventory().logicalSlots())
      ${host.yaml(slot.name())}: {type: logical, database: ${host.yaml(slot.database())}, plugin: ${slot.plugin()}, managed_by: pg-ha}
      @endfor
    @endif
    postgresql:
      # A former leader rejoins using pg_rewind instead of a full clone. pg_rewind needs the data checksums that are
      # enabled under initdb below.
      @if(host.paired())
      # If a rewind fails, Patroni deletes the member's data and clones the leader. A standby would do both to match
      # the other site, even an empty one. So the playbooks turn both settings off in whichever site is the standby.
      # Don't repeat them in the postgresql section below, which overrides etcd.
      use_pg_rewind: ${!host.second()}
      remove_data_directory_on_rewind_failure: ${!host.second()}
      @else
      use_pg_rewind: true
      @endif
      use_slots: true
      parameters:
        @for(Value value : host.sharedSettings())
        ${value.comment(8)}
        ${value.name()}: ${value.yaml()}
        @endfor
        # Temporary files share the disk with WAL, and this limit ends most queries that would fill it. The value is
        # half of the planned space beside the data, divided among a query's processes. Parallel joins can use more, and
        # temporary tables don't count. Only a new cluster gets this value. To set another, add it to your own settings
        # in answers.yaml.
        ${TemporaryFiles.SETTING}: ${TemporaryFiles.limit(host.plan())}
  initdb:
  - encoding: UTF8
  - locale: ${host.plan().inventory().locale().name()}
  @if(!host.plan().inventory().locale().builtIn())
  # Keep the log in English, so that you can search for its messages.
  - lc-messages: C.UTF-8
  @endif
  - data-checksums
  # Runs once to create the application's role and database.
  post_bootstrap: /etc/patroni/post_bootstrap.sh

restapi:
  # Requests that change the cluster need the password in
  # /etc/patroni_env.conf${host.tls() ? " and a certificate from this CA" : ""}. Read-only requests need
  # no credentials.
  listen: ${host.probedEverywhere() ? "0.0.0.0" : host.address()}:${Ports.PATRONI}
  connect_address: ${host.address()}:${Ports.PATRONI}
  @if(host.tls())
  certfile: ${TlsFiles.HOST}
  cafile: ${TlsFiles.AUTHORITY}
  verify_client: optional
  @endif


@if(host.tls())

# This member and patronictl use this certificate and CA to connect to the other members' APIs.
ctl:
  cacert: ${TlsFiles.AUTHORITY}
  certfile: ${TlsFiles.HOST}
@endif


@if(host.etcdV2())
# Use the v2 API. With v3, this Patroni version writes the leader lock without first checking its current value. A
# former leader could take the lock back, and the transactions committed in the meantime would be lost.
etcd:
@else
# Patroni 4.0.7 can mistake an etcd election for a lost leader lock and restart PostgreSQL on a healthy leader. The
# bug is fixed in 4.0.9 and 4.1.3${host.platform().installed() ? " (see TROUBLESHOOTING.md)" : ""}.
etcd3:
@endif
  hosts:
  @for(var endpoint : host.etcd().endpoints())
  - ${endpoint.hostAndPort()}
  @endfor
  @if(host.etcd().tls())
  protocol: https
  @endif
  @if(host.etcd().existing())
  # The login and certificates for this etcd come from /etc/patroni/etcd/environment, which prepare.sh creates.
  @elseif(host.tls())
  cacert: ${TlsFiles.ETCD_CA}
  cert: ${TlsFiles.ETCD}
  @endif


postgresql:
  @if(host.everyAddress())
  # Listen on all addresses, because
  # ${host.plan().shape().entry().balanced() ? "some load balancers forward packets without changing the destination address" : "the VIP moves with the leader"}.
  # pg_hba and the firewall restrict access.
  listen: 0.0.0.0:${Ports.POSTGRESQL}
  @else
  listen: ${host.address()},127.0.0.1:${Ports.POSTGRESQL}
  @endif
  connect_address: ${host.address()}:${Ports.POSTGRESQL}
  data_dir: ${host.postgresDataDir()}
  bin_dir: ${host.platform().binDir()}
  # Start cloning a new replica immediately. Otherwise pg_basebackup waits for a spread checkpoint,
  # which takes minutes.
  basebackup:
  - checkpoint: fast
  @if(rebuild.isAtMaxRate())
  # Use the highest rate that pg_basebackup accepts. The rest of the ${rebuild.network()} between these hosts is
  # left for etcd, replication and applications.
  @else
  # Use half of the ${rebuild.network()} between these hosts. The other half is left for etcd, replication and
  # applications.
  @endif
  - max-rate: ${rebuild.maxRate()}
  @if(host.plan().synchronous().strict())
  # With a slot, pg_basebackup would confirm commits while no replica streams, although an unfinished clone can't take
  # over (PostgreSQL, receivelog.c, ReceiveXlogStream). The slot that Patroni keeps for this member retains the WAL.
  - no-slot
  @endif
  @if(host.addOns().backedUp())
  # pg_basebackup fails at a damaged page, which would leave a restored leader without replicas.
  # pg-ha-backup.service checks the pages of each clone instead.
  - no-verify-checksums
  @endif
  pgpass: ${host.platform().paths().home()}/.pgpass-patroni
  # The superuser only connects through the socket, so it needs no password.
  use_unix_socket: true
  # An election reads this member's timeline, which must also work if its data has an earlier password.
  use_unix_socket_repl: true
  authentication:
    superuser:
      username: postgres
    replication:
      username: replicator
      @if(host.tls())
      # Verify the leader's certificate before sending the password.
      sslmode: verify-full
      sslrootcert: ${TlsFiles.AUTHORITY}
      @endif
    rewind:
      username: rewind_user
      @if(host.tls())
      sslmode: verify-full
      sslrootcert: ${TlsFiles.AUTHORITY}
      @endif
  @if(!host.paired())
  # If a second failover interrupts a rewind, PostgreSQL can't start from the partly rewound data. The WAL needed
  # for another rewind might also be gone. Without this setting, the member would be stuck in "starting". With
  # this setting, Patroni rebuilds the member after any failed rewind, even one caused by stopping Patroni
  # (patroni, rewind.py, execute). Don't stop Patroni while its log shows "running pg_rewind".
  remove_data_directory_on_rewind_failure: true
  @if(host.addOns().backedUp())
  # A replica sometimes skips the backup repository, but the next leader needs it to choose an unused timeline.
  pre_promote: /bin/sh -c "rm -f ${Backups.skipMarkers(host)} || true"
  @endif
  @else
  # Don't promote this member after the other site has taken over.
  pre_promote: /usr/local/sbin/pg-ha-may-promote
  @endif
  @if(host.plan().synchronous().strict())
  # Keeps ${StrictMode.SETTING} in effect, so that a new leader's first commits wait for a replica too.
  # Patroni would remove that setting from the parameters below. These callbacks replace any that are stored in etcd.
  callbacks:
    @for(String action : new String[] {"on_start", "on_restart", "on_reload", "on_role_change"})
    ${action}: ${StrictMode.CALLBACK} ${host.postgresDataDir()}
    @endfor
  @endif
  parameters:
    unix_socket_directories: /var/run/postgresql
    @if(host.platform().enterpriseLinux() && host.plan().inventory().ownSettings().stream().noneMatch((own) -> own.name().matches("logging_collector|log_(destination|directory|filename)")))
    # PGDG's RPM turns this on, which sends PostgreSQL's errors to the data directory instead of journalctl -u patroni.
    logging_collector: "off"
    @endif
    @if(Reporting.isOn(host))
    # Pause replay instead of cancelling reporting queries. WAL accumulates on this host during the pause, but
    # the leader's tables don't bloat.
    max_standby_streaming_delay: ${Reporting.LONGEST}h
    max_standby_archive_delay: ${Reporting.LONGEST}h
    hot_standby_feedback: "off"
    @endif
    @for(Value value : host.localSettings())
    @if(!Reporting.isOn(host) || !value.name().matches("max_standby_.*_delay|hot_standby_feedback"))
    ${value.comment(4)}
    ${value.name()}: ${value.yaml()}
    @endif
    @endfor
  @if(host.addOns().backedUp())
  @if(host.platform().installed())
  # Build replicas from the backup repository, which keeps load off the leader. If there is no usable backup, clone
  # from the leader.
  create_replica_methods: [pgbackrest, basebackup]
  pgbackrest:
    command: /usr/local/sbin/pg-ha-restore replica
  @endif
  # Fetch WAL that the leader no longer has.
  recovery_conf:
    restore_command: ${Backups.WAL} get %f %p
  @endif
  pg_ident:
  # Patroni runs as the system user postgres.
  - patroni postgres replicator
  @if(host.addOns().pooled())
  # PgBouncer runs as the system user postgres.
  - pooler postgres ${Pooler.AUTH_USER}
  @endif
  # The first match wins. Connections that match no line are rejected.
  pg_hba:
  @for(HbaRule rule : host.hba())
  # ${rule.because()}
  - ${rule.line()}
  @endfor
  @for(String line : host.ownHba())
  # You added this line.
  - ${host.yaml(line)}
  @endfor


watchdog:
  @if(watchdog == Watchdog.NONE)
  # Patroni uses a watchdog device if one exists and the postgres user can open it. This bundle
  # doesn't load a watchdog driver.
  @else
  ${host.chosen("watchdog", Watchdog.CHOICE).comment(2)}
  @endif
  mode: "${watchdog.mode()}"
  device: /dev/watchdog
  safety_margin: ${Watchdog.MARGIN}

tags:
  @if(Reporting.isOn(host))
  # The reporting replica lags on purpose. This replica only serves reporting queries and never becomes the leader.
  # Patroni doesn't choose it as a synchronous replica.
  @endif
  nofailover: ${Reporting.isOn(host)}
  noloadbalance: ${Reporting.isOn(host)}
  clonefrom: false
  nosync: ${Reporting.isOn(host)}
