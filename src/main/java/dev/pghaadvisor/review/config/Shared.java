package dev.pghaadvisor.review.config;

import dev.pghaadvisor.plan.settings.PatroniTimers;

/**
 * The settings that all members share. Patroni reads {@code bootstrap.dcs} only once, so
 * the two sources are never merged.
 *
 * @param live whether they come from {@code show-config} instead of {@code bootstrap.dcs}
 * @param whole whether an absent setting has its default
 */
public record Shared(Entry root, boolean live, boolean whole) {

	static final Shared UNKNOWN = new Shared(Entry.ABSENT, false, false);

	private static final int DAY = 86_400;

	public Entry at(String path) {
		return this.root.at(path);
	}

	public boolean knows(String path) {
		return this.whole || at(path).isSet();
	}

	boolean hasTimers() {
		return at("ttl").or(at("loop_wait")).or(at("retry_timeout")).isSet();
	}

	public boolean isSynchronous() {
		return at("synchronous_mode").isOn() || isQuorum();
	}

	public boolean isQuorum() {
		return at("synchronous_mode").word().equals("quorum");
	}

	public boolean isStandbyCluster() {
		return at("standby_cluster").isSet();
	}

	/** The timers as written, before Patroni corrects them. */
	public PatroniTimers timers() {
		return new PatroniTimers(seconds(at("ttl"), 30), seconds(at("loop_wait"), 10), seconds(at("retry_timeout"), 10),
				seconds(at("primary_start_timeout").or(at("master_start_timeout")), 300));
	}

	private static int seconds(Entry entry, int usual) {
		return Math.clamp(entry.number(usual), 0, DAY);
	}

	public long maximumLag() {
		return at("maximum_lag_on_failover").number(1 << 20);
	}

	/** Patroni replaces a value below 25 with the default (CMDLINE_OPTIONS). */
	public long maxConnections() {
		long stated = at("postgresql/parameters/max_connections").number(0);
		return (stated < 25) ? 100 : stated;
	}

}
