package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.MemberList;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Shared;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.path.ReviewedMember;

/** Checks what {@code patronictl list} shows. */
final class StateChecks {

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("cluster-paused", StateChecks::paused,
			"no-failover-candidate", StateChecks::candidates, "member-unhealthy", StateChecks::health);

	private StateChecks() {
	}

	private static void paused(Setup setup, Verdict verdict) {
		Line line = setup.shared().at("pause").isOn() ? setup.shared().at("pause").line()
				: setup.list().map(MemberList::maintenance).orElse(Line.NONE);
		if (line != Line.NONE) {
			verdict.found(line, "patronictl resume");
		}
		verdict.given(setup.list().isPresent() || (setup.shared().live() && setup.shared().whole()), Need.LIST);
	}

	private static void candidates(Setup setup, Verdict verdict) {
		Optional<MemberList> list = setup.list().filter((table) -> !table.fragment() && !table.rows().isEmpty());
		verdict.follow((link) -> Stream
			.of("nofailover: false", "nostream: false", "nosync: false", "failover_priority: 1", "sync_priority: 1")
			.filter((tag) -> link.caller().text().contains(tag.split(":", 2)[0]))
			.collect(Collectors.joining("\n")));
		if (!verdict.given(list.isPresent(), Need.LIST)) {
			return;
		}
		Shared shared = setup.shared();
		List<String> barred = verdict.wiring()
			.members()
			.stream()
			.filter((one) -> !one.promotable())
			.map(ReviewedMember::name)
			.toList();
		List<MemberList.Row> able = list.orElseThrow()
			.replicas()
			.stream()
			.filter((row) -> row.runs() && !row.barred() && !barred.contains(row.name())
					&& !row.lag().equals("unknown"))
			.filter((row) -> !shared.isSynchronous() || shared.isStandbyCluster() || row.confirms())
			.toList();
		// The table rounds the lag to whole megabytes.
		boolean lagging = able.stream().allMatch((row) -> row.lagInBytes() > shared.maximumLag() + (1 << 19));
		if (able.isEmpty() || (lagging && verdict.given(shared.knows("maximum_lag_on_failover"), Need.SHOW_CONFIG))) {
			verdict.found(list.orElseThrow().header(), "");
		}
	}

	private static void health(Setup setup, Verdict verdict) {
		if (!verdict.given(setup.list().isPresent(), Need.LIST)) {
			return;
		}
		MemberList list = setup.list().orElseThrow();
		Optional<MemberList.Row> leader = list.rows().stream().filter(MemberList.Row::leads).findFirst();
		if (leader.isEmpty() && !list.fragment()) {
			verdict.found(list.header(), "journalctl -u patroni");
		}
		// Before 3.0.4, healthy replicas are "running" too.
		boolean streams = list.rows().stream().anyMatch((row) -> row.state().equals("streaming"))
				|| (setup.versions().knows("patroni") && !setup.versions().isBefore("patroni", 3, 0, 4));
		int timeline = leader.map(StateChecks::timeline).orElse(0);
		for (MemberList.Row row : list.rows()) {
			boolean behind = row.lag().equals("unknown") || (timeline(row) > 0 && timeline(row) < timeline)
					|| (streams && row.state().equals("running"));
			if (!row.runs() || (!row.leads() && behind)) {
				verdict.found(row.line(),
						"journalctl -u patroni" + (row.leads() ? "" : "\npatronictl reinit <cluster> <member>"));
			}
		}
	}

	private static int timeline(MemberList.Row row) {
		return row.timeline().matches("\\d{1,9}") ? Integer.parseInt(row.timeline()) : 0;
	}

}
