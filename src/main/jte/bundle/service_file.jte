@param dev.pghaadvisor.bundle.Cluster cluster
!{var entry = cluster.entryPoint();}
!{var ca = "/etc/ssl/" + cluster.name() + "-ca.crt";}
!{var settings = entry.libpqHosts((site) -> site.unpooled().port()) + " " + entry.libpqTimeouts() + " target_session_attrs=read-write" + entry.libpqTls().replace("secrets/ca.crt", ca);}
### Applications without a connection string

Zabbix, MediaWiki and many others have no setting for keepalives and timeouts, but libpq also reads them from a service file. Save this as `/etc/pg_service.conf` on the application's server${cluster.tls() ? ", and `secrets/ca.crt` as `" + ca + "`" : ""}. The application's user must be able to read ${cluster.tls() ? "both" : "it"}.

    [${cluster.name()}]
    ${settings.replace(" ", "\n    ")}

@if(cluster.addOns().pooled())
This port bypasses the pooler, because such applications keep settings in their sessions.

@endif
Run `systemctl edit zabbix-server`, or `systemctl edit apache2` for PHP in Apache. Add these lines, and restart that service:

    [Service]
    Environment=PGSERVICEFILE=/etc/pg_service.conf PGSERVICE=${cluster.name()}

Cron jobs and maintenance scripts need the same two variables. For PHP-FPM, set them with `env[NAME]` in the pool's file.

Enter the database, user and password in the application. Its own host, port and TLS settings override the file.

- **Zabbix server:** set `DBHost=` without a value, and leave out `DBPort` and `DBTLSConnect`. Zabbix keeps its values in memory during an outage, and tries to reconnect every 10 s.
- **Zabbix frontend:** set `$DB['SERVER'] = ''` and `$DB['PORT'] = '0'` in `zabbix.conf.php`, and leave `$DB['ENCRYPTION']` off. This wasn't tested in the lab.
- **MediaWiki:** enter the file's `host` and `port`, and leave `$wgDBssl` off.${settings.contains(",") ? " A list of hosts wasn't tested with MediaWiki." : ""}
