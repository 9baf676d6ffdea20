package dev.pghaadvisor.store;

import dev.pghaadvisor.support.Exhaustive;

/** Runs {@link ReportsTests} on PostgreSQL. */
@OnPostgres
@Exhaustive
class ReportsOnPostgresIT extends ReportsTests {

}
