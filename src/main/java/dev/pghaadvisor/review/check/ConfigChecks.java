package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All checks. Among equal findings, the earlier check comes first. */
public final class ConfigChecks {

	public static final List<ConfigCheck> ALL = Stream
		.of(StateChecks.ALL, PlacementChecks.ALL, MemberChecks.ALL, LinkChecks.ALL, HaproxyChecks.ALL,
				KeepalivedChecks.ALL, HostingChecks.ALL, EtcdChecks.ALL, FailoverChecks.ALL, BackupChecks.ALL,
				PostgresChecks.ALL, AccessChecks.ALL, StandbyChecks.ALL, ValueChecks.ALL, VipManagerChecks.ALL,
				PgBouncerChecks.ALL)
		.flatMap(List::stream)
		.toList();

	private ConfigChecks() {
	}

	public static Optional<ConfigCheck> find(String id) {
		return ALL.stream().filter((check) -> check.id().equals(id)).findFirst();
	}

}
