package dev.pghaadvisor.review.path;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.MemberList;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;
import dev.pghaadvisor.review.path.Link.State;

/**
 * Who can succeed a leader, under the tags and the replication mode (ha.py,
 * postgresql/sync.py).
 */
record Election(Setup setup, List<ReviewedMember> all) {

	static final String CHECK = "no-failover-candidate";

	Link candidacy(ReviewedMember next, ReviewedMember leader) {
		PatroniFile file = next.own();
		boolean synchronous = this.setup.shared().isSynchronous() && !this.setup.shared().isStandbyCluster();
		Entry noStream = file.at("tags/nostream");
		Entry delay = this.setup.managed(file, "recovery_conf/recovery_min_apply_delay");
		if (!next.promotable()) {
			return barred(next, file.at("tags/nofailover").or(file.at("tags/failover_priority")), "nofailover");
		}
		if (noStream.isOn() && !this.setup.managed(file, "recovery_conf/restore_command").isSet()) {
			return barred(next, noStream, "no-wal");
		}
		if (synchronous && file.noSync().isPresent()) {
			return barred(next, file.noSync(), "not-sync");
		}
		// A chain of replicas that is longer than the cluster is a circle.
		List<ReviewedMember> chain = Stream
			.iterate(source(next, leader), Optional::isPresent, (one) -> source(one.orElseThrow(), leader))
			.limit(this.all.size())
			.map(Optional::orElseThrow)
			.toList();
		if (chain.size() == this.all.size() || chain.stream().anyMatch((one) -> one.own().at("tags/nostream").isOn())
				|| (synchronous && !chain.isEmpty())) {
			return barred(next, file.at("tags/replicatefrom"), synchronous ? "not-sync" : "no-wal")
				.atWorst(State.DOUBTFUL, Need.LIST);
		}
		if (file.at("watchdog/mode").word().startsWith("require") && this.setup.companions()
			.state("watchdog")
			.stream()
			.anyMatch((device) -> device.isOff() && next.has(device.line()))) {
			return barred(next, file.at("watchdog/mode"), "no-watchdog");
		}
		return (noStream.isOn() || !delay.word().matches("(0\\D*)?"))
				? barred(next, noStream.isOn() ? noStream : delay, "behind").atWorst(State.DOUBTFUL, Need.LIST)
				: Link.NONE;
	}

	/** The other replica that a member streams from. */
	private Optional<ReviewedMember> source(ReviewedMember member, ReviewedMember leader) {
		return this.all.stream()
			.filter((other) -> other != member && other != leader
					&& other.name().equals(member.own().at("tags/replicatefrom").word()))
			.findFirst();
	}

	/** Two files don't prove that the cluster has no third member. */
	private Link barred(ReviewedMember member, Entry tag, String why) {
		return Link
			.of(Lane.REPLICATION, Program.POSTGRESQL, CHECK, member.name(),
					tag.line().or(this.setup.list().map(MemberList::header).orElse(Line.NONE)))
			.faulty(this.setup.size() > 0 || this.all.size() > 2
					|| this.all.stream().noneMatch(ReviewedMember::promotable), why, Line.NONE);
	}

}
