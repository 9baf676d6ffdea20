package dev.pghaadvisor.store;

/** Runs {@link SharedArtifactsTests} on PostgreSQL. */
@OnPostgres
class SharedArtifactsOnPostgresIT extends SharedArtifactsTests {

}
