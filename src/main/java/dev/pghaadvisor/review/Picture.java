package dev.pghaadvisor.review;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.review.check.Impact;
import dev.pghaadvisor.review.config.ConfigTopic;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;
import dev.pghaadvisor.review.path.Link.State;
import dev.pghaadvisor.text.Message;

/** The cluster as the review understood it: its paths, and the failure of each host. */
public record Picture(List<Path> paths, List<Host> hosts) {

	/** The programs that one kind of connection passes. */
	public record Path(Lane lane, List<Stop> stops) {
	}

	/**
	 * @param targets each host or port, with the state of the weakest link to it
	 */
	public record Stop(Message title, State state, Map<String, State> targets) {
	}

	/**
	 * @param runs the programs that the files place on it
	 */
	public record Host(String name, List<Message> runs, State state, Message outcome) {
	}

	static Picture of(ReviewedCluster cluster) {
		List<Path> paths = new ArrayList<>();
		for (Lane lane : EnumSet.complementOf(EnumSet.of(Lane.READ))) {
			List<Stop> stops = Stream.of(Program.values())
				.flatMap((program) -> stop(cluster, lane, program).stream())
				.toList();
			if (stops.stream().anyMatch((stop) -> stop.state() != State.UNKNOWN || !stop.targets().isEmpty())
					|| (lane == Lane.WRITE && !stops.isEmpty())) {
				paths.add(new Path(lane, stops));
			}
		}
		QuestionVerdict answer = new FailoverAnswer(cluster).answer();
		// Something else than a link can decide the answer, and then it does for all
		// members.
		State front = answer.isGood() ? State.SOUND : State.UNKNOWN;
		boolean shown = cluster.wiring().losses().stream().anyMatch((loss) -> loss.weakest().state() == State.BROKEN);
		State all = answer.isBad() ? State.BROKEN : front;
		State least = shown ? State.SOUND : all;
		return new Picture(paths,
				cluster.wiring().losses().stream().filter((loss) -> !loss.host().equals("?")).map((loss) -> {
					boolean onlyDcs = loss.programs().equals(Set.of(Program.DCS));
					State state = onlyDcs ? loss.weakest().state()
							: worse(loss.isMember() ? least : front, loss.weakest().state());
					return new Host(loss.host(),
							loss.programs().stream().sorted().map((program) -> title(cluster, program)).toList(), state,
							Message.of("picture." + (onlyDcs ? "dcs." : "member.")
									+ ((state == State.DOUBTFUL) ? State.UNKNOWN : state).id(), cluster.dcs()));
				}).toList());
	}

	private static Optional<Stop> stop(ReviewedCluster cluster, Lane lane, Program program) {
		// Losing a host is no link, so the hosts show it.
		List<Link> links = cluster.wiring()
			.links()
			.stream()
			.filter((link) -> link.lane() == lane && link.program() == program
					&& !link.check().matches("dcs-no-majority|etcd-too-few-members"))
			.toList();
		Map<String, State> targets = new LinkedHashMap<>();
		links.stream()
			.filter((link) -> !link.to().matches("[?]?"))
			.forEach((link) -> targets.merge(link.to(), link.state(), Picture::worse));
		return Stream
			.concat(links.stream().map(Link::state),
					links.stream()
						.limit(1)
						.map((link) -> (lane == Lane.WRITE) ? ofFindings(cluster, program) : State.SOUND))
			.reduce(Picture::worse)
			.map((state) -> new Stop(title(cluster, program), state, targets));
	}

	/** A program can also stop writes although its addresses are right. */
	private static State ofFindings(ReviewedCluster cluster, Program program) {
		Set<ConfigTopic> topics = switch (program) {
			case VIP -> Set.of(ConfigTopic.KEEPALIVED, ConfigTopic.VIP_MANAGER);
			case HAPROXY -> Set.of(ConfigTopic.HAPROXY);
			case PGBOUNCER -> Set.of(ConfigTopic.PGBOUNCER);
			default -> Set.of();
		};
		return cluster.verdicts()
			.values()
			.stream()
			.filter((one) -> topics.contains(one.check().topic()))
			.map((one) -> one.causing(Impact.NO_WRITES).isPresent() ? State.BROKEN
					: one.causing(Impact.DOUBT).isPresent() ? State.DOUBTFUL : State.SOUND)
			.reduce(State.SOUND, Picture::worse);
	}

	private static Message title(ReviewedCluster cluster, Program program) {
		return Message.of("picture.program." + program.id(), cluster.setup().otherDcs().orElse("etcd"));
	}

	private static State worse(State one, State other) {
		return (one.compareTo(other) > 0) ? one : other;
	}

}
