@import dev.pghaadvisor.component.cluster.patroni.Patroni
@import dev.pghaadvisor.bundle.view.HostView
@param HostView host
#!/bin/sh
# Patroni runs this once as postgres, on the first leader. "$1" is the connection string.
set -eu

@if(host.platform().installed())
psql -X -q -v ON_ERROR_STOP=1 -d "$1" -f ${Patroni.SUPERUSER} -o /dev/null
@else
psql -X -q -v ON_ERROR_STOP=1 -d "$1" -o /dev/null <<'SQL'
@template.cluster.patroni.superuser(host = host)SQL
@endif
${""}
# psql reads the password itself, so that the password never appears in a command line or log.
psql -X -q -v ON_ERROR_STOP=1 -d "$1" <<'SQL'
\set password `cat /etc/patroni/application_password`
SET log_statement = 'none';
SET log_min_error_statement = 'panic';
SET log_min_duration_statement = -1;
SET password_encryption = 'scram-sha-256';
CREATE ROLE "${host.applicationUser()}" LOGIN PASSWORD :'password';
CREATE DATABASE "${host.database()}" OWNER "${host.applicationUser()}";
REVOKE ALL ON DATABASE "${host.database()}" FROM PUBLIC;
SQL
@if(host.addOns().pooled() && host.platform().installed())
/usr/local/sbin/pg-ha-pooler setup
@endif
@if(host.addOns().monitoring())
/usr/local/sbin/pg-ha-metrics setup
@endif
