#!/bin/sh
# Patroni runs this once as postgres, on the first leader. "$1" is the connection string.
set -eu

psql -X -q -v ON_ERROR_STOP=1 -d "$1" -f /etc/patroni/superuser.sql -o /dev/null

# psql reads the password itself, so that the password never appears in a command line or log.
psql -X -q -v ON_ERROR_STOP=1 -d "$1" <<'SQL'
\set password `cat /etc/patroni/application_password`
SET log_statement = 'none';
SET log_min_error_statement = 'panic';
SET log_min_duration_statement = -1;
SET password_encryption = 'scram-sha-256';
CREATE ROLE "app" LOGIN PASSWORD :'password';
CREATE DATABASE "app" OWNER "app";
REVOKE ALL ON DATABASE "app" FROM PUBLIC;
SQL
