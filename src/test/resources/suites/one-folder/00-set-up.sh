deploy
superuser "$(leader)" 'CREATE EXTENSION postgis'
PGDATABASE=postgres sql 'CREATE DATABASE made'
PGDATABASE=made sql 'CREATE TABLE own (id int)'
