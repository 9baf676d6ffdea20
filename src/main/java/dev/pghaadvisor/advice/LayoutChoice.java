package dev.pghaadvisor.advice;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.earlier.EarlierSizes;
import dev.pghaadvisor.advice.earlier.Upgrades;
import dev.pghaadvisor.advice.intent.AskedLayout;
import dev.pghaadvisor.advice.intent.DesignWish;
import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.advice.layout.Candidates;
import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.advice.layout.LayoutNotices;
import dev.pghaadvisor.advice.layout.Layouts;
import dev.pghaadvisor.advice.layout.OwnLayout;
import dev.pghaadvisor.advice.layout.Search;
import dev.pghaadvisor.advice.layout.Trial;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/**
 * How a request becomes a layout:
 * <ol>
 * <li>The rules choose the design, unless the request has a wish.
 * <li>The {@link Search} advises the first of the {@link Candidates} that meet the most
 * requirements. Each is tried with the {@link OpenAnswers}.
 * <li>A running cluster, the number of hosts or their roles can dictate another layout.
 * The search then only chooses its open answers.
 * </ol>
 */
final class LayoutChoice {

	private final RuleBook book;

	private final Intent intent;

	private final AskedLayout asked;

	private final Layouts layouts;

	private final Answers answers;

	private final Search search = new Search();

	private final Map<List<Object>, Answers> adjusted = new HashMap<>();

	LayoutChoice(RuleBook book, Intent intent) {
		this.book = book;
		this.intent = intent;
		this.asked = intent.layout();
		this.layouts = new Layouts(book, this.asked);
		this.answers = OpenAnswers.preferred(intent);
	}

	/**
	 * Returns empty if no design fits the answers, and no cluster is running.
	 * @throws InvalidInventoryException if the roles are unsafe, or out of a running
	 * cluster's reach
	 */
	Optional<Layout> layout() {
		Built running = this.asked.running();
		Optional<Layout> advised = best((open) -> Candidates.of(this.book, this.layouts.ruled(open)),
				this.layouts::chosen, true);
		if (running == null) {
			return advised.map(this::onHosts).map(this::withDesignNotice);
		}
		return stated(running, advised.map(Layout::nodes).orElse(running.nodes()))
			.or(() -> advised.filter((layout) -> Built.of(layout.shape()).equals(running)))
			.or(() -> Optional.of(given(running, Message.of("layout.running.built"))
				.noting(LayoutNotices.ofRunning(running, advised.map(Layout::shape)))));
	}

	/** Judges the layout without planning it. */
	Optional<Trial> trial() {
		return layout().flatMap(this.search::trial);
	}

	private Layout onHosts(Layout advised) {
		Built usual = counted(advised);
		boolean asAdvised = this.asked.statesRoles() && !this.asked.existingEtcd()
				&& OwnLayout.of(this.asked, advised.nodes()).equals(Optional.of(advised.nodes()));
		return asAdvised ? advised : stated(usual, advised.nodes()).orElseGet(() -> onCount(advised, usual));
	}

	/** The inventory refuses too few hosts later, and more than one server. */
	private Layout onCount(Layout advised, Built usual) {
		int hosts = this.asked.hosts().size();
		int unused = hosts - usual.nodes().hosts();
		boolean same = usual.nodes().equals(advised.nodes());
		Layout layout = same ? advised : given(usual, Message.of("layout.counted.entered", hosts));
		return (unused < 0 || unused == 0 && same || hosts < HostsAvailable.THREE.most()) ? layout
				: new Layout(layout.advice(), layout.shape(), null, unused, layout.notices())
					.noting(LayoutNotices.ofCount(usual.nodes(), advised.nodes(), this.asked));
	}

