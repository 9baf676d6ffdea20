package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Shared;

/** Checks how a standby cluster follows its source. */
final class StandbyChecks {

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("standby-slot-missing", StandbyChecks::slot,
			"standby-source-unsafe", StandbyChecks::source);

	private StandbyChecks() {
	}

	private static boolean streams(Setup setup, Verdict verdict) {
		boolean streams = verdict.given(setup.shared().whole(), Need.SHOW_CONFIG)
				&& setup.shared().at("standby_cluster/host").isSet();
		if (!streams) {
			verdict.skip();
		}
		return streams;
	}

	private static List<Setup> sources(Setup setup) {
		return setup.neighbours().stream().filter((other) -> !other.shared().isStandbyCluster()).toList();
	}

	private static void slot(Setup setup, Verdict verdict) {
		if (!streams(setup, verdict)) {
			return;
		}
		Entry standby = setup.shared().at("standby_cluster");
		Entry slot = standby.at("primary_slot_name");
		String corrected = "standby_cluster:\n  primary_slot_name: standby_site\n# In the source cluster:\nslots:\n  standby_site:\n    type: physical";
		List<Shared> sources = sources(setup).stream().map(Setup::shared).toList();
		if (!slot.isSet() && !standby.at("restore_command").isSet()) {
			verdict.found(standby.line().keyOnly(), corrected);
		}
		// The slot is usually added after the source's bootstrap.
		else if (slot.isSet()
				&& sources.stream().noneMatch((source) -> source.at("slots").map().containsKey(slot.text()))
				&& verdict.given(sources.stream().anyMatch((source) -> source.live() && source.whole()),
						Need.SOURCE_CLUSTER)) {
			verdict.found(slot.line(), corrected);
		}
	}

	private static void source(Setup setup, Verdict verdict) {
		if (!streams(setup, verdict)) {
			return;
		}
		Entry host = setup.shared().at("standby_cluster/host");
		String port = String.valueOf(setup.shared().at("standby_cluster/port").number(5432));
		for (Setup source : verdict.given(sources(setup), Need.SOURCE_CLUSTER)) {
			// Another port on a member can be a proxy, and one server has no other
			// leader.
			if (source.databaseHosts().contains(host.word())
					&& source.members()
						.stream()
						.anyMatch((member) -> Set.of("", port).contains(member.address().port()))
					&& source.size() != 1 && (source.etcdMembers() != 1 || source.members().size() > 1)) {
				verdict.because("cause.one-source")
					.found(host.line(),
							"patronictl edit-config -s 'standby_cluster.host=<all members of the source, with commas>'");
			}
			for (PatroniFile own : setup.patroni()) {
				if (source.patroni().stream().anyMatch((other) -> sharesKeys(own, other))) {
					verdict.because("cause.same-scope")
						.found(Severity.DATA_LOSS, own.at("scope").line(), "scope: <another name than the source's>");
				}
				if (source.shared().isSynchronous() && source.memberHosts().contains(own.at("name").word())) {
					verdict.because("cause.same-name")
						.found(Severity.DATA_LOSS, own.at("name").line(), "name: <a name that the source doesn't use>");
				}
			}
		}
	}

	private static boolean sharesKeys(PatroniFile own, PatroniFile other) {
		return own.at("scope").isSet() && own.at("scope").text().equals(other.at("scope").text())
				&& own.namespace().equals(other.namespace())
				&& own.dcsEndpoints().remoteAddresses().limit(9).anyMatch(other.dcsEndpoints().addresses()::contains);
	}

}
