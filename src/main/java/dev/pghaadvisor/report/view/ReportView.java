package dev.pghaadvisor.report.view;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pghaadvisor.bundle.ClientSettings;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * Content of a report, from which its pages and documents are written.
 *
 * @param design simple or full. Null if the advice is blocked
 * @param headline the recommendation in a few words
 * @param summary a short explanation of the recommendation
 * @param why the strongest reason. Empty if the advice is blocked
 * @param advised the rules' advice if the entered hosts or a running cluster overrode it,
 * otherwise empty
 * @param tiles results with their targets, missed targets first. Empty if the advice is
 * blocked
 * @param cluster the cluster's name, or empty if the advice is blocked
 * @param sheet the cover page
 * @param answers every question with its answer
 * @param reasons the deciding rules, with the answers that triggered them
 * @param changes the smallest changes that give blocked answers a design
 * @param warnings risks that remain, most serious first
 * @param blockers the reasons that no design is suitable. Empty unless the advice is
 * blocked
 * @param single whether the cluster is one server without failover
 * @param machines the required hosts
 * @param availability the yearly downtime budget
 * @param rulesVersion hash of the rule files
 * @param generatorVersion the advisor's version
 * @param alternatives options to consider before building the cluster
 * @param comparison both designs, or null without automatic failover
 * @param chart what the machines buy, or null without a cluster to compare with
 * @param facts values that the pages need apart from their sentences
 * @param decision the requirements' verdicts and what to order
 * @param clusterChange what the files do to a running cluster, or null for a new one
 * @param opening the verdict, or null without a cluster
 * @param designReasons what follows from each topic, or null without a cluster
 * @param drawing the layers, or null without a cluster
 * @param recovery the tables of failures, or null without a cluster
 */
