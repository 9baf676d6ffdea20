package dev.pghaadvisor.review;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.review.QuestionVerdict.Question;
import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.review.check.ConfigChecks;
import dev.pghaadvisor.review.check.Impact;
import dev.pghaadvisor.review.check.Quote;
import dev.pghaadvisor.review.config.ConfigTopic;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.review.path.Link.State;
import dev.pghaadvisor.review.path.ReviewedMember;
import dev.pghaadvisor.review.path.Wiring;
import dev.pghaadvisor.text.Message;

/**
 * Decides whether writes resume by themselves after the leader's host fails. The path
 * comes from {@link Wiring}. Findings that aren't about a link declare their own
 * {@link Impact}.
 *
 * <p>
 * These are conditions of a Yes, not reasons for a No: a single HAProxy host, a missing
 * check script in front of HAProxy, a required watchdog, pre_promote and login options.
 * An unknown line off the path, such as on HAProxy's statistics page, only counts if it
 * looks like a typo. pgBackRest's links count for the restore, not for the failover.
 */
record FailoverAnswer(ReviewedCluster cluster) {

	/** What prevents a failover, or might, and the check that reports it. */
	record Obstacle(String check, QuestionVerdict answer) {
	}

	/** Returns whether writes don't follow a new leader, even in a switchover. */
	boolean isStranded() {
		return finding(Impact.NO_WRITES).isPresent()
				|| (weakest().state() == State.BROKEN && !weakest().why().equals("majority"));
	}

	/**
	 * In front of HAProxy, a failed host loses the virtual IP whatever its check does.
	 */
	boolean survivesHost() {
		return obstacle().map(Obstacle::check)
			.filter((id) -> !id.matches("vip-(\\w+-ineffective|script-user)") || this.cluster.setup().isDirect())
			.isEmpty();
	}

	/**
	 * A rejected line comes first, unless something else is sure to stop the failover.
	 */
	Optional<Obstacle> obstacle() {
		return link(State.BROKEN).filter((link) -> link.check().equals(Link.REJECTED))
			.or(() -> finding(Impact.NO_WRITES))
			.or(() -> finding(Impact.NO_FAILOVER).filter((no) -> this.cluster.setup().isDemo()))
			.or(() -> link(State.BROKEN))
			.or(() -> finding(Impact.NO_FAILOVER))
			.or(() -> link(State.DOUBTFUL))
			.or(() -> finding(Impact.DOUBT));
	}

	private Link weakest() {
		return this.cluster.wiring().failover();
	}

	private Optional<Obstacle> finding(Impact impact) {
		boolean certain = impact.compareTo(Impact.DOUBT) < 0;
		return ConfigChecks.ALL.stream()
			.flatMap((check) -> this.cluster.verdict(check.id())
				.causing(impact)
				.stream()
				.map((place) -> new Obstacle(check.id(),
						answer(certain ? Reply.NO : Reply.UNKNOWN, certain ? "because.finding" : "because.doubt",
								check.title())
							.quoting(List.of(new Quote(place.file(), place.line(), place.text()))))))
			.findFirst();
	}

	private Optional<Obstacle> link(State state) {
		if (weakest().state() != state) {
			return Optional.empty();
		}
		Link link = this.cluster.wiring().blame().cause(weakest());
		Message title = this.cluster.verdict(link.check()).check().title();
		QuestionVerdict answer = link.why().equals("majority")
				? answer(Reply.NO,
						link.check().equals("etcd-too-few-members") ? "because.etcd-too-small"
								: "because.dcs-with-leader",
						this.cluster.dcs(), link.to())
				: answer(Reply.NO, "because.link", title, link.reason());
		if (state != State.BROKEN || (link.check().equals(Link.REJECTED) && link.state() != State.BROKEN)) {
			answer = answer(Reply.UNKNOWN, link.check().matches("config-rejected|no-failover-candidate")
					? "because.line-doubt" : "because.link-doubt", title, link.reason());
		}
		List<Wiring.Loss> losses = this.cluster.wiring().losses();
		List<String> fatal = losses.stream()
			.filter((loss) -> loss.isMember() && loss.weakest().state() == State.BROKEN)
			.map(Wiring.Loss::host)
			.toList();
		boolean some = !fatal.isEmpty() && fatal.size() < this.cluster.wiring().members().size();
		return Optional.of(new Obstacle(link.check(),
				answer.providedIf(some, "provided.leaders", String.join(", ", fatal))
					.providedIf(link.why().equals("majority") && this.cluster.setup().otherDcs().isPresent(),
							"provided.listed-servers")
					.quoting(link.lines().stream().map(Quote::of).toList())));
	}

	QuestionVerdict answer() {
		return obstacle().map(Obstacle::answer)
			.or(this::unclear)
			.or(() -> gap().map((need) -> answer(Reply.UNKNOWN, "because.missing", need)))
			.orElseGet(this::promise);
	}

