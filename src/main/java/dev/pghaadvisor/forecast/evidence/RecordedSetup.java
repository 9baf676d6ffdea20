package dev.pghaadvisor.forecast.evidence;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Named;
import org.apache.commons.io.function.Uncheck;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.function.SingletonSupplier;

/** The setups that the lab compares, with the same answers, load and timers. */
public enum RecordedSetup implements Named {

	/** The simple design, whose VIP is always on the leader. */
	SIMPLE(Footprint.SIMPLE_3, true),

	/** HAProxy on the database hosts, with the VIP on a replica. */
	SHARED_HOSTS(Footprint.FULL_3, false),

	/** The same cluster, with the VIP on the leader. */
	VIP_ON_LEADER(Footprint.FULL_3, true),

	/** HAProxy on two hosts of its own. */
	OWN_HOSTS(Footprint.FULL_5, false);

	private final Supplier<DesignRecording> recording;

	private final boolean vipOnLeader;

	RecordedSetup(Footprint size, boolean vipOnLeader) {
		this.recording = SingletonSupplier.of(() -> read("designs/" + size.id() + ".json"));
		this.vipOnLeader = vipOnLeader;
	}

	private static DesignRecording read(String name) {
		String json = Uncheck.get(() -> new ClassPathResource(name).getContentAsString(StandardCharsets.UTF_8),
				() -> "Cannot read " + name);
		return DesignRecording.read(name, json);
	}

	public DesignRecording recording() {
		return this.recording.get();
	}

	List<DesignRecording.Take> takes(String drill) {
		return recording().takes()
			.stream()
			.filter((take) -> take.scenario().equals(drill) && take.vipOnLeader() == this.vipOnLeader)
			.toList();
	}

}