public record ReportView(@Nullable String design, Message headline, Message summary, Message why, Message advised,
		List<Tile> tiles, String cluster, CoverPage sheet, List<GivenAnswer> answers, List<Reason> reasons,
		List<Change> changes, List<Notice> warnings, List<Notice> blockers, boolean single, List<Machine> machines,
		@Nullable Budget availability, String rulesVersion, String generatorVersion, Alternatives alternatives,
		@Nullable Comparison comparison, @Nullable DowntimeChart chart, Facts facts, Decision decision,
		@Nullable ClusterChange clusterChange, @Nullable Opening opening, @Nullable DesignReasons designReasons,
		@Nullable Drawing drawing, @Nullable Recovery recovery, @JsonIgnore Supplier<Details> details) {

	public ReportView {
		tiles = List.copyOf(tiles);
		answers = List.copyOf(answers);
		reasons = List.copyOf(reasons);
		changes = List.copyOf(changes);
		warnings = List.copyOf(warnings);
		blockers = List.copyOf(blockers);

		machines = List.copyOf(machines);

	}

	/** Formats answers as a query string. Ids need no escaping. */
	public static String query(Map<String, String> answers) {
		return new TreeMap<>(answers).entrySet()
			.stream()
			.map((answer) -> answer.getKey() + "=" + answer.getValue())
			.collect(Collectors.joining("&"));
	}

	public List<Side> ownSide() {
		return sides().stream().limit(1).toList();
	}

	@JsonProperty
	public List<Side> sides() {
		return this.details.get().sides();
	}

	@JsonProperty
	public List<Size> sizes() {
		return this.details.get().sizes();
	}

	@JsonProperty
	public Message rebuild() {
		return this.details.get().rebuild();
	}

	@JsonProperty
	public List<Port> ports() {
		return this.details.get().ports();
	}

	@JsonProperty
	public List<Chosen> settings() {
		return this.details.get().settings();
	}

	@JsonProperty
	public @Nullable ClientSettings clientSettings() {
		return this.details.get().clientSettings();
	}

	/**
	 * Returns the cluster's name. The result is empty if the cluster still has the
	 * example name.
	 */
	public String name() {
		return cluster().equals(Inventory.EXAMPLE_NAME.value()) ? "" : cluster();
	}

	/**
	 * Counts the answers from one source: given, default, derived, changed or assumed.
	 */
	public long answersFrom(String source) {
		return answers().stream().filter((answer) -> answer.source().equals(source)).count();
	}

	public List<GivenAnswer> answered(String source) {
		return answers().stream().filter((answer) -> answer.source().equals(source)).toList();
	}

	/**
	 * The verdict, wherever people read it. Blocked advice only has the
	 * {@link #headline()}, which JSON keeps.
	 */
	public Message title() {
		ClusterChange change = clusterChange();
		if (change != null) {
			return change.headline();
		}
		Opening opening = opening();
		return (opening != null) ? opening.title() : headline();
	}

	/** What the first page leaves out. It is only calculated when it is shown. */
	public record Details(List<Side> sides, List<Size> sizes, Message rebuild, List<Port> ports, List<Chosen> settings,
			@Nullable ClientSettings clientSettings) {
	}

	/**
	 * Values that the pages need apart from their sentences.
	 *
	 * @param vip the virtual IP, or empty if there is none
	 * @param suggested whether the headline is the first of the alternatives
	 * @param topTiles how many tiles stand beside the verdict
	 * @param carried the inventory fields that links keep
	 */
	public record Facts(String vip, List<Message> steps, boolean suggested, int topTiles, Map<String, String> carried) {

		public static final int USUAL_TILES = 3;

		public Facts {
			steps = List.copyOf(steps);
			carried = Map.copyOf(carried);
		}

	}

	/**
	 * A key result. The {@code kept} field shows whether the target is met, and is null
	 * if there is no target.
	 *
	 * @param id what the tile states, such as outage or loss
	 * @param bound the worst case if the value is the usual one
	 */
	public record Tile(String id, Message about, Message value, Message wish, @Nullable Boolean kept,
			@Nullable Message bound) {

		public Tile(String id, Message about, Message value, Message wish, @Nullable Boolean kept) {
			this(id, about, value, wish, kept, null);
		}

		/** The bound and the other small print. */
		public Message note() {
			return (this.bound != null) ? this.bound.then(this.wish) : this.wish;
		}

		public boolean missed() {
			return Boolean.FALSE.equals(this.kept);
		}

	}

	/**
	 * A question with its answer. The source is "given", "default", "derived", "changed"
	 * or "assumed" (for "not sure").
	 */
	public record GivenAnswer(String id, Message question, String option, Message answer, Message meaning,
			String source) {

		/** Names the question in a word or two, as in "Backups: S3". */
		public Message briefly() {
			return Message.of("answer.brief", Message.find("brief." + this.id).orElse(this.question), this.answer);
		}

	}

	/**
	 * A rule that fired, with display text for the answers that triggered it.
	 *
	 * @param design the design that the rule argues for
	 */
	public record Reason(String rule, String design, Message effect, Message because, List<Message> answers,
			List<RuleSource> sources) {

	}

	/**
	 * A change that gives blocked answers a design.
	 *
	 * @param words each question with its new answer
	 * @param answers all answers after the change
	 */
	public record Change(List<Message> words, Map<String, String> answers, Message outcome) {

		public String query() {
			return ReportView.query(this.answers);
		}

	}

	/**
	 * A warning or a blocker.
	 *
	 * @param missed whether the notice is about a missed target
	 * @param harm the id of a {@link Harm}
	 * @param fix the changed answer that removes the warning, if there is one
	 * @param kind the id of a {@link Finding.Kind}
	 * @param sharedRemedy the remedy of the requirement that the warning is about, if it
	 * replaces the warning's own
	 * @param repeats whether a verdict says the same, so that only the details list it
	 */
	public record Notice(String rule, Message headline, Message reason, Message change, List<RuleSource> sources,
			boolean missed, String harm, @Nullable Fix fix, String kind, @Nullable Remedy sharedRemedy,
			boolean repeats) {

		public Message remedy() {
			if (this.sharedRemedy != null) {
				return this.sharedRemedy.words();
			}
			return this.change;
		}

		public boolean has(Harm level) {
			return this.harm.equals(level.id());
		}

	}

	/**
	 * An answer that removes a warning.
	 *
	 * @param words the question and its new answer
	 * @param query all answers after the change, as a query string
	 * @param givesUp what gets worse with it
	 */
	public record Fix(Message words, String query, List<Message> givesUp) {

		public Fix {
			givesUp = List.copyOf(givesUp);
		}

	}

	/**
	 * One of the two designs, evaluated for the given answers.
	 *
	 * @param whose the clients that the figures apply to
	 */
	public record Side(String design, Message title, boolean recommended, int hosts, List<Message> parts,
			Message vipHolder, List<Message> survives, List<Message> doesNotSurvive, List<Message> gains,
			List<OutageView> forecasts, List<Message> measured, Message whose) {

		public Side {
			measured = List.copyOf(measured);
		}

	}

	/**
	 * A row in the size comparison table, formatted for display.
	 *
	 * @param more benefits and costs compared with the previous row, or empty for the
	 * first row
	 * @param total the cores, RAM and disk of all machines
	 */
	public record Size(Message name, boolean recommended, int hosts, int services, Message outage, Message loss,
			Message availability, List<Message> survives, Message more, Message total) {

		public Size {
			survives = List.copyOf(survives);
		}

	}

	/** A host that the user must provide. */
	public record Machine(String name, String address, List<String> roles, String site) {

		/**
		 * The site of a standby's hosts. A site that a user names can't contain a space.
		 */
		public static final String STANDBY = "standby cluster";

		public boolean onStandby() {
			return this.site.equals(STANDBY);
		}

		public boolean has(Role role) {
			return this.roles.contains(role.id());
		}

		public String programs() {
			return Stream.of(Role.values())
				.filter(this::has)
				.flatMap((role) -> role.programs().stream())
				.collect(Collectors.joining(", "));
		}

	}

	/** A network connection that the firewall allows. */
	public record Port(Message from, Message to, Message port, Message purpose) {

	}

	/** A setting with the reason for its value. */
	public record Chosen(String name, String value, Message because) {

	}

}
