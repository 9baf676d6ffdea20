package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.forecast.requirement.Requirements;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/**
 * Finds the smallest change that meets a requirement, by planning the changed cluster and
 * checking it.
 */
final class Remedies {

	/** It shortens a failover, but can lose commits, so it is the last resort. */
	private static final Map<String, String> FASTER_MODE = Map.of("replication", "sync");

	private final RuleBook book;

	private final ClusterPlan plan;

	private final Answers answers;

	private final Map<Requirement, Optional<Remedy>> found = new ConcurrentHashMap<>();

	private final TradeOffs tradeOffs;

	Remedies(TradeOffs tradeOffs) {
		this.book = tradeOffs.book();
		this.plan = tradeOffs.plan();
		this.answers = this.plan.advice().answers();
		this.tradeOffs = tradeOffs;
	}

	Optional<Remedy> of(Requirement requirement) {
		return requirement.met() ? Optional.empty()
				: this.found.computeIfAbsent(requirement, this::find)
					.map((remedy) -> (requirement.scored() || !remedy.words().key().equals("remedy.action")) ? remedy
							: new Remedy(Message.of("remedy.avoid"), remedy.answers(), remedy.givesUp()));
	}

	private Optional<Remedy> find(Requirement requirement) {
		String question = requirement.question();
		boolean own = this.tradeOffs.hasOwnLayout() || !this.plan.inventory().isExample();
		if (PlatformGap.isOne(requirement, this.plan)) {
			return Optional.of(otherPlatform(question));
		}
		AskedCluster same = new AskedCluster.Recorded(Built.of(this.plan.shape()));

		List<AskedCluster> layouts = new ArrayList<>();
		if (own) {
			layouts.add(same);
			oneRoleMore().keySet()
				.forEach(
						(nodes) -> layouts.add(new AskedCluster.Recorded(new Built(nodes, this.plan.shape().entry()))));
		}
		layouts.add(this.tradeOffs.newCluster());
		Design other = this.plan.shape().design().other();
		AskedCluster otherDesign = new AskedCluster.New(other);
		boolean withinReach = isWithinReach(question);
		if (withinReach && this.plan.advice().allows(other)) {
			layouts.add(otherDesign);
		}
		Predicate<Candidate> meets = (trial) -> trial.meets(question) && this.tradeOffs.compare(trial) < 0;
		for (Predicate<Candidate> good : List
			.of(meets.and((trial) -> this.tradeOffs.current().missed().containsAll(trial.missed())), meets)) {

			Optional<Candidate> winner = lostAgainstOtherDesign()
					? trial(Map.of(), AskedCluster.RECOMMENDED).filter(good) : Optional.empty();
			if (winner.isPresent()) {
				// The recommended design comes before any other answer.
				return Optional.of(remedy(question, Map.of(), winner.get(), own, false));
			}
			for (AskedCluster layout : layouts) {
				Optional<Map<String, String>> change = smallest(levers(question), layout, good);
				if (change.isPresent()) {
					return Optional.of(remedy(question, change.get(), trial(change.get(), layout).orElseThrow(), own,
							layout.equals(otherDesign)));
				}
			}
		}
		AskedCluster kept = own ? same : this.tradeOffs.newCluster();
		for (Map<String, String> change : withinReach ? lastResorts(question) : List.<Map<String, String>>of()) {
			Optional<Candidate> trial = trial(change, kept).filter(meets.and(Candidate::isSound));
			if (trial.isPresent()) {
				return Optional.of(remedy(question, change, trial.get(), own, false));
			}
		}
		if (this.plan.shape().single() && !own) {
			// A cluster can miss a requirement that one server meets. The price names it.
			Optional<Map<String, String>> cluster = smallest(levers(question), kept, (trial) -> trial.meets(question));
			if (cluster.isPresent()) {
				return Optional
					.of(remedy(question, cluster.get(), trial(cluster.get(), kept).orElseThrow(), false, false));
			}
		}
		return requirement.missed() ? Optional.of(lowered(question, kept, meets)) : Optional.empty();
	}

