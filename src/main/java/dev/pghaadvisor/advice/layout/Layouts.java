package dev.pghaadvisor.advice.layout;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.intent.AskedLayout;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Failover;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Messages;

/** Turns roles into a {@link Layout}, with the rules' advice for exactly those hosts. */
public final class Layouts {

	private final RuleBook book;

	private final AskedLayout asked;

	/** A search asks about the same answers for each of its sizes. */
	private final Map<List<Object>, Advice> advised = new HashMap<>();

	public Layouts(RuleBook book, AskedLayout asked) {
		this.book = book;
		this.asked = asked;
	}

	/** The rules' advice, in the design that the request wishes for. */
	public Advice ruled(Answers answers) {
		return this.advised.computeIfAbsent(List.of(answers), (key) -> this.asked.wish().advise(this.book, answers));
	}

	/** The roles that a new cluster can get, or none if no design fits. */
	public Stream<Nodes> sizes(Answers answers) {
		Advice ruled = ruled(answers);
		return (ruled.design() != null) ? Candidates.of(this.book, ruled, this.asked) : Stream.empty();
	}

	/** The layout for one of the {@link #sizes}. */
	public Layout chosen(Answers answers, Nodes nodes) {
		Advice ruled = ruled(answers);
		if (this.asked.running() == null && this.asked.hosts().size() < HostsAvailable.THREE.most()
				&& answers.is("hosts", "two") && answers.is("etcd", "existing") && !nodes.single()) {
			// Two hosts and the answer that an etcd exists need no endpoints.
			return given(answers, new Built(new Nodes(OwnLayout.withoutEtcd(nodes, 0)), entry(ruled, nodes)),
					Message.of("layout.etcd.because"));
		}
		if (nodes.equals(ruled.settings().value(Footprint.CHOICE).nodes())) {
			return Layout.of(ruled, nodes);
		}
		Advice asIf = ruled.given().isEmpty() ? ruled : this.advised.computeIfAbsent(List.of(answers, nodes.design()),
				(key) -> this.book.asIf(answers, nodes.design(), Failover.AUTOMATIC));
		Advice advice = GivenAdvice.ofCluster(asIf, new Built(nodes, entry(ruled, nodes)),
				ruled.given().orElse(Messages.text("size.smallest")));
		return Layout.of(ruled.given().isPresent() ? advice : advice.chosenBy(Candidates.RULE), nodes);
	}

	/** A layout that the request dictates. Suggestions such as strict mode follow it. */
	public Layout given(Answers answers, Built built, Message because) {
		return Layout.of(
				GivenAdvice.of(this.book, answers.knowing(Layout.facts(built.nodes())), built, because.english()),
				built.nodes());
	}

	/** Gives other roles the usual entry point, unless only one of them is one server. */
	public Built with(Answers answers, Nodes nodes, ClientAccess usual) {
		if (nodes.single()) {
			return new Built(nodes, ClientAccess.DIRECT);
		}
		return new Built(nodes, (usual != ClientAccess.DIRECT) ? usual
				: this.book.settings(answers, nodes.design()).value(ClientAccess.CHOICE));
	}

	/** The entry point that a new cluster gets with these roles. */
	public static ClientAccess entry(Advice ruled, Nodes nodes) {
		return Candidates.lacksSubnet(nodes, ruled) ? ClientAccess.MULTI_HOST
				: ruled.settings().value(ClientAccess.CHOICE);
	}

}
