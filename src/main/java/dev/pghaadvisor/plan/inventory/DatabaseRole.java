package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * An additional PostgreSQL role. Each additional database is owned by one of these roles.
 *
 * @param name the role's login name
 * @param grants the databases that the role can connect to, without duplicates
 * @param maintenance whether the role can also connect to the {@code postgres} database
 * @param createdb whether the role can create databases, and connect to them
 * @param networks the role's subnets, or empty to use the application subnets
 */
public record DatabaseRole(SqlName name, List<Grant> grants, boolean maintenance, boolean createdb,
		List<Cidr> networks) {

	/** Describes the format that {@link #parse} reads. */
	static final Message VALID = Message.of("valid.role");

	/** Some applications connect to this database to list the other databases. */
	private static final String MAINTENANCE = "postgres";

	private static final String CREATEDB = "createdb=yes";

	/** The word limit per line, which is far higher than any real role needs. */
	private static final int MAX_WORDS = 32;

	/**
	 * @throws IllegalArgumentException if the role has no database or lists the same
	 * database twice
	 */
	public DatabaseRole {
		if (grants.isEmpty() && !maintenance) {
			throw new InvalidInputException(Message.of("field.roles.no-database", Shown.of(name.value())));
		}
		List<SqlName> seen = new ArrayList<>();
		for (Grant grant : grants) {
			if (seen.contains(grant.database())) {
				throw new InvalidInputException(Message.of("field.roles.database-twice",
						Shown.of(grant.database().value()), Shown.of(name.value())));
			}
			seen.add(grant.database());
		}
		grants = List.copyOf(grants);
		networks = List.copyOf(networks);
	}

	/**
	 * A role's privileges in one database.
	 *
	 * @param database the database
	 * @param right the privilege level
	 */
	public record Grant(SqlName database, Right right) {

		/** Group names such as app:write must fit into 63 bytes. */
		private static final int LONGEST = 63 - ":write".length();

		/**
		 * @throws IllegalArgumentException if the database's name is too long to use in a
		 * group name
		 */
		public Grant {
			if (right != Right.OWNER && database.value().length() > LONGEST) {
				throw new InvalidInputException(
						Message.of("field.roles.long-database", Shown.of(database.value()), LONGEST));
			}
		}

		private static Grant parse(String word) {
			String[] parts = word.split("=", 2);
			SqlName database = new SqlName(parts[0]);
			return new Grant(database, (parts.length == 1) ? Right.READ : Named
				.find(Right.class, parts[1].toLowerCase(Locale.ROOT))
				.orElseThrow(
						() -> new InvalidInputException(Message.of("field.roles.no-privilege", Shown.of(parts[1])))));
		}

		@Override
		public String toString() {
			return this.database + "=" + this.right.id();
		}

	}

	/** Privilege levels, from lowest to highest. */
	public enum Right implements Named {

		READ, WRITE, OWNER;

	}

	/**
	 * Parses a line in the format that {@link #toString()} writes.
	 * @throws IllegalArgumentException if the line is not {@link #VALID}
	 */
	static DatabaseRole parse(String line) {
		List<String> words = Typed.list(line.replace(" =", "=").replace("= ", "="));
		if (words.isEmpty() || words.size() > MAX_WORDS) {
			throw new InvalidInputException(Message.of("field.roles.words", MAX_WORDS));
		}
		SqlName name = new SqlName(words.get(0));
		List<Grant> grants = new ArrayList<>();
		List<Cidr> networks = new ArrayList<>();
		boolean createdb = false;
		for (String word : words.subList(1, words.size())) {
			// Subnets have a slash or start with a digit. Database names never contain a
			// slash or start with a digit.
			if (word.contains("/") || Character.isDigit(word.charAt(0))) {
				networks.add(Cidr.parseOrHost(word));
			}
			else if (word.matches("(?i)createdb=(yes|true|on|no|false|off)")) {
				createdb = word.matches("(?i).*=(yes|true|on)");
			}
			else if (!word.equals(MAINTENANCE)) {
				grants.add(Grant.parse(word));
			}
		}
		return new DatabaseRole(name, grants, words.contains(MAINTENANCE) || createdb && grants.isEmpty(), createdb,
				Cidr.widest(networks));
	}

	/** Names of the databases that the role can connect to. */
	public List<String> databases() {
		return Stream.concat(this.grants.stream().map((grant) -> grant.database().value()), maintenanceDatabase())
			.toList();
	}

	private Stream<String> maintenanceDatabase() {
		return this.maintenance ? Stream.of(MAINTENANCE) : Stream.empty();
	}

	@Override
	public String toString() {
		return Stream
			.of(Stream.of(this.name), this.grants.stream(), maintenanceDatabase(),
					Stream.of(CREATEDB).filter((word) -> this.createdb), this.networks.stream())
			.flatMap((words) -> words)
			.map(Object::toString)
			.collect(Collectors.joining(" "));
	}

}
