package dev.pghaadvisor.forecast.evidence;

import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.forecast.Forecast;

/** Evidence with the name of its file. */
public record Recording(String file, Evidence evidence) {

	/** Adds the measurements to a forecast of an identical cluster, if there are any. */
	Optional<Forecast> measured(Forecast forecast, boolean earlierFiles) {
		return this.evidence.drill(forecast.scenario()).map((summary) -> {
			String text = "%smeasured %s on %s, %s%s%s%s".formatted(simulated(), summary.words(),
					this.evidence.shape().platform().title(), this.evidence.recorded(), this.evidence.transport(),
					earlierFiles ? ", " + Measurements.EARLIER_FILES : "", summary.brokenWords());
			return forecast.withEvidence(text, EvidenceTable.name(this.file), summary.drill().runs());
		});
	}

	/** Adds the measurements to a forecast with other settings, if there are any. */
	Optional<Forecast> nearest(Forecast forecast) {
		String text = Forecast.NOT_PROVEN + "; nearest: " + this.evidence.timers().words() + ": " + simulated();
		return this.evidence.drill(forecast.scenario())
			.map((summary) -> forecast.withEvidence(text + summary.words(), EvidenceTable.name(this.file), List.of()));
	}

	/** Caveat for recordings with a simulated load balancer, or else empty. */
	private String simulated() {
		Timers timers = this.evidence.timers();
		return timers.played()
				? "not proven with the load balancer itself; with an HAProxy that simulates " + timers.probes() + ": "
				: "";
	}

}
