package dev.pghaadvisor.review;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.component.cluster.patroni.StrictMode;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.requirement.ExistingCluster;
import dev.pghaadvisor.forecast.requirement.ExistingCluster.Trait;
import dev.pghaadvisor.review.check.ConfigCheck;
import dev.pghaadvisor.review.check.ConfigChecks;
import dev.pghaadvisor.review.check.Severity;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.RestPath;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.path.Wiring;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * One cluster with the verdict of every check.
 *
 * @param unread asks for the files that couldn't be read
 */
record ReviewedCluster(Setup setup, Wiring wiring, Message unread, Map<String, Verdict> verdicts, ReviewedLayout layout,
		Prediction prediction) {

	static ReviewedCluster of(Setup setup, Message unread) {
		Wiring wiring = Wiring.of(setup);
		ReviewedLayout layout = ReviewedLayout.of(setup, wiring);
		return new ReviewedCluster(setup, wiring, unread,
				ConfigChecks.ALL.stream()
					.collect(Collectors.toMap(ConfigCheck::id, (check) -> check.run(setup, wiring))),
				layout, Prediction.of(setup, layout));
	}

	Verdict verdict(String id) {
		return Objects.requireNonNull(this.verdicts.get(id), id);
	}

	/**
	 * The title of the first of these checks that found more than a matter of hygiene.
	 */
	Optional<Message> found(String... ids) {
		return Stream.of(ids)
			.map(this::verdict)
			.filter((one) -> one.isFound() && one.severity() != Severity.HYGIENE)
			.map((one) -> one.check().title())
			.findFirst();
	}

	/** The first input that one of these checks lacks. */
	Optional<Message> missing(String... ids) {
		return Stream.of(ids)
			.flatMap((id) -> verdict(id).missing().stream())
			.map((need) -> (need == Need.UNREAD) ? this.unread : need.what())
			.findFirst();
	}

	Message dcs() {
		return this.setup.otherDcs()
			.or(() -> Optional.of("etcd")
				.filter((etcd) -> !this.setup.etcd().isEmpty()
						|| this.setup.patroni().stream().anyMatch((file) -> file.etcd().isSet())))
			.map((name) -> Message.of("dcs.named", name))
			.orElse(Message.of("dcs.unknown"));
	}

	/**
	 * Returns whether replicas have synchronous_standby_names before they are promoted.
	 */
	boolean waitsAtOnce() {
		return (!this.setup.patroni().isEmpty() && this.setup.patroni()
			.stream()
			.allMatch(
					(file) -> this.setup.postgresql(file, "callbacks/on_start").word().startsWith(StrictMode.CALLBACK)))
				|| this.setup.companions()
					.of(Passage.Kind.POSTGRESQL)
					.stream()
					.anyMatch((file) -> file.hint().contains(".base.conf")
							&& file.root().at("synchronous_standby_names").isSet());
	}

	boolean servesReads() {
		return this.setup.haproxy()
			.stream()
			.flatMap((file) -> file.databases().stream())
			.anyMatch((proxy) -> proxy.checksHttp() && proxy.path() == RestPath.REPLICA);
	}

	/** What the wizard needs to know, or null without a forecast. */
	@Nullable ExistingCluster existing() {
		ClusterFacts facts = this.prediction.facts();
		DisputedSettings disputed = new DisputedSettings(this.setup);
		QuestionVerdict failover = disputed.applyTo(new FailoverAnswer(this).answer());
		SafetyAnswers safety = new SafetyAnswers(this);
		Map<Trait, Boolean> traits = Map.of(Trait.FAILS_OVER, failover.isGood(), Trait.NO_FAILOVER, failover.isBad(),
				Trait.KEEPS_COMMITS, disputed.applyTo(safety.commitLoss()).isGood(), Trait.UNBOUNDED_LOSS,
				safety.unboundedLoss().isPresent(), Trait.RESTORES, disputed.applyTo(safety.restore()).isGood(),
				Trait.NO_RESTORE, safety.restore().isBad(), Trait.READS, servesReads(), Trait.POOLER,
				!this.setup.pgbouncer().isEmpty(), Trait.PROXIES_UNKNOWN, this.layout.hidesProxies(),
				Trait.STANDBY_CLUSTER,
				this.setup.neighbours().stream().anyMatch((other) -> other.shared().isStandbyCluster()));
		return (facts != null) ? new ExistingCluster(facts, this.prediction.maximumLag(),
				traits.keySet().stream().filter(traits::get).collect(Collectors.toSet())) : null;
	}

	List<QuestionVerdict> answers() {
		SafetyAnswers safety = new SafetyAnswers(this);
		return Stream.of(new FailoverAnswer(this).answer(), safety.commitLoss(), safety.restore(), safety.stranger())
			.map(new DisputedSettings(this.setup)::applyTo)
			.toList();
	}

}
