package dev.pghaadvisor.store;

import dev.pghaadvisor.support.Exhaustive;

/** Runs {@link StoredSchemasTests} on PostgreSQL. */
@OnPostgres
@Exhaustive
class StoredSchemasOnPostgresIT extends StoredSchemasTests {

}
