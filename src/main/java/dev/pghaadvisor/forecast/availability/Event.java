package dev.pghaadvisor.forecast.availability;

import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** A cause of downtime, with its default assumptions. */
public enum Event {

	LEADER_LOST("leader-lost", Scenario.LEADER_POWEROFF, 2, 0),

	CRASH("crash", Scenario.POSTGRES_CRASH, 2, 0),

	SWITCHOVER("switchover", Scenario.SWITCHOVER, 12, 0),

	TWO_HOSTS("two-hosts", null, 0.05, 60),

	ENTRY_POINT("way-in", null, 0.02, 15),

	DISK_FULL("disk-full", null, 0.1, 60),

	MISTAKE("mistake", null, 0.5, 30),

	RESTORE("restore", null, 0.05, 0),

	SITE("site", null, 0.05, 8 * 60);

	private static final int WEEK_MINUTES = 7 * 24 * 60;

	private final String id;

	private final @Nullable Scenario scenario;

	private final double perYear;

	private final double minutes;

	Event(String id, @Nullable Scenario scenario, double perYear, double minutes) {
		this.id = id;
		this.scenario = scenario;
		this.perYear = perYear;
		this.minutes = minutes;
	}

	/** The event's name in URLs. */
	public String id() {
		return this.id;
	}

	public Message title(Shape shape) {
		boolean single = shape.single();
		return Message.of(switch (this) {
			case LEADER_LOST -> single ? "event.title.reboot" : "scenario.leader_poweroff";
			case CRASH -> single ? "event.title.crash" : "scenario.postgres_crash";
			case SWITCHOVER -> single ? "event.title.restart" : "scenario.switchover";
			case TWO_HOSTS -> single ? "event.title.server-lost" : "event.title.two-hosts";
			case ENTRY_POINT -> "event.title.entry-point";
			case DISK_FULL -> "event.title.disk-full";
			case MISTAKE -> "event.title.mistake";
			case RESTORE -> "event.title.restore";
			case SITE -> "event.title.site";
		});
	}

	/** One server has no entry point besides its own address. */
	public boolean concerns(Shape shape) {
		return this != ENTRY_POINT || !shape.single();
	}

	/** The rationale for the default values. */
	public Message because(Shape shape) {
		boolean single = shape.single();
		Message estimate = switch (this) {
			case LEADER_LOST -> Message.of(single ? "event.reboot" : "event.leader-lost");
			case CRASH -> Message.of("event.crash");
			case SWITCHOVER -> Message.of(single ? "event.restart" : "event.switchover");
			case TWO_HOSTS -> single ? Message.sentences(Message.of("event.server-lost"),
					Message.of("event.long-restore"), Message.of("event.no-backups")) : Message.of("event.two-hosts");
			case ENTRY_POINT -> Message.of("event.entry-point");
			case DISK_FULL -> Message.of("event.disk-full");
			case MISTAKE -> Message.of("event.mistake");
			case RESTORE -> Message.of("event.restore");
			case SITE -> Message.of("event.site");
		};
		return estimate.then(Message.of("event.wait").when(waitsForStaff()));
	}

	/**
	 * Returns whether the event needs a manual repair. The repair time is an assumption.
	 */
	public boolean people() {
		return this.scenario == null;
	}

	/**
	 * The scenario that describes the automatic recovery, or null for a manual repair.
	 */
	@Nullable Scenario scenario() {
		return this.scenario;
	}

	/** Whoever makes a mistake is already at work, and a site comes back without us. */
	boolean waitsForStaff() {
		return this == TWO_HOSTS || this == ENTRY_POINT || this == DISK_FULL;
	}

	double usualPerYear() {
		return this.perYear;
	}

	double usualMinutes() {
		return this.minutes;
	}

	/**
	 * The longest time that an assumption can have. Only a restore can outlast a week.
	 */
	public int mostMinutes() {
		return (this == RESTORE) ? YearlyDowntime.YEAR : WEEK_MINUTES;
	}

	/** The longest time with which this many events still fit into a year. */
	public int mostMinutes(double perYear) {
		return (int) Math.min(mostMinutes(), YearlyDowntime.YEAR / perYear);
	}

}
