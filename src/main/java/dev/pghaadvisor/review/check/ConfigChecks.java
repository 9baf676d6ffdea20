package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All checks. Among findings of one severity, earlier checks are shown first. */
public final class ConfigChecks {

	public static final List<ConfigCheck> ALL = Stream
		.of(StateChecks.ALL, PlacementChecks.ALL, HaproxyChecks.ALL, KeepalivedChecks.ALL, MemberChecks.ALL,
				EtcdChecks.ALL, FailoverChecks.ALL, PostgresChecks.ALL, PgBouncerChecks.ALL)
		.flatMap(List::stream)
		.toList();

	private ConfigChecks() {
	}

	public static Optional<ConfigCheck> find(String id) {
		return ALL.stream().filter((check) -> check.id().equals(id)).findFirst();
	}

}
