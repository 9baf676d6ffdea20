package dev.pghaadvisor.store;

/** Runs {@link StoredSchemasTests} on PostgreSQL. */
@OnPostgres
class StoredSchemasOnPostgresIT extends StoredSchemasTests {

}
