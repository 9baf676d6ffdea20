package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.Collections;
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
import java.util.stream.Collectors;

import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.forecast.Requirements;
import dev.pghaadvisor.plan.BrokenInvariantException;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/**
 * Finds the smallest change that meets a requirement, by planning the changed cluster and
 * checking it.
 */
final class Remedies {

	private static final String HOSTS = "hosts=two,two-and-witness,three,five,eight-or-more";

	private static final String PLATFORM = "platform=debian-13";

	/**
	 * The answers that can help with each requirement, cheapest first. None of them gives
	 * up a requirement.
	 */
	private static final Map<String, List<String>> LEVERS = Map.of("rpo",
			List.of("without-standby=stop", "replication=strict", "backups=host", HOSTS, PLATFORM), "rto",
			List.of("read-age=seconds", "replication=quorum", HOSTS, "storage=nvme", "drivers=multi-host", PLATFORM),
			"availability", List.of("backups=host", "failure-domains=separate", HOSTS, "team=generalist,dba-on-call"),
			"routing", List.of("pooler=session", HOSTS, PLATFORM), "sites", List.of(HOSTS, PLATFORM, "etcd=none"),
			"read-scaling", List.of(HOSTS, "drivers=multi-host"), "drivers", List.of(HOSTS, "load-balancer=existing"),
			"replication", List.of(HOSTS, "packages=pgdg"), "hosts", List.of("second-site=one", HOSTS));

	private final RuleBook book;

	private final ClusterPlan plan;

	private final Answers answers;

	private final Map<Requirement, Optional<Remedy>> found = new ConcurrentHashMap<>();

	private final Map<List<Map<String, String>>, Optional<Trial>> tried = new ConcurrentHashMap<>();

	Remedies(RuleBook book, ClusterPlan plan) {
		this.book = book;
		this.plan = plan;
		this.answers = plan.advice().answers();
	}

	private record Trial(Map<String, String> change, Nodes nodes, List<Requirement> verdicts) {

		boolean meets(String question) {
			return this.verdicts.stream().allMatch((one) -> one.met() || !one.question().equals(question));
		}

		Set<String> missed() {
			return this.verdicts.stream()
				.filter(Requirement::missed)
				.map(Requirement::question)
				.collect(Collectors.toSet());
		}

	}

	Optional<Remedy> of(Requirement requirement) {
		return requirement.met() ? Optional.empty() : this.found.computeIfAbsent(requirement, this::find);
	}

	private Optional<Remedy> find(Requirement requirement) {
		String question = requirement.question();
		boolean own = this.plan.advice().given().isPresent() || !this.plan.inventory().isExample();
		Map<String, String> same = Built.of(this.plan.shape()).toMap();
		Set<String> missed = new Trial(Map.of(), this.plan.shape().nodes(), Requirements.of(this.plan)).missed();
		List<Map<String, String>> layouts = new ArrayList<>();
		if (own) {
			layouts.add(same);
			oneRoleMore().keySet().forEach((nodes) -> layouts.add(new Built(nodes, this.plan.shape().entry()).toMap()));
		}
		layouts.add(Map.of());
		Predicate<Trial> meets = (trial) -> trial.meets(question);
		for (Predicate<Trial> good : List.of(meets.and((trial) -> missed.containsAll(trial.missed())), meets)) {
			if (!own && trial(Map.of(), Map.of()).filter(good).isEmpty()
					&& trial(Map.of(), Map.of(Built.DESIGN, Design.FULL.id())).filter(good)
						.filter((trial) -> trial.nodes().hosts() <= this.plan.hosts().size())
						.isPresent()) {
				return Optional.of(new Remedy(Message.of("remedy.full-design"), Map.of()));
			}
			for (Map<String, String> layout : layouts) {
				Optional<Trial> smallest = smallest(levers(question), layout, good);
				if (smallest.isPresent()) {
					return Optional.of(remedy(question, smallest.get(), own));
				}
			}
		}
		return requirement.missed() ? Optional.of(lowered(question, same)) : Optional.empty();
	}

	/**
	 * The safe layouts in which one host has one more role, or that have one more host.
	 */
	private Map<Nodes, Message> oneRoleMore() {
		Nodes nodes = this.plan.shape().nodes();
		List<Role> roles = nodes.single() ? List.of() : List.of(Role.HAPROXY, Role.POSTGRESQL);
		Map<Nodes, Message> layouts = new LinkedHashMap<>();
		roles.forEach(
				(role) -> nodes.roles().stream().distinct().filter((host) -> !host.contains(role)).forEach((host) -> {
					int index = nodes.roles().indexOf(host);
					List<Set<Role>> hosts = new ArrayList<>(nodes.roles());
					hosts.set(index, EnumSet.of(role, host.toArray(Role[]::new)));
					layouts.put(new Nodes(hosts),
							Message.of("remedy.role", this.plan.hosts().get(index).name().value(), role.id()));
				}));
		roles.forEach((role) -> layouts.put(nodes.plus(1, role), Message.of("remedy.host", role.id())));
		layouts.keySet().removeIf((layout) -> layout.unsafe().isPresent());
		return layouts;
	}

