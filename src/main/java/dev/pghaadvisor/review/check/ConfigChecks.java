package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.ConfigTopic;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Resources;

/** All checks, in the order of {@code review/checks.txt}. */
public final class ConfigChecks {

	private static final Map<String, BiConsumer<Setup, Verdict>> TESTS = Stream
		.of(StateChecks.ALL, SettingChecks.ALL, MemberChecks.ALL, LinkChecks.ALL, HaproxyChecks.ALL, VipChecks.ALL,
				HostingChecks.ALL, EtcdChecks.ALL, FailoverChecks.ALL, BackupChecks.ALL, PostgresChecks.ALL,
				AccessChecks.ALL, StandbyChecks.ALL, PgBouncerChecks.ALL)
		.flatMap((tests) -> tests.entrySet().stream())
		.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

	public static final List<ConfigCheck> ALL = Resources.text("checks.txt")
		.lines()
		.filter((line) -> !line.startsWith("#"))
		.map((line) -> line.split(" +"))
		.map((row) -> new ConfigCheck(row[0], Severity.valueOf(row[1]), Impact.valueOf(row[2]),
				CorrectionMethod.valueOf(row[3]), ConfigTopic.valueOf(row[4]), row[5],
				Objects.requireNonNull(TESTS.get(row[0]), row[0])))
		.toList();

	private ConfigChecks() {
	}

	public static Optional<ConfigCheck> find(String id) {
		return ALL.stream().filter((check) -> check.id().equals(id)).findFirst();
	}

}
