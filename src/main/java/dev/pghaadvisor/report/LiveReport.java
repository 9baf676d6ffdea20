package dev.pghaadvisor.report;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.bundle.ClientSettings;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.report.ReportView.Change;
import dev.pghaadvisor.report.ReportView.Chosen;
import dev.pghaadvisor.report.ReportView.Contrast;
import dev.pghaadvisor.report.ReportView.Facts;
import dev.pghaadvisor.report.ReportView.GivenAnswer;
import dev.pghaadvisor.report.ReportView.Machine;
import dev.pghaadvisor.report.ReportView.Notice;
import dev.pghaadvisor.report.ReportView.Port;
import dev.pghaadvisor.report.ReportView.Reason;
import dev.pghaadvisor.report.ReportView.Side;
import dev.pghaadvisor.report.ReportView.Size;
import dev.pghaadvisor.report.ReportView.Tile;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;

/**
 * Words each section of a recommendation when it is first read, so that a page only pays
 * for what it shows.
 */
final class LiveReport implements Report {

	private final Recommendation recommendation;

	private final Advice advice;

	private final @Nullable ClusterPlan plan;

	private final @Nullable ClusterChange change;

	/** The suggestion that replaces the headline. */
	private final Optional<Finding> instead;

	private final Supplier<String> headline;

	private final Supplier<List<Tile>> tiles;

	private final Supplier<List<GivenAnswer>> answers;

	private final Supplier<List<Reason>> reasons;

	private final Supplier<List<Change>> changes;

	private final Supplier<List<Notice>> warnings;

	private final Supplier<List<Notice>> blockers;

	private final Supplier<List<Side>> sides;

	private final Supplier<List<Side>> ownSide;

	private final Supplier<List<Size>> sizes;

	private final Supplier<List<Machine>> machines;

	private final Supplier<List<Chosen>> settings;

	private final Supplier<Alternatives> alternatives;

	private final Supplier<List<Contrast>> comparison;

	private final Supplier<Facts> facts;

	private final Supplier<Decision> decision;

	private final Supplier<Optional<Opening>> opening;

	private final Supplier<Optional<DesignReasons>> designReasons;

	private final Supplier<Optional<Drawing>> drawing;

	LiveReport(Recommendation recommendation, @Nullable ClusterChange change) {
		this.recommendation = recommendation;
		this.advice = recommendation.advice();
		this.plan = recommendation.plan();
		this.change = change;
		this.instead = Alternatives.verdict(this.advice).filter((one) -> change == null);
		this.headline = SingletonSupplier.of(() -> this.instead.map((one) -> one.message().replaceFirst("[.]$", ""))
			.orElseGet(() -> (change != null) ? change.headline().english()
					: Wording.headline(this.plan, recommendation.keepsRunning())));
		this.tiles = SingletonSupplier.of(() -> KeyResults.tiles(recommendation, decision()));
		this.answers = SingletonSupplier.of(() -> this.advice.answers()
			.all()
			.stream()
			// The rules get the hosts that the cluster has, but the user set a limit.
			.map((answer) -> answer.question().id().equals(HostsAvailable.CHOICE.id())
					? this.advice.answers().unadjusted(HostsAvailable.CHOICE.id()) : answer)
			.map((answer) -> ReportViews.answer(answer, facts()))
			.toList());
		this.reasons = SingletonSupplier.of(() -> ReportViews.reasons(this.advice));
		this.changes = SingletonSupplier
			.of(() -> ReportViews.changes(recommendation.explanation().counterfactuals(), this.advice.answers()));
		this.warnings = SingletonSupplier.of(() -> ReportViews.ranked(recommendation.warnings())
			.map((warning) -> ReportViews.weighed(warning, recommendation))
			.toList());
		this.blockers = SingletonSupplier.of(() -> this.advice.blockers()
			.stream()
			.map((blocker) -> ReportViews.notice(blocker, this.advice))
			.toList());
		this.sides = SingletonSupplier.of(() -> Sides.of(recommendation));
		this.ownSide = SingletonSupplier
			.of(() -> recommendation.explanation().ownForecast().map(Sides::side).stream().toList());
		this.sizes = SingletonSupplier.of(() -> SizeTable.of(recommendation));
		this.machines = SingletonSupplier.of(() -> ReportViews.machines(this.plan));
		this.settings = SingletonSupplier.of(() -> ReportViews.settings(this.plan, this.advice));
		this.alternatives = SingletonSupplier.of(() -> Alternatives.of(recommendation, warnings()));
		this.comparison = SingletonSupplier.of(() -> Contrasts.of(recommendation));
		this.facts = SingletonSupplier.of(() -> ReportViews.facts(this.plan,
				(change != null) ? change.steps() : Steps.of(recommendation), this.instead.isPresent()));
		Optional<Assessment> cluster = Optional.ofNullable(recommendation.assessment());
		this.opening = SingletonSupplier.of(() -> cluster.map((one) -> Opening.of(recommendation, one)));
		this.designReasons = SingletonSupplier
			.of(() -> cluster.map((one) -> DesignReasons.of(recommendation, one.plan())));
		this.drawing = SingletonSupplier.of(() -> cluster.map((one) -> Drawing.of(one.plan())));
		this.decision = SingletonSupplier.of(() -> Decision.of(recommendation, opening()));
	}

