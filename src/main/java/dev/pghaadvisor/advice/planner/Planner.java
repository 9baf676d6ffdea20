package dev.pghaadvisor.advice.planner;

import java.util.Optional;

import dev.pghaadvisor.advice.intent.AskedLayout;
import dev.pghaadvisor.advice.intent.DesignWish;
import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.advice.layout.LayoutNotices;
import dev.pghaadvisor.advice.layout.Layouts;
import dev.pghaadvisor.advice.layout.Trial;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/**
 * Chooses the cluster for one request: a new one, one on given hosts, or the one that
 * runs.
 */
public final class Planner {

	private final AskedLayout asked;

	private final Layouts favoured;

	private final Layouts wished;

	private final Search search;

	private final GivenHosts hosts;

	public Planner(RuleBook book, Intent intent) {
		this.asked = intent.layout();
		this.favoured = Layouts.favoured(book, this.asked);
		this.wished = this.favoured.asWished();
		this.search = new Search(intent);
		this.hosts = new GivenHosts(this.asked, this.wished, this.search);
	}

	public Optional<Layout> layout() {
		if (this.asked.running() != null) {
			return Optional.of(keepRunningCluster(this.asked.running()));
		}
		return chooseNewCluster().map(this.hosts::place).map(this::noteWish);
	}

	public Optional<Layout> chooseNewCluster() {
		return this.search.bestOf(this.wished);
	}

	private Layout keepRunningCluster(Built running) {
		Optional<Layout> advised = chooseNewCluster();
		Optional<Layout> changed = this.hosts.withOwnRoles(running, advised.map(Layout::nodes).orElse(running.nodes()));
		if (changed.isPresent()) {
			return changed.get().changedFrom(running.nodes());
		}
		if (advised.isPresent() && advised.get().built().equals(running)) {
			return advised.get();
		}
		return this.search.bestOn(this.favoured, running, Message.of("layout.running.built"))
			.noting(LayoutNotices.ofRunning(running, advised.map(Layout::shape)));
	}

	private Layout noteWish(Layout layout) {
		DesignWish wish = this.asked.wish();
		if (wish == null || layout.design() != rulesAdvice().design()) {
			return layout;
		}
		if (wish.design() != layout.design()) {
			return layout.noting(LayoutNotices.ofImpossibleWish(wish));
		}
		return rulesAdvice().given().isPresent() ? layout.noting(LayoutNotices.ofWish(wish)) : layout;
	}

	/** What the rules say before any search, in the design that the request asks for. */
	public Advice rulesAdvice() {
		return this.wished.ruled(this.search.preferredAnswers());
	}

	/** Judges the request's cluster without planning it in full. */
	public Optional<Trial> trial() {
		return layout().flatMap(this.search::judge);
	}

}
