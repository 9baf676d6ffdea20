package dev.pghaadvisor.store;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;

/** Runs {@link StoredSchemasTests} on PostgreSQL. */
@OnPostgres
@Exhaustive
@TimeLimited
class StoredSchemasOnPostgresIT extends StoredSchemasTests {

}
