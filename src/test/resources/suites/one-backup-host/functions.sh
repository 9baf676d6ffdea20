. "$suites/standby.sh"

# lose_table NAME: creates and drops a table, and prints a time at which it existed.
lose_table() { sql "CREATE TABLE $1 AS SELECT generate_series(1, 1000) AS id"; now; sql "DROP TABLE $1"; }
has_table() { says '^1000$' sql "SELECT count(*) FROM $1"; }
