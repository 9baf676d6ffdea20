package dev.pghaadvisor.store;

import dev.pghaadvisor.support.Exhaustive;

/** Runs {@link SharedArtifactsTests} on PostgreSQL. */
@OnPostgres
@Exhaustive
class SharedArtifactsOnPostgresIT extends SharedArtifactsTests {

}
