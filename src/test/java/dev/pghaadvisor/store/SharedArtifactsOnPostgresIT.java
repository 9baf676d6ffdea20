package dev.pghaadvisor.store;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;

/** Runs {@link SharedArtifactsTests} on PostgreSQL. */
@OnPostgres
@Exhaustive
@TimeLimited
class SharedArtifactsOnPostgresIT extends SharedArtifactsTests {

}