	private Map<String, List<String>> levers(String question) {
		Map<String, List<String>> levers = new LinkedHashMap<>();
		for (String lever : LEVERS.getOrDefault(question, List.of(HOSTS, PLATFORM))) {
			List<String> words = List.of(lever.split("[=,]"));
			String id = words.get(0);
			List<String> better = words.stream()
				.skip(Math.max(0, words.indexOf(this.answers.options().getOrDefault(id, ""))) + 1L)
				.filter((option) -> this.book.questionnaire().offers(id, option))
				.toList();
			if (!better.isEmpty()) {
				levers.put(id, better);
			}
		}
		// Quorum commit only shortens the outages of the classic synchronous mode.
		if (question.equals("rto") && (!this.plan.synchronous().on() || this.plan.synchronous().quorum())) {
			levers.remove("replication");
		}
		return levers;
	}

	/** Pulls every lever, then releases each as far as possible, the dearest first. */
	private Optional<Trial> smallest(Map<String, List<String>> levers, Map<String, String> layout,
			Predicate<Trial> good) {
		Map<String, String> change = new HashMap<>();
		levers.forEach((id, options) -> change.put(id, options.get(options.size() - 1)));
		if (trial(change, layout).filter(good).isEmpty()) {
			return Optional.empty();
		}
		List<Map.Entry<String, List<String>>> dearestFirst = new ArrayList<>(levers.entrySet());
		Collections.reverse(dearestFirst);
		for (Map.Entry<String, List<String>> lever : dearestFirst) {
			change.remove(lever.getKey());
			Iterator<String> options = lever.getValue().iterator();
			while (trial(change, layout).filter(good).isEmpty()) {
				change.put(lever.getKey(), options.next());
			}
		}
		return trial(change, layout);
	}

	private Optional<Trial> trial(Map<String, String> change, Map<String, String> layout) {
		return this.tried.computeIfAbsent(List.of(Map.copyOf(change), layout), (key) -> {
			try {
				Sizing sizing = Sizing.of(this.book, this.answers.knowing(Map.of()).with(change), layout);
				return (sizing.advice().design() == null) ? Optional.empty()
						: Optional.of(new Trial(key.get(0), sizing.shape().nodes(), Requirements.of(sizing.plan())));
			}
			catch (BrokenInvariantException | InvalidInventoryException ex) {
				return Optional.empty();
			}
		});
	}

	private Remedy remedy(String question, Trial trial, boolean own) {
		Nodes nodes = trial.nodes();
		boolean answered = !trial.change().isEmpty();
		if (!nodes.equals(this.plan.shape().nodes())
				&& (own || !trial.change().containsKey(HostsAvailable.CHOICE.id()))) {
			Message layout = Message.of("remedy." + nodes.design().id(), nodes.hosts(), nodes.databases());
			return new Remedy(Message.of(answered ? "remedy.layout-and-answers" : "remedy.layout",
					own ? oneRoleMore().getOrDefault(nodes, layout) : layout), trial.change());
		}
		return new Remedy(answered ? Message.of("remedy.answers") : inInventory(question), trial.change());
	}

	/**
	 * The same cluster meets the requirement with an example inventory, so the cause is
	 * in the user's.
	 */
	private Message inInventory(String question) {
		if (question.equals("rpo") && !this.plan.unsafeSettings().isEmpty()) {
			return Message.of("remedy.own-settings", String.join(", ", this.plan.unsafeSettings()));
		}
		if (question.matches("rto|read-age") && Reads.ownDelay(this.plan).isPresent()) {
			return Message.of("remedy.own-settings", "max_standby_streaming_delay");
		}
		if (question.matches("rto|availability") && this.plan.balancer() != null) {
			return Message.of("remedy.probes");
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
	private Remedy lowered(String question, Map<String, String> layout) {
		Question asked = this.book.questionnaire().question(question);
		return asked.options()
			.stream()
			.takeWhile((option) -> asked.kind() == Question.Kind.DEMAND && !this.answers.is(question, option.id()))
			.map((option) -> Map.of(question, option.id()))
			.filter((change) -> trial(change, layout).filter((trial) -> trial.meets(question)).isPresent())
			.reduce((laxer, stricter) -> stricter)
			.map((change) -> new Remedy(Message.of("remedy.lower"), change))
			.orElse(new Remedy(Message.of("remedy.none"), Map.of()));
	}

}
