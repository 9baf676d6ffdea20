package dev.pghaadvisor.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.pghaadvisor.bundle.ClientSettings;
import dev.pghaadvisor.plan.inventory.Inventory;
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
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The sections that a page can ask for. {@link ReportView} describes them, and holds them
 * all for the store.
 */
public interface Report {

	@Nullable String design();

	String headline();

	String summary();

	String why();

	String margin();

	String advised();

	List<Tile> tiles();

	String cluster();

	List<GivenAnswer> answers();

	List<Reason> reasons();

	List<Change> changes();

	List<Notice> warnings();

	List<Notice> blockers();

	List<Side> sides();

	/** The first of the sides, or none if the advice is blocked. */
	List<Side> ownSide();

	/** The titles above the comparison, starting with the own design. */
	List<String> designs();

	List<Size> sizes();

	String rebuild();

	List<Machine> machines();

	List<Port> ports();

	List<Chosen> settings();

	@Nullable Budget availability();

	String rulesVersion();

	/**
	 * Returns whether a frozen layout shows this report, with the words of its release.
	 */
	default boolean hasEarlierLayout() {
		return false;
	}

	/**
	 * Returns whether the report was stored before schema 19, and keeps the sections and
	 * offers of its release.
	 */
	default boolean predatesRecovery() {
		return false;
	}

	String generatorVersion();

	Alternatives alternatives();

	List<Contrast> comparison();

	Facts facts();

	Decision decision();

	@Nullable Opening opening();

	@Nullable DesignReasons designReasons();

	@Nullable Drawing drawing();

	@Nullable Recovery recovery();

	@Nullable ClusterChange clusterChange();

	@Nullable Replay replay();

	@Nullable ClientSettings clientSettings();

	/** Returns whether the cluster has one member, so that nothing fails over. */
	boolean single();

	/** Open questions, which only earlier reports list. */
	default List<String> toFindOut() {
		return List.of();
	}

	/** A rule's sentence as this report says it. */
	default Message said(Message sentence) {
		return sentence;
	}

	/** Returns whether the report's own page also has the details. */
	default boolean inOnePiece() {
		return false;
	}

	/**
	 * Returns the cluster's name. The result is empty if the cluster still has the
	 * example name.
	 */
	default String name() {
		return cluster().equals(Inventory.EXAMPLE_NAME.value()) ? "" : cluster();
	}

	/** Label for the report's design and size. */
	default String chosen() {
		return advised().isEmpty() ? "Recommended" : "Yours";
	}

	/**
	 * Counts the answers from one source: given, default, derived, changed or assumed.
	 */
	default long answersFrom(String source) {
		return answers().stream().filter((answer) -> answer.source().equals(source)).count();
	}

	default List<GivenAnswer> answered(String source) {
		return answers().stream().filter((answer) -> answer.source().equals(source)).toList();
	}

	/** Adds the stated size of the database to a link's parameters. */
	default Map<String, String> withSize(Map<String, String> parameters) {
		Map<String, String> all = new LinkedHashMap<>(parameters);
		all.putAll(facts().carried());
		return all;
	}

	/** Nothing fails over on one server, so its pages aren't about HAProxy. */
	default @Nullable HaproxyAnswer shownHaproxy() {
		return single() ? null : decision().haproxy();
	}

	/** What a link preview says after the verdict. It has no names or addresses. */
	default String preview() {
		String score = decision().requirements().isEmpty() ? "" : decision().score() + ".";
		String figures = tiles().stream()
			.map((tile) -> " " + tile.about() + ": " + tile.value() + ".")
			.collect(Collectors.joining());
		return (score + figures).strip();
	}

	/**
	 * The verdict, wherever people read it. Blocked advice and earlier reports only have
	 * the {@link #headline()}, which JSON keeps.
	 */
	default Message title() {
		ClusterChange change = clusterChange();
		if (change != null) {
			return change.headline();
		}
		Opening opening = opening();
		return (opening != null) ? opening.title() : Message.plain(headline());
	}

	/** The verdict in the browser's tab. */
	default Message tabTitle() {
		return title();
	}

	default Brief brief() {
		return new Brief(this);
	}

	/** Returns a chart that compares both designs for every failure. */
	default FailureChart failures() {
		return FailureChart.of(sides());
	}

}