	/**
	 * Hosts that have their roles already have their system too, so they get no offer.
	 */
	private Remedy otherPlatform(String question) {
		boolean open = !this.tradeOffs.hasOwnLayout() && this.book.questionnaire().offers(PlatformGap.WAY_OUT);
		return (open ? trial(PlatformGap.WAY_OUT, this.tradeOffs.newCluster()) : Optional.<Candidate>empty())
			.filter((trial) -> trial.meets(question))
			.map((trial) -> new Remedy(Message.of("remedy.action"), PlatformGap.WAY_OUT, this.tradeOffs.of(trial)))
			.orElse(new Remedy(Message.of("remedy.other-platform"), Map.of(), List.of()));
	}

	/**
	 * Returns false if no layout or mode could meet a requirement, even with every lever
	 * pulled.
	 */
	private boolean isWithinReach(String question) {
		return trial(pulled(levers(question)), AskedCluster.RECOMMENDED)
			.map((best) -> best.meets(question) || Requirements.isWithinReach(question, best.assessment()))
			.orElse(true);
	}

	/** One lever can undo another's gain, so each is also tried alone. */
	private List<Map<String, String>> lastResorts(String question) {
		List<Map<String, String>> changes = new ArrayList<>();
		levers(question).forEach((id, options) -> options.forEach((option) -> changes.add(Map.of(id, option))));
		if (question.equals("rto") && this.plan.synchronous().quorum()
				&& this.book.questionnaire().offers(FASTER_MODE)) {
			changes.add(FASTER_MODE);
		}
		return changes;
	}

	private boolean lostAgainstOtherDesign() {
		Advice advice = this.plan.advice();
		return advice.has(Effect.Prevail.class) && advice.design() != advice.ruled();
	}

	private static Map<String, String> pulled(Map<String, List<String>> levers) {
		Map<String, String> change = new HashMap<>();
		levers.forEach((id, options) -> change.put(id, options.getLast()));
		return change;
	}

	/**
	 * The safe layouts in which one host has one more role, or that have one more host.
	 */
	private Map<Topology, Message> oneRoleMore() {
		Topology nodes = this.plan.shape().nodes();
		List<Role> roles = nodes.single() ? List.of() : List.of(Role.HAPROXY, Role.POSTGRESQL);
		Map<Topology, Message> layouts = new LinkedHashMap<>();
		roles.forEach(
				(role) -> nodes.roles().stream().distinct().filter((host) -> !host.contains(role)).forEach((host) -> {
					int index = nodes.roles().indexOf(host);
					List<Set<Role>> hosts = new ArrayList<>(nodes.roles());
					hosts.set(index, EnumSet.of(role, host.toArray(Role[]::new)));
					layouts.put(new Topology(hosts),
							Message.of("remedy.role", this.plan.hosts().get(index).name().value(), role.id()));
				}));
		roles.forEach((role) -> layouts.put(nodes.plus(1, role), Message.of("remedy.host", role.id())));
		layouts.keySet().removeIf((layout) -> layout.unsafe().isPresent());
		return layouts;
	}

	/** The answers that can still help with a requirement, cheapest first. */
	private Map<String, List<String>> levers(String requirement) {
		Map<String, List<String>> levers = new LinkedHashMap<>();
		this.answers.all()
			.stream()
			.flatMap((answer) -> answer.question()
				.lever(requirement, answer.option().id())
				.map((lever) -> Map.entry(answer.question(), lever))
				.stream())
			.sorted(Comparator.comparing((one) -> one.getValue().cost()))
			.forEach((one) -> levers.put(one.getKey().id(),
					one.getValue()
						.after(this.answers.option(one.getKey().id()))
						.stream()
						.filter(one.getKey()::accepts)
						.toList()));
		levers.values().removeIf(List::isEmpty);
		// Quorum commit only shortens the outages of the classic synchronous mode.
		if (requirement.equals("rto") && (!this.plan.synchronous().on() || this.plan.synchronous().quorum())) {
			levers.remove("replication");
		}
		if (requirement.equals("rto") && this.plan.shape().platform().hasQuorumCommit()) {
			levers.remove("packages");
		}
		return levers;
	}

