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

/**
 * A role of PostgreSQL beside the application's. A database beside the application's
 * exists because such a role owns it.
 *
 * @param name what it logs in as
 * @param grants the databases that it may enter, each once
 * @param networks where it connects from; empty if from where the applications do
 */
public record DatabaseRole(SqlName name, List<Grant> grants, List<Cidr> networks) {

	/** The line that {@link #parse} reads, in words. */
	static final String VALID = "a role name, its databases (add =write or =owner for more than read access) "
			+ "and optional subnets, such as analyst app billing=write 192.0.2.0/25";

	/** Far more than anybody gives one role. */
	private static final int MOST_WORDS = 32;

	/**
	 * @throws IllegalArgumentException if it enters no database, or one twice
	 */
	public DatabaseRole {
		if (grants.isEmpty()) {
			throw new IllegalArgumentException(Shown.of(name.value()) + " has no database");
		}
		List<SqlName> seen = new ArrayList<>();
		for (Grant grant : grants) {
			if (seen.contains(grant.database())) {
				throw new IllegalArgumentException(
						Shown.of(grant.database().value()) + " is listed twice for " + Shown.of(name.value()));
			}
			seen.add(grant.database());
		}
		grants = List.copyOf(grants);
		networks = List.copyOf(networks);
	}

	/**
	 * What a role may do in one database.
	 *
	 * @param database the database
	 * @param right what the role may do there
	 */
	public record Grant(SqlName database, Right right) {

		/** The group with a right is called like app:write, in 63 bytes at most. */
		private static final int LONGEST = 63 - ":write".length();

		/**
		 * @throws IllegalArgumentException if the database's name is too long to name a
		 * group after it
		 */
		public Grant {
			if (right != Right.OWNER && database.value().length() > LONGEST) {
				throw new IllegalArgumentException(Shown.of(database.value()) + " is too long for a database "
						+ "with more roles. The limit is " + LONGEST + " characters");
			}
		}

		private static Grant parse(String word) {
			String[] parts = word.split("=", 2);
			SqlName database = new SqlName(parts[0]);
			return new Grant(database,
					(parts.length == 1) ? Right.READ
							: Named.find(Right.class, parts[1].toLowerCase(Locale.ROOT))
								.orElseThrow(() -> new IllegalArgumentException(
										Shown.of(parts[1]) + " isn't a right. The rights are read, write and owner")));
		}

		@Override
		public String toString() {
			return this.database + "=" + this.right.id();
		}

	}

	/** What a role may do in a database, from little to all. */
	public enum Right implements Named {

		READ("read"), WRITE("write"), OWNER("owner");

		private final String id;

		Right(String id) {
			this.id = id;
		}

		@Override
		public String id() {
			return this.id;
		}

	}

	/**
	 * Reads a line; {@link #toString()} writes it.
	 * @throws IllegalArgumentException if it is not {@link #VALID}
	 */
	static DatabaseRole parse(String line) {
		List<String> words = Typed.list(line.replace(" =", "=").replace("= ", "="));
		if (words.isEmpty() || words.size() > MOST_WORDS) {
			throw new IllegalArgumentException("A role is a line of 2 to " + MOST_WORDS + " words");
		}
		SqlName name = new SqlName(words.get(0));
		List<Grant> grants = new ArrayList<>();
		List<Cidr> networks = new ArrayList<>();
		for (String word : words.subList(1, words.size())) {
			// No database has a name with a slash or a first digit, and no network has
			// none.
			if (word.contains("/") || Character.isDigit(word.charAt(0))) {
				networks.add(Cidr.parse(word));
			}
			else {
				grants.add(Grant.parse(word));
			}
		}
		return new DatabaseRole(name, grants, Cidr.widest(networks));
	}

	/** Names of the databases that it may enter. */
	public List<String> databases() {
		return this.grants.stream().map((grant) -> grant.database().value()).toList();
	}

	@Override
	public String toString() {
		return Stream.of(Stream.of(this.name), this.grants.stream(), this.networks.stream())
			.flatMap((words) -> words)
			.map(Object::toString)
			.collect(Collectors.joining(" "));
	}

}
