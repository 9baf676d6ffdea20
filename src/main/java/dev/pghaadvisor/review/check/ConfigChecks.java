package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All checks. {@link Ranking} orders their findings. */
public final class ConfigChecks {

	public static final List<ConfigCheck> ALL = Stream
		.of(StateChecks.ALL, PlacementChecks.ALL, HaproxyChecks.ALL, KeepalivedChecks.ALL, MemberChecks.ALL,
				HostingChecks.ALL, EtcdChecks.ALL, FailoverChecks.ALL, BackupChecks.ALL, PostgresChecks.ALL,
				AccessChecks.ALL, StandbyChecks.ALL, ValueChecks.ALL, VipManagerChecks.ALL, PgBouncerChecks.ALL)
		.flatMap(List::stream)
		.toList();

	private ConfigChecks() {
	}

	public static Optional<ConfigCheck> find(String id) {
		return ALL.stream().filter((check) -> check.id().equals(id)).findFirst();
	}

}
