package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.forecast.requirement.Shortfalls;
import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Counterfactual;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.rules.Rule;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.rules.WarningTraits;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * The alternatives to an {@link Evaluation}. Each part considers other clusters, so it is
 * calculated when it is first read.
 */
public final class Explanation {

	private final RuleBook book;

	private final Trials trials;

	private final Supplier<List<Counterfactual>> counterfactuals;

	private final Supplier<Optional<Assessment>> otherDesign;

	private final Supplier<Optional<DesignForecast>> ownForecast;

	private final Supplier<Optional<DesignForecast>> otherForecast;

	private final Supplier<List<Assessment>> sizeOptions;

	private final @Nullable Remedies remedies;

	private final @Nullable TradeOffs tradeOffs;

	private final List<Requirement> ofAnsibleZip;

	private final List<Requirement> stated;

	private final Advice advice;

	private final AskedCluster asked;

	private final boolean scriptZip;

	/**
	 * @param full the evaluation of the Ansible zip, which the searches compare with
	 */
	Explanation(RuleBook book, DatedMeasurements measurements, Evaluation evaluation, Evaluation full,
			AskedCluster asked, Trials trials) {
		this.trials = trials;
		this.asked = asked;
		this.advice = evaluation.advice();
		this.stated = evaluation.statedRequirements();
		this.ofAnsibleZip = full.requirements();
		this.book = book;
		Advice advice = evaluation.advice();
		// If the design is already fixed, different answers can't change it.
		this.counterfactuals = SingletonSupplier
			.of(() -> advice.given().isPresent() ? List.of() : findCounterfactuals(advice));
		Assessment cluster = evaluation.assessment();
		this.scriptZip = cluster != null && cluster.shape().platform().smallZip();
		if (cluster == null) {
			this.otherDesign = Optional::empty;
			this.ownForecast = Optional::empty;
			this.otherForecast = Optional::empty;
			this.sizeOptions = List::of;
			this.remedies = null;
			this.tradeOffs = null;
			return;
		}
		Supplier<Settings> others = SingletonSupplier
			.of(() -> book.settings(advice.answers(), cluster.shape().design().other()));
		Assessment whole = Objects.requireNonNull(full.assessment());
		TradeOffs alternatives = new TradeOffs(book, full, asked, new Candidate(whole),
				new AlternativeClusters(trials, whole));
		this.otherDesign = SingletonSupplier.of(() -> OtherDesign.of(cluster, others.get(), alternatives));
		this.ownForecast = SingletonSupplier
			.of(() -> Optional.of(measurements.designForecast(cluster, cluster.plan().balancer())));
		this.otherForecast = SingletonSupplier.of(() -> otherDesign().map((other) -> measurements.designForecast(other,
				other.shape().entry().balanced() ? others.get().value(Balancer.CHOICE).orElse(null) : null)));
		this.sizeOptions = SingletonSupplier.of(() -> SizeOptions.of(cluster, others.get()));
		this.tradeOffs = alternatives;
		this.remedies = new Remedies(this.tradeOffs);
	}

	/** A copy that searches for no alternatives. */
	Explanation(Explanation whole) {
		this.book = whole.book;
		this.trials = whole.trials;
		this.asked = whole.asked;
		this.advice = whole.advice;
		this.stated = whole.stated;
		this.counterfactuals = (whole.tradeOffs != null) ? List::of : whole.counterfactuals;
		this.otherDesign = Optional::empty;
		this.ownForecast = whole.ownForecast;
		this.otherForecast = Optional::empty;
		this.sizeOptions = List::of;
		this.remedies = null;
		this.tradeOffs = null;
		this.ofAnsibleZip = whole.ofAnsibleZip;
		this.scriptZip = whole.scriptZip;
	}

	/** The smallest changes to the answers that would alter the advice. */
	public List<Counterfactual> counterfactuals() {
		return this.counterfactuals.get();
	}

	/**
	 * The plan's forecasts, followed by the other design's if the answers allow that
	 * design.
	 */
	public List<DesignForecast> designForecasts() {
		return Stream.concat(ownForecast().stream(), this.otherForecast.get().stream()).toList();
	}

	/** The plan's forecasts beside the lab's runs, or empty if the advice is blocked. */
	public Optional<DesignForecast> ownForecast() {
		return this.ownForecast.get();
	}

	/** The other design's cluster, if that design can work. */
	public Optional<Assessment> otherDesign() {
		return this.otherDesign.get();
	}

	/** The rules name the changes, and the planner has the last word on each. */
	private List<Counterfactual> findCounterfactuals(Advice advice) {
		Design design = advice.design();
		Answers answers = advice.answers();
		if (design == null) {
			return this.book.counterfactuals(answers)
				.stream()
				.map(Counterfactual::change)
				.flatMap((change) -> designAfter(answers, change).map((next) -> new Counterfactual(change, next))
					.stream())
				.toList();
		}
		Stream<Map<String, String>> changes = advice.has(Effect.Prevail.class) ? otherOptionsOfDecidingNeed(advice)
				: this.book.counterfactuals(answers).stream().map(Counterfactual::change);
		return changes.filter((change) -> leadsTo(design.other(), answers, change))
			.map((change) -> new Counterfactual(change, design.other()))
			.toList();
	}

	private Stream<Map<String, String>> otherOptionsOfDecidingNeed(Advice advice) {
		return advice.findings()
			.stream()
			.filter((finding) -> finding.effect() instanceof Effect.Prevail)
			.flatMap((finding) -> finding.answers().keySet().stream())
			.flatMap((id) -> this.book.questionnaire()
				.question(id)
				.options()
				.stream()
				.map((option) -> Map.of(id, option.id())));
	}

