package dev.pghaadvisor.report.offers;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.DowntimeOption;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.Availability;
import dev.pghaadvisor.forecast.availability.Event;
import dev.pghaadvisor.forecast.availability.Promise;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.report.drawing.FailureChart;
import dev.pghaadvisor.report.failures.Durations;
import dev.pghaadvisor.report.view.DowntimeChart;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Words "What the machines buy", with a bar for each planned cluster. */
public final class DowntimeBars {

	/** The columns show how each option does on these requirements. */
	private static final Set<String> IN_COLUMNS = Set.of("rto", "rpo", "availability");

	/** A target further out than this would shrink the bars to nothing. */
	private static final double FARTHEST_TARGET = 3;

	private final Recommendation recommendation;

	private final Assessment own;

	private final List<DowntimeOption> options;

	private DowntimeBars(Recommendation recommendation, Assessment own, List<DowntimeOption> options) {
		this.recommendation = recommendation;
		this.own = own;
		this.options = options;
	}

	/** Returns null if there is no cluster, or none to compare it with. */
	public static @Nullable DowntimeChart of(Recommendation recommendation) {
		Assessment own = recommendation.assessment();
		List<DowntimeOption> options = recommendation.explanation().downtimeOptions();
		return (own == null || options.isEmpty()) ? null : new DowntimeBars(recommendation, own, options).chart();
	}

	private DowntimeChart chart() {
		DowntimeOption current = new DowntimeOption(Map.of(), new Candidate(this.own), false);
		List<DowntimeOption> all = Stream.concat(Stream.of(current), this.options.stream())
			.sorted(Comparator.comparing(DowntimeOption::minutes).reversed())
			.toList();
		Promise target = this.own.availability().target();
		double longest = Math.max(1, all.getFirst().minutes());
		boolean marked = this.own.availability().hasTarget() && target.allowedMinutes() < FARTHEST_TARGET * longest;
		double axis = marked ? Math.max(longest, target.allowedMinutes()) : longest;
		Message mark = marked ? Message.of("chart.target", Decimal.of(target.id())) : Message.NONE;
		return new DowntimeChart(lead(), all.stream().map((option) -> bar(option, all, axis)).toList(),
				marked ? FailureChart.percent(target.allowedMinutes(), axis) : "",
				mark.then(Message.of("chart.basis")));
	}

	private Message lead() {
		return this.options.stream()
			.filter((one) -> one.change().containsKey("hosts") && !one.change().containsKey("team"))
			.map((one) -> one.cluster().assessment())
			.findFirst()
			.map((other) -> this.own.shape().single() ? gain(other, this.own)
					: gain(this.own, other).then(fits(other).when(!sharesHardware(this.own))))
			.orElse(Message.NONE);
	}

	private static Message gain(Assessment cluster, Assessment server) {
		return Message.of("chart.gain", outage(server), outage(cluster))
			.when(server.shape().single() && !cluster.outage().lost().unbounded() && !sharesHardware(cluster));
	}

	private static boolean sharesHardware(Assessment cluster) {
		return cluster.plan().advice().answers().is("failure-domains", "shared");
	}

	private static Message withSharedHardware(Assessment cluster) {
		return (sharesHardware(cluster) && !cluster.outage().lost().unbounded()) ? Message.of("chart.unless-shared",
				outage(cluster), Durations.roughly(cluster.repair(Event.TWO_HOSTS).minutes())) : outage(cluster);
	}

	private Message fits(Assessment server) {
		Availability year = server.availability();
		return (server.shape().single() && year.hasTarget() && year.fits() && this.own.availability().fits())
				? Message.of("chart.server-fits", Decimal.of(year.target().id())) : Message.NONE;
	}

	private DowntimeChart.Bar bar(DowntimeOption option, List<DowntimeOption> all, double axis) {
		Assessment cluster = option.cluster().assessment();
		String query = option.reachable()
				? ReportView.query(this.recommendation.advice().answers().with(option.change()).given()) : "";
		Message outage = cluster.shape().single() ? withFrequency(cluster) : withSharedHardware(cluster);
		return new DowntimeChart.Bar(title(option), option.change().isEmpty(), needs(option), misses(option, all),
				outage, Message.of("chart.loss", loss(cluster)), cluster.availability().downtime().words(),
				FailureChart.percent(option.minutes(), axis), query);
	}

	/** A requirement that no option meets says nothing about their difference. */
	private Message misses(DowntimeOption option, List<DowntimeOption> all) {
		return Requirement.unmet(option.cluster()
			.unmet()
			.stream()
			.filter(this.recommendation.advice().answers()::isAsked)
			.filter((question) -> !IN_COLUMNS.contains(question))
			.filter((question) -> all.stream().anyMatch((one) -> one.cluster().meets(question)))
			.toList());
	}

	private Message needs(DowntimeOption option) {
		Message machines = Message.of("chart.machines", option.cluster().machines());
		boolean staff = option.cluster().isOnCall() && !new Candidate(this.own).isOnCall();
		return staff ? Message.of("chart.and-staff", machines) : machines;
	}

	private Message title(DowntimeOption option) {
		Map<String, String> change = option.change();
		if ("one".equals(change.get("hosts"))) {
			return Message.of(change.containsKey("team") ? "option.server-on-call" : "option.hosts.one");
		}
		if (change.isEmpty()) {
			return Message.of(this.own.shape().single() ? "option.this-setup" : "option.this-cluster");
		}
		Map.Entry<String, String> answer = change.entrySet().iterator().next();
		Message title = Message.of("option." + answer.getKey() + "." + answer.getValue());
		// A backup host can also vote, which turns two servers into a cluster.
		boolean becomesCluster = this.own.shape().single() && !option.cluster().nodes().single();
		return (becomesCluster && !answer.getKey().equals("hosts")) ? Message.of("option.as-cluster", title) : title;
	}

	private static Message outage(Assessment cluster) {
		if (cluster.shape().single()) {
			return Message.of("chart.about", Durations.roughly(cluster.repair(Event.TWO_HOSTS).minutes()));
		}
		return cluster.outage().lost().unbounded() ? Message.of("chart.until-replaced")
				: Message.of("tile.about", cluster.outage().typical());
	}

	/** A repair can be longer than the yearly downtime, because it is rare. */
	private static Message withFrequency(Assessment server) {
		double perYear = server.perYear(Event.TWO_HOSTS);
		boolean rare = perYear > 0 && perYear <= 0.5;
		return rare ? Message.of("chart.rarely", outage(server), Math.round(1 / perYear)) : outage(server);
	}

	private static Message loss(Assessment cluster) {
		if (cluster.plan().unsafeSettings().contains("fsync")) {
			return Message.of("loss.no-bound");
		}
		if (cluster.shape().single()) {
			return cluster.serverLoss().words();
		}
		DataLoss loss = cluster.loss();
		if (!loss.possible() && sharesHardware(cluster)) {
			return Message.of("loss.none-with-disks");
		}
		// The bound only holds at peak load, and the other options show their usual loss.
		return (loss.possible() && !loss.rare()) ? Message.of("tile.under-a-second") : loss.words();
	}

}