	/** Pulls every lever, then releases each as far as possible, the dearest first. */
	private Optional<Map<String, String>> smallest(Map<String, List<String>> levers, AskedCluster layout,
			Predicate<Candidate> good) {
		Map<String, String> change = pulled(levers);
		if (trial(change, layout).filter(good).isEmpty()) {
			return Optional.empty();
		}
		List<Map.Entry<String, List<String>>> dearestFirst = List.copyOf(levers.entrySet()).reversed();
		for (Map.Entry<String, List<String>> lever : dearestFirst) {
			change.remove(lever.getKey());
			Iterator<String> options = lever.getValue().iterator();
			while (trial(change, layout).filter(good).isEmpty()) {
				change.put(lever.getKey(), options.next());
			}
		}
		// Releasing a cheap lever can make a dearer one unnecessary after all.
		for (Map.Entry<String, List<String>> lever : dearestFirst) {
			Map<String, String> fewer = new HashMap<>(change);
			if (fewer.size() > 1 && fewer.remove(lever.getKey()) != null
					&& trial(fewer, layout).filter(good.and(Candidate::isSound)).isPresent()) {
				change.remove(lever.getKey());
			}
		}
		return trial(change, layout).filter(Candidate::isSound).map((sound) -> change);
	}

	private Optional<Candidate> trial(Map<String, String> change, AskedCluster layout) {
		return this.tradeOffs.trials().of(change, layout);
	}

	private Remedy remedy(String question, Map<String, String> change, Candidate trial, boolean own,
			boolean otherDesign) {
		Topology nodes = trial.nodes();
		boolean answered = !change.isEmpty();
		if (this.tradeOffs.onlyRaisesTheLimit(change, trial)) {
			return new Remedy(Message.of("remedy.raise-limit"), Map.of(), List.of());
		}
		if (!nodes.equals(this.plan.shape().nodes()) && (own || otherDesign || !answered)) {
			Message layout = Message.of("remedy." + nodes.design().id(), nodes.hosts(), nodes.databases());
			return new Remedy(
					Message.of(answered ? "remedy.layout-and-action" : "remedy.layout",
							own ? oneRoleMore().getOrDefault(nodes, layout) : layout),
					change, this.tradeOffs.of(trial));
		}
		return new Remedy(answered ? Message.of("remedy.action") : inInventory(question), change,
				answered ? this.tradeOffs.of(trial) : List.of());
	}

	/**
	 * The same cluster meets the requirement with an example inventory, so the cause is
	 * in the user's.
	 */
	private Message inInventory(String question) {
		if (question.equals("rpo") && !this.plan.unsafeSettings().isEmpty()) {
			return Message.of("remedy.own-settings", String.join(", ", this.plan.unsafeSettings()));
		}
		if (Set.of("rto", "read-age").contains(question) && Reads.ownDelay(this.plan).isPresent()) {
			return Message.of("remedy.own-settings", "max_standby_streaming_delay");
		}
		if (Set.of("rto", "availability").contains(question) && this.plan.balancer() != null) {
			return Message.of("remedy.fast-probes");
		}
		if (question.equals("backups")) {
			return Message.of("remedy.repository");
		}
		if (OtherSite.isWanted(this.plan) && OtherSite.of(this.plan).isEmpty()) {
			return Message.of("remedy.standby-hosts");
		}
		return Message.of(question.equals("sites") ? "remedy.placement" : "remedy.entry");
	}

	/** Names the strictest answer that this cluster meets. */
	private Remedy lowered(String question, AskedCluster layout, Predicate<Candidate> meets) {
		Question asked = this.book.questionnaire().question(question);
		List<Option> laxer = asked.options()
			.stream()
			.takeWhile((option) -> asked.kind() == Question.Kind.DEMAND && !this.answers.is(question, option.id()))
			.toList()
			.reversed();
		return laxer.stream()
			.flatMap((option) -> loosened(question, option.id()))
			.filter((change) -> trial(change, layout).filter(meets.and(Candidate::isSound)).isPresent())
			.findFirst()
			.map((change) -> new Remedy(elsewhere(question).then(Message.of("remedy.lower-target")), change,
					this.tradeOffs.of(trial(change, layout).orElseThrow())))
			.orElse(new Remedy(Message.of("remedy.none"), Map.of(), List.of()));
	}

	/**
	 * A looser outage limit also lets queries delay a failover, unless their waits stay
	 * short.
	 */
	private Stream<Map<String, String>> loosened(String question, String option) {
		return Stream.concat(Stream.of(Map.of(question, option)),
				levers(question).getOrDefault("read-age", List.of())
					.stream()
					.limit(1)
					.map((age) -> Map.of(question, option, "read-age", age)));
	}

	/** That target needs a quorum that spans regions, which our designs don't have. */
	private Message elsewhere(String question) {
		return Message.of("remedy.other-database.site")
			.when(this.answers.is(question, "zero") && this.answers.is("sites", "distant"));
	}

}
