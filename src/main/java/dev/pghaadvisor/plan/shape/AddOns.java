package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.plan.inventory.S3;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Settings;

/**
 * Optional parts of a cluster.
 *
 * @param pooler how PgBouncer shares connections
 * @param backups where pgBackRest stores backups
 * @param monitoring whether hosts expose metrics to Prometheus
 * @param reporting whether long-running reports should get their own replica
 */
public record AddOns(Pooler pooler, Backups backups, boolean monitoring, boolean reporting) {

	public static final AddOns NONE = new AddOns(Pooler.NONE, Backups.NONE, false, false);

	public static final Choice.Ruled<Pooler> POOLER = new Choice.Ruled<>("pool-mode", Values.of(Pooler.class));

	public static final Choice.Ruled<Backups> BACKUPS = new Choice.Ruled<>("backup-repository",
			Values.of(Backups.class));

	public static final Choice.Ruled<Boolean> MONITORING = new Choice.Ruled<>("exporters", Values.ON_OFF);

	public static final Choice.Ruled<Boolean> REPORTING = new Choice.Ruled<>("reporting-replica", Values.ON_OFF);

	/** PgBouncer's {@code pool_mode}. */
	public enum Pooler implements Named {

		NONE, TRANSACTION, SESSION

	}

	/** Location of pgBackRest's repository. */
	public enum Backups implements Named {

		NONE, HOST, WITNESS, S3

	}

	/**
	 * Monitoring relies on programs that only the installer sets up.
	 */
	public static AddOns of(Settings settings) {

		return new AddOns(settings.value(POOLER), settings.value(BACKUPS),
				settings.value(MONITORING) && Platform.of(settings).installed(), settings.value(REPORTING));
	}

	public boolean pooled() {
		return this.pooler != Pooler.NONE;
	}

	public boolean backedUp() {
		return this.backups != Backups.NONE;
	}

	/** Returns whether a host keeps the repository, with or without another role. */
	public boolean backupHost() {
		return this.backups == Backups.HOST || this.backups == Backups.WITNESS;
	}

	public boolean s3() {
		return this.backups == Backups.S3;
	}

	/** The suffix for a shape's id, which is empty if there are no add-ons. */
	String suffix() {
		return (pooled() ? "-" + this.pooler.id() : "") + (backedUp() ? "-" + this.backups.id() : "")
				+ (this.monitoring ? "-monitored" : "") + (this.reporting ? "-reporting" : "");
	}

}