	/** Every section, with what only the store, the API and the zip need. */
	ReportView whole(CoverPage cover) {
		return new ReportView(ReportView.SCHEMA, design(), headline(), summary(), why(), margin(), advised(), tiles(),
				cluster(), cover, answers(), reasons(),
				this.advice.nearMisses()
					.stream()
					.map((near) -> ReportViews.almost(near, this.advice.answers().questionnaire()))
					.toList(),
				changes(), warnings(), blockers(), sides(), sizes(), rebuild(), machines(), ports(), settings(),
				availability(), facts().steps().stream().map(Message::english).toList(), this.recommendation.missing(),
				(this.plan != null) ? Topology.svg(this.plan) : "", rulesVersion(), generatorVersion(), alternatives(),
				comparison(), facts(), decision(), this.change, replay(), clientSettings(), opening(), designReasons(),
				drawing(), recovery());
	}

	@Override
	public @Nullable Recovery recovery() {
		return this.recommendation.explanation().ownForecast().map(Recovery::of).orElse(null);
	}

	@Override
	public @Nullable Opening opening() {
		return this.opening.get().orElse(null);
	}

	@Override
	public @Nullable DesignReasons designReasons() {
		return this.designReasons.get().orElse(null);
	}

	@Override
	public @Nullable Drawing drawing() {
		return this.drawing.get().orElse(null);
	}

	@Override
	public @Nullable ClientSettings clientSettings() {
		return (this.plan != null) ? ClientSettings.of(this.plan) : null;
	}

	@Override
	public @Nullable String design() {
		return Optional.ofNullable(this.advice.design()).map(Design::id).orElse(null);
	}

	@Override
	public String headline() {
		return this.headline.get();
	}

	@Override
	public String summary() {
		return this.instead.filter((one) -> this.plan == null).map(Finding::because).orElse(Wording.summary(this.plan));
	}

	@Override
	public String why() {
		return this.instead.filter((one) -> this.plan != null)
			.map(Finding::because)
			.orElse(KeyResults.why(this.recommendation));
	}

	@Override
	public String margin() {
		return KeyResults.margin(this.advice);
	}

	@Override
	public String advised() {
		return KeyResults.advised(this.recommendation);
	}

	@Override
	public List<Tile> tiles() {
		return this.tiles.get();
	}

	@Override
	public String cluster() {
		return (this.plan != null) ? this.plan.inventory().cluster().value() : "";
	}

	@Override
	public List<GivenAnswer> answers() {
		return this.answers.get();
	}

	@Override
	public List<Reason> reasons() {
		return this.reasons.get();
	}

	@Override
	public List<Change> changes() {
		return this.changes.get();
	}

	@Override
	public List<Notice> warnings() {
		return this.warnings.get();
	}

	@Override
	public List<Notice> blockers() {
		return this.blockers.get();
	}

	@Override
	public List<Side> sides() {
		return this.sides.get();
	}

	@Override
	public List<Side> ownSide() {
		return this.ownSide.get();
	}

	@Override
	public List<String> designs() {
		return Contrasts.designs(this.recommendation)
			.stream()
			.map((one) -> Wording.title(one.shape().design(), one.shape().entry()))
			.toList();
	}

	@Override
	public List<Size> sizes() {
		return this.sizes.get();
	}

	@Override
	public String rebuild() {
		return SizeTable.rebuild(this.plan);
	}

	@Override
	public List<Machine> machines() {
		return this.machines.get();
	}

	@Override
	public List<Port> ports() {
		return ReportViews.ports(this.plan);
	}

	@Override
	public List<Chosen> settings() {
		return this.settings.get();
	}

	@Override
	public @Nullable Budget availability() {
		return ReportViews.budget(this.recommendation.assessment());
	}

	@Override
	public String rulesVersion() {
		return this.advice.rulesVersion();
	}

	@Override
	public String generatorVersion() {
		return GeneratorVersion.current();
	}

	@Override
	public Alternatives alternatives() {
		return this.alternatives.get();
	}

	@Override
	public List<Contrast> comparison() {
		return this.comparison.get();
	}

	@Override
	public Facts facts() {
		return this.facts.get();
	}

	@Override
	public Decision decision() {
		return this.decision.get();
	}

	@Override
	public @Nullable ClusterChange clusterChange() {
		return this.change;
	}

	@Override
	public boolean single() {
		return this.plan != null && this.plan.shape().single();
	}

	/** The recordings have a virtual IP, so they say little about other entry points. */
	@Override
	public @Nullable Replay replay() {
		return (facts().vip().isEmpty() || comparison().isEmpty()) ? null : Replay.of(machines());
	}

}
