package dev.pghaadvisor.report.view;

import java.time.LocalDate;
import java.util.List;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * A recorded failure, without and with HAProxy. Each side shows the run with the median
 * write outage.
 *
 * @param seconds the length of the time axis
 */
public record Replay(int seconds, LocalDate recorded, List<Side> sides, Failure failure) {

	public enum Failure implements Named {

		POWER_LOSS, OTHER_HOST, BROKEN_LINK, CUT_OFF, FREEZE, CRASH, SWITCHOVER

	}

	/** Where HAProxy runs, if at all, and which host has the virtual IP. */
	public enum Setup implements Named {

		SIMPLE, SHARED_HOSTS, VIP_ON_LEADER, OWN_HOSTS

	}

	/**
	 * @param proxies the hosts that run HAProxy
	 * @param failed the host that the failure hits
	 */
	public record Side(Setup setup, List<String> proxies, List<String> databases, String failed, List<Phase> phases,
			List<Track> tracks, @Nullable Message conclusion) {

	}

	/**
	 * Who leads and who has the VIP, until the next phase. Either can be empty.
	 *
	 * @param from seconds since the failure, which is negative before it
	 */
	public record Phase(double from, String leader, String vip, Message event) {

		public long second() {
			return Math.round(this.from);
		}

	}

	/** One client's bar, and how long it went without a result. */
	public record Track(Message client, ClientLane lane, Message result) {

		public boolean endless() {
			return this.result.key().equals("designs.hangs");
		}

	}

}
