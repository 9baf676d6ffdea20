package dev.pghaadvisor.plan;

import dev.pghaadvisor.plan.inventory.DatabaseRole;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.network.Transport;

/**
 * One line of {@code pg_hba.conf}.
 *
 * @param type {@code local}, {@code host} or {@code hostssl}
 * @param database comma-separated database names, or {@code replication}
 * @param user the role name
 * @param address an address with its prefix length, or empty for {@code local}
 * @param method {@code peer} or {@code scram-sha-256}
 * @param because the reason for the line
 */
public record HbaRule(String type, String database, String user, String address, String method, String because) {

	/** Authentication method for all network connections. */
	public static final String SCRAM = "scram-sha-256";

	/**
	 * Uses SCRAM whenever the stored password allows it. An imported role can still have
	 * an MD5 password.
	 */
	public static final String MD5_OR_SCRAM = "md5";

	/** Allows the application's role to connect to its database from a subnet. */
	public static HbaRule application(Inventory inventory, String address, String because) {
		return databaseRole(inventory.applicationRole(), address, because);
	}

	/** Turns a {@code host} line into {@code hostssl} if the cluster uses TLS. */
	HbaRule over(Transport transport) {
		return (transport == Transport.PLAIN || !this.type.equals("host")) ? this
				: new HbaRule("hostssl", this.database, this.user, this.address, this.method, this.because);
	}

	/** Allows an additional role to connect to its databases. */
	public static HbaRule databaseRole(DatabaseRole role, String address, String because) {
		// The names of the databases that a role will create are unknown. CONNECT
		// privileges still apply.
		return new HbaRule("host", role.createdb() ? "all" : String.join(",", role.databases()), role.name().value(),
				address, SCRAM, because);
	}

	/** The line itself, without the reason. */
	public String line() {
		return (this.type + " " + this.database + " " + this.user + " " + this.address).strip() + " " + this.method;
	}

}