	/** Quotes the line that leaves the answer open, if no further file would help. */
	private Optional<QuestionVerdict> unclear() {
		Link link = weakest();
		return link.need()
			.map((need) -> need.given(this.cluster.setup()))
			.filter((need) -> link.isUnclear() || (link.state() == State.UNKNOWN && !link.lines().isEmpty()
					&& Set.of(Need.LINE, Need.SCRIPT_TEST, Need.SETTING).contains(need)))
			.map((need) -> answer(Reply.UNKNOWN, "because.missing", need.what())
				.quoting(link.lines().stream().map(Quote::of).toList()));
	}

	private Optional<Message> gap() {
		Setup setup = this.cluster.setup();
		Map<Need, Boolean> gaps = new LinkedHashMap<>();
		gaps.put(Need.UNREAD, !Collections.disjoint(setup.companions().unread(), Set.of(ConfigTopic.PATRONI,
				ConfigTopic.HAPROXY, ConfigTopic.KEEPALIVED, ConfigTopic.VIP_MANAGER, ConfigTopic.ETCD)));
		gaps.put(Need.PATRONI, setup.patroni().isEmpty());
		gaps.put(Need.SHOW_CONFIG, !setup.shared().whole());
		gaps.put(Need.LIST, this.cluster.wiring().members().size() < 2);
		return gaps.keySet()
			.stream()
			.filter(gaps::get)
			.findFirst()
			.or(() -> weakest().need().filter((need) -> weakest().state() == State.UNKNOWN))
			.map((need) -> need.given(setup))
			.map((need) -> (need == Need.UNREAD) ? this.cluster.unread() : need.what())
			.or(() -> this.cluster.missing("sync-strict-no-spare"))
			.or(() -> setup.companions().vipManagers().isEmpty() ? Optional.empty()
					: this.cluster.missing("vip-manager-mismatch"))
			.or(() -> Optional.of(Need.WRITE_PROXY.what()).filter((need) -> this.cluster.prediction().facts() == null));
	}

	private QuestionVerdict promise() {
		Setup setup = this.cluster.setup();
		ReviewedLayout layout = this.cluster.layout();
		Wiring wiring = this.cluster.wiring();
		Forecast lost = this.cluster.prediction().of(Scenario.LEADER_POWEROFF).orElseThrow();
		if (lost.unbounded()) {
			return answer(Reply.UNKNOWN, "because.missing", Need.LIST.what());
		}
		List<String> alike = wiring.members()
			.stream()
			.filter((one) -> one.file() != one.own())
			.map(ReviewedMember::name)
			.toList();
		QuestionVerdict yes = answer(Reply.YES,
				setup.shared().isStandbyCluster() ? "because.standby"
						: !setup.containers().isEmpty() ? "because.container" : "because.resumes",
				Math.round(lost.expected()))
			.provided("provided.majority", this.cluster.dcs());
		return yes.providedIf(!alike.isEmpty(), "provided.alike", String.join(", ", alike))
			.providedIf(setup.list().isEmpty() || setup.shared().at("check_timeline").isOn(), "provided.replica")
			.providedIf(
					anyMember((file) -> file.at("watchdog/mode").word().startsWith("require"))
							&& setup.companions().state("watchdog").size() < wiring.members().size(),
					"provided.watchdog")
			.providedIf(anyMember((file) -> setup.managed(file, "pre_promote").isSet()), "provided.pre-promote")
			.providedIf(!setup.streams() && anyMember(FailoverAnswer::restrictsLogin), "provided.login")
			.providedIf(Stream.of("replication-login-fails", "vrrp-peers-differ")
				.flatMap((id) -> this.cluster.verdict(id).missing().stream())
				.anyMatch(Set.of(Need.HIDDEN, Need.PASSWORDS)::contains), "provided.hidden")
			.providedIf(setup.writeVips().stream().anyMatch(VrrpInstance::lacksScript), "provided.script")
			.providedIf(layout.design().isEmpty(), "provided.drivers")
			.providedIf(layout.proxied() && !layout.hasVip(), "provided.proxy")
			.providedIf(!setup.containers().isEmpty(), "provided.containers");
	}

	private boolean anyMember(Predicate<PatroniFile> test) {
		return this.cluster.setup().filesOrNone().stream().anyMatch(test);
	}

	/** Certificates and libpq's other options can fail in ways that no file shows. */
	private static boolean restrictsLogin(PatroniFile file) {
		Entry login = file.login("replication");
		return login.at("sslmode").word().startsWith("verify")
				|| !Set.of("username", "password", "sslmode", "network").containsAll(login.map().keySet());
	}

	private static QuestionVerdict answer(Reply reply, String reason, Object... arguments) {
		return Question.FAILOVER.answer(reply, reason, arguments);
	}

}
