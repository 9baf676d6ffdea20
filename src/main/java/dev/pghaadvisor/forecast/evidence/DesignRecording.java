package dev.pghaadvisor.forecast.evidence;

import java.time.LocalDate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.forecast.client.Lane;
import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Named;

/**
 * One cluster of the comparison between the designs, as the lab writes it to
 * {@code src/main/resources/designs}. Times are seconds since the fault.
 *
 * @param size the id of a {@link Footprint}
 * @param answers the answers, which are the same for every cluster
 * @param bundleSha256 fingerprint of the files that affect a failover
 * @param hosts each host's roles
 */
public record DesignRecording(String size, Map<String, String> answers, String load, Map<String, String> versions,
		LocalDate recorded, String bundleSha256, Timers timers, Map<String, List<String>> hosts, List<Take> takes) {

	/** A driver with its default settings, which is always waiting for a reply. */
	public static final String WAITING = "waiting";

	/** The same driver with the settings that we recommend. */
	public static final String TUNED = "tuned";

	/** The one drill of the comparison that has no forecast, and so no scenario. */
	public static final String BROKEN_LINK = "broken_link";

	public DesignRecording {
		Named.of(Footprint.class, size);
		answers = Collections.unmodifiableMap(new LinkedHashMap<>(answers));
		versions = ProgramVersions.ordered(versions);
		hosts = Collections.unmodifiableMap(new LinkedHashMap<>(hosts));
		takes = List.copyOf(takes);
		Evidence.require(!takes.isEmpty(), "at least one take is required");
	}

	/**
	 * @throws IllegalArgumentException if the file is invalid
	 */
	public static DesignRecording read(String name, String json) {
		return EvidenceJson.read(name, json, DesignRecording.class);
	}

	/**
	 * One injected failure.
	 *
	 * @param failed the host that the fault hit
	 * @param repaired when the fault was repaired, or 0
	 * @param moments who led and who had the VIP, starting before the fault
	 * @param broken failed checks, one sentence each
	 */
	public record Take(String scenario, int run, String failed, double repaired, double ended, List<Moment> moments,
			List<Client> clients, List<String> broken) {

		public Take {
			if (!scenario.equals(BROKEN_LINK)) {
				Named.of(Scenario.class, scenario);
			}
			Run.seconds("repaired", repaired);
			Run.seconds("ended", ended);
			moments = List.copyOf(moments);
			clients = List.copyOf(clients);
			broken = List.copyOf(broken);
			Evidence.require(!moments.isEmpty() && moments.get(0).leaders().size() == 1,
					"a take starts with one leader");
		}

		/** The leader before the fault. */
		public String leader() {
			return this.moments.get(0).leaders().get(0);
		}

		public boolean vipOnLeader() {
			return this.moments.get(0).vip().contains(leader());
		}

		public Optional<Client> client(String name) {
			return this.clients.stream().filter((one) -> one.client().equals(name)).findFirst();
		}

	}

	/** A state that lasts until the next one. */
	public record Moment(double at, List<String> leaders, List<String> vip) {

		public Moment {
			leaders = List.copyOf(leaders);
			vip = List.copyOf(vip);
		}

	}

	/**
	 * What one client saw, with the fields of a {@link Run}.
	 *
	 * @param stillWaiting whether it had got neither a reply nor an error when the take
	 * ended
	 */
	public record Client(String client, double outageSeconds, double longestHangSeconds, int readOnlyErrors,
			int lostWrites, boolean stillWaiting, String saw) {

		public Client {
			Run.seconds("outageSeconds", outageSeconds);
			Run.seconds("longestHangSeconds", longestHangSeconds);
			Lane.parse(saw);
		}

	}

}
