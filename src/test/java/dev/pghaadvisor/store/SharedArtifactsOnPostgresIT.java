package dev.pghaadvisor.store;

import dev.pghaadvisor.lab.Exhaustive;

/** Runs {@link SharedArtifactsTests} on PostgreSQL. */
@OnPostgres
@Exhaustive
class SharedArtifactsOnPostgresIT extends SharedArtifactsTests {

}
