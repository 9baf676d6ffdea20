package dev.pghaadvisor.store;

/** Runs {@link ReportsTests} on PostgreSQL. */
@OnPostgres
class ReportsOnPostgresIT extends ReportsTests {

}