	/** Returns whether a change of the answers gives a new cluster this design. */
	private boolean leadsTo(Design design, Answers answers, Map<String, String> change) {
		if (!designAfter(answers, change).equals(Optional.of(design))) {
			return false;
		}
		// The simple design can still lose for being slower, which takes a search to find
		// out.
		if (design == Design.FULL || this.tradeOffs == null || !this.tradeOffs.current().mightDependOnDesign()) {
			return true;
		}
		return this.tradeOffs.trials()
			.of(change, AskedCluster.RECOMMENDED)
			.filter((trial) -> trial.nodes().design() == design)
			.isPresent();
	}

	/** A change can also change our suggestions, such as the outage limit. */
	private Optional<Design> designAfter(Answers answers, Map<String, String> change) {
		return Optional.ofNullable(this.book.design(answers.with(change)));
	}

	/** Another replication mode, if it meets the same requirements. */
	public Optional<Remedy> otherMode(String mode) {
		return Optional.ofNullable(this.tradeOffs).flatMap((all) -> all.otherMode(mode));
	}

	/** A smaller cluster of the same design, if it meets the same requirements. */
	public Optional<Remedy> fewerMachines() {
		return Optional.ofNullable(this.tradeOffs).flatMap(TradeOffs::fewerMachines);
	}

	/** Every size that the answers allow, smallest first. */
	public List<Assessment> sizeOptions() {
		return this.sizeOptions.get();
	}

	/** The smallest change that meets a requirement. */
	public Optional<Remedy> remedy(Requirement requirement) {
		if (this.scriptZip && ScriptZip.isGap(requirement, this.ofAnsibleZip)) {
			return Optional.of(new Remedy(Message.of("remedy.full-bundle"), Map.of(), List.of()));
		}
		return (this.remedies != null) ? this.remedies.of(requirement) : Optional.empty();
	}

	/**
	 * The remedy for the requirement that a warning is about, if the warning itself
	 * advises something else.
	 */
	public Optional<Remedy> remedy(Finding warning) {
		Map<String, String> own = warning.effect().fix();
		return this.stated.stream()
			.filter((one) -> Shortfalls.isAbout(warning, one) || !own.isEmpty()
					&& this.book.traits(warning.rule()).denies().filter(one.question()::equals).isPresent())
			.findFirst()
			.flatMap(this::remedy)
			.filter((remedy) -> own.isEmpty() || !own.equals(remedy.answers()));
	}

	/** Returns whether a warning's fix removes it, without making things worse. */
	public boolean helps(Finding warning) {
		return this.tradeOffs != null && this.tradeOffs.helps(warning);
	}

	/**
	 * The cluster that opens if the user changes these answers, and keeps their design or
	 * their hosts. Empty if that gives no cluster.
	 */
	public Optional<OfferOutcome> resultOf(Map<String, String> change) {
		if (this.tradeOffs != null) {
			return this.tradeOffs.resultOf(change);
		}
		if (this.advice.design() != null) {
			return Optional.empty();
		}
		Map<String, String> answers = this.advice.answers().with(change).given();
		return this.trials.ofNewCluster(answers, false, this.asked.toMap())
			.map((trial) -> new OfferOutcome(trial.sketch(), trial.machines(), List.of()));
	}

	AskedCluster asked() {
		return this.asked;
	}

	/** Returns whether a design meets the same requirements as this cluster. */
	public boolean isAsGood(Design design) {
		return Optional.ofNullable(this.tradeOffs)
			.flatMap((all) -> all.inDesign(design).filter(all::isAsGood))
			.isPresent();
	}

	/**
	 * The questions of the requirements that a design meets, while this cluster doesn't.
	 */
	public List<String> onlyMetBy(Design design) {
		return Optional.ofNullable(this.tradeOffs)
			.flatMap((all) -> all.inDesign(design)
				.map((trial) -> all.current().unmet().stream().filter(trial::meets).toList()))
			.orElse(List.of());
	}

	/** What the other design gives up. */
	public List<Message> costsOf(Design design) {
		return Optional.ofNullable(this.tradeOffs)
			.flatMap((all) -> all.inDesign(design).map(all::ofOtherDesign))
			.orElse(List.of());
	}

	/**
	 * The smaller cluster that an answer gives instead of our default, if it meets the
	 * same requirements.
	 */
	public Optional<Remedy> smallerWith(String question, String option) {
		return Optional.ofNullable(this.tradeOffs).flatMap((all) -> all.smallerWith(question, option));
	}

	/** Returns whether the verdict on a requirement already says what a warning does. */
	public boolean repeatsAVerdict(Finding warning) {
		WarningTraits traits = this.book.traits(warning.rule());
		String question = traits.denies().or(traits::repeats).orElse("");
		return this.stated.stream()
			.anyMatch((one) -> one.question().equals(question) || Shortfalls.isAbout(warning, one));
	}

	/** The sentence with which a rule opens the verdict, if it has one. */
	public Optional<Message> lead(Finding deciding) {
		return this.book.rules()
			.stream()
			.filter((rule) -> rule.id().equals(deciding.rule()))
			.findFirst()
			.flatMap(Rule::lead);
	}

	/** The same cluster with its own hosts for etcd and HAProxy. */
	public Optional<Remedy> separateLayers() {
		return Optional.ofNullable(this.tradeOffs).flatMap(TradeOffs::separateLayers);
	}

	/** The clusters that show what the machines buy. */
	public List<DowntimeOption> downtimeOptions() {
		return (this.tradeOffs != null) ? new DowntimeOptions(this.tradeOffs).all() : List.of();
	}

}
