package dev.pghaadvisor.store;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;

/** Runs {@link ReportsTests} on PostgreSQL. */
@OnPostgres
@Exhaustive
@TimeLimited
class ReportsOnPostgresIT extends ReportsTests {

}