	/** The layout that the hosts get by their number. */
	private Built counted(Layout layout) {
		int hosts = this.asked.hosts().size();
		Advice ruled = this.layouts.ruled(this.answers);
		Nodes advised = layout.nodes();
		Design design = this.asked.saysFull() ? Design.FULL : advised.design();
		if (hosts == 0 || this.asked.wantsAdvice() && this.asked.existingEtcd()
				&& OwnLayout.withoutEtcd(advised, 0).size() == hosts && design == advised.design()) {
			return Built.of(layout.shape());
		}
		Nodes nodes = (this.asked.wantsAdvice() ? Candidates.forHosts(ruled, design, advised, hosts)
				: EarlierSizes.of(ruled, this.asked.wish().kept() ? Shape.of(ruled).nodes() : advised, hosts)
					.or(() -> EarlierSizes.of(ruled, advised, advised.hosts())))
			.orElse(advised);
		boolean tooFew = hosts < nodes.hosts() && !this.asked.wantsAdvice();
		return (nodes.equals(advised) && !tooFew) ? Built.of(layout.shape()) : this.layouts.with(this.answers, nodes,
				tooFew ? ruled.settings().value(ClientAccess.CHOICE) : Layouts.entry(ruled, nodes));
	}

	/** Empty unless stated roles or an existing etcd change the usual layout. */
	private Optional<Layout> stated(Built usual, Nodes advised) {
		return OwnLayout.of(this.asked, usual.nodes()).filter((nodes) -> !nodes.equals(usual.nodes())).map((nodes) -> {
			Layout layout = given(this.layouts.with(this.answers, nodes, usual.entry()),
					LayoutNotices.whyStated(this.asked));
			List<Finding> notices = LayoutNotices.ofRoles(this.layouts.ruled(this.answers), advised, nodes, this.asked);
			notices.addAll(layout.notices());
			return new Layout(layout.advice(), layout.shape(), (this.asked.running() != null) ? usual.nodes() : null, 0,
					notices);
		});
	}

	private Layout withDesignNotice(Layout layout) {
		Advice ruled = this.layouts.ruled(this.answers);
		DesignWish wish = this.asked.wish();
		if (layout.nodes().design() == ruled.design()) {
			return LayoutNotices.ofDesign(wish, ruled).map(layout::noting).orElse(layout);
		}
		if (!wish.kept() || wish.design().isEmpty()) {
			return layout;
		}
		// Hosts that overrule a kept design are compared with the rules' own advice.
		return new LayoutChoice(this.book, this.intent.with(this.asked.with(new DesignWish(Optional.empty(), true))))
			.layout()
			.filter((today) -> today.shape().equals(layout.shape()))
			.orElse(layout);
	}

	private Layout given(Built built, Message because) {
		return best((any) -> Stream.of(built.nodes()), (open, nodes) -> this.layouts.given(open, built, because), false)
			.orElseThrow();
	}

	/**
	 * Searches the sizes with the preferred answers, and then with each alternative.
	 * @param free whether an alternative can have other hosts
	 */
	private Optional<Layout> best(Function<Answers, Stream<Nodes>> sizes, BiFunction<Answers, Nodes, Layout> on,
			boolean free) {
		List<Nodes> usual = sizes.apply(this.answers).toList();
		if (usual.isEmpty()) {
			return Optional.empty();
		}
		Layout first = settled(this.answers, usual.get(0), on);
		Stream<Supplier<Layout>> others = Stream
			.concat(usual.stream().skip(1).map((nodes) -> () -> settled(this.answers, nodes, on)), OpenAnswers
				.alternatives(this.intent, first, free)
				.map(this.answers::adjusted)
				.flatMap((open) -> sizes.apply(open).map((nodes) -> () -> explained(first, settled(open, nodes, on)))));
		return Optional.of(this.search.best(first, others.iterator()));
	}

	private Layout explained(Layout usual, Layout other) {
		return this.search.trial(other)
			.map((trial) -> other.noting(LayoutNotices.otherSettings(this.search.trial(usual).orElseThrow(), trial)))
			.orElse(other);
	}

	/** Some answers depend on the layout's hosts, so they can't be replaced earlier. */
	private Layout settled(Answers open, Nodes nodes, BiFunction<Answers, Nodes, Layout> on) {
		Layout layout = on.apply(open, nodes);
		Map<String, String> change = new HashMap<>(BackupPlace.change(this.intent, layout));
		change.putAll(OpenAnswers.fitting(this.intent, layout));
		change.putAll(Upgrades.suggestions(this.intent, layout.advice().answers()));
		return change.isEmpty() ? layout : on.apply(this.adjusted.computeIfAbsent(List.of(open, change),
				(key) -> layout.advice().answers().adjusted(change)), nodes);
	}

}
