package dev.pghaadvisor.forecast.evidence;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.text.Message;

/** An evidence file's name and contents. */
public record Recording(String file, Evidence evidence) {

	/**
	 * Adds the scenario's measurements, if any, to a forecast for an identical cluster.
	 */
	Optional<Forecast> measured(Forecast forecast, boolean earlierFiles) {
		return this.evidence.drill(forecast.scenario()).map((summary) -> {
			Message label = Message.of("proof.measured", summary.words(), this.evidence.shape().platform().title(),
					this.evidence.recorded().toString());
			label = this.evidence.isUnencrypted() ? Message.of("proof.without-tls", label) : label;
			label = withFailedRuns(dated(label, earlierFiles), summary);
			return forecast.withEvidence(simulated(label), EvidenceTable.name(this.file), summary.drill().runs(),
					earlierFiles);
		});
	}

	/**
	 * Adds the scenario's measurements, if any, to a forecast that uses different
	 * settings.
	 */
	Optional<Forecast> nearest(Forecast forecast, Predicate<Evidence> earlierFiles) {
		return this.evidence.drill(forecast.scenario())
			.map((summary) -> forecast.withEvidence(
					Message.of("proof.nearest", this.evidence.timers().ttl(), this.evidence.timers().mode(),
							simulated(dated(summary.words(), earlierFiles.test(this.evidence)))),
					EvidenceTable.name(this.file), List.of(), false));
	}

	private static Message dated(Message label, boolean earlierFiles) {
		return earlierFiles ? Message.of("proof.earlier-files", label) : label;
	}

	private static Message withFailedRuns(Message label, DrillSummary summary) {
		if (summary.failedRuns() == 0) {
			return label;
		}
		return Message.of("listed", label,
				Message.of("proof.failed-checks", summary.failures(), Message.joined(" ", summary.broken())));
	}

	private Message simulated(Message label) {
		Timers timers = this.evidence.timers();
		return timers.played() ? Message.of("proof.simulated", timers.simulated(), label) : label;
	}

}
