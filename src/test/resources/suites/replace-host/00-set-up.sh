deploy
sql 'CREATE TABLE kept AS SELECT generate_series(1, 500000) AS id'
superuser "$(leader)" 'CREATE EXTENSION postgis'
PGDATABASE=postgres sql 'CREATE DATABASE made'
PGDATABASE=made sql 'CREATE TABLE own (id int)'
