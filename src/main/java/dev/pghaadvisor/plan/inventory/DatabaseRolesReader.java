package dev.pghaadvisor.plan.inventory;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import dev.pghaadvisor.plan.inventory.DatabaseRole.Grant;
import dev.pghaadvisor.plan.inventory.DatabaseRole.Right;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Reads additional roles, one per line, and checks them against each other. */
final class DatabaseRolesReader {

	static final String FIELD = "databaseRoles";

	static final FieldType<List<DatabaseRole>> TYPE = FieldType.dependent(FieldType.STRINGS,
			(roles) -> roles.stream().map(Object::toString).toList());

	/** The maximum number of lines, including empty lines. */
	private static final int MAX_LINES = 64;

	private final SqlName database;

	private final SqlName applicationUser;

	private final List<InputError> errors;

	/** The roles, keyed by position so that errors can include the line number. */
	private final Map<Integer, DatabaseRole> roles = new TreeMap<>();

	private boolean refused;

	/**
	 * False if the database name was invalid and has been replaced by the example name.
	 */
	private final boolean knowsDatabase;

	private final boolean knowsUser;

	DatabaseRolesReader(SqlName database, SqlName applicationUser, List<InputError> errors) {
		this.database = database;
		this.applicationUser = applicationUser;
		this.errors = errors;
		this.knowsDatabase = errors.stream().noneMatch((error) -> error.field().equals("database"));
		this.knowsUser = errors.stream().noneMatch((error) -> error.field().equals("applicationUser"));
		this.refused = !this.knowsDatabase;
	}

	List<DatabaseRole> read(@Nullable Object given) {
		if (!(((given instanceof String text) ? text.lines().toList() : given) instanceof List<?> lines)
				|| lines.size() > MAX_LINES) {
			this.errors.add(new InputError(FIELD, Message.of("field.roles.length", MAX_LINES),
					List.of((given instanceof List<?> || given instanceof String) ? Message.of("valid.lines", MAX_LINES)
							: DatabaseRole.VALID)));
			return List.of();
		}
		for (int index = 0; index < lines.size(); index++) {
			if (!(lines.get(index) instanceof String line)) {
				refuse(index, Message.of("input.needs-text"), DatabaseRole.VALID);
			}
			else if (!line.isBlank()) {
				read(index, line);
			}
		}
		checkNames();
		checkDatabases();
		return List.copyOf(this.roles.values());
	}

	private void read(int index, String line) {
		try {
			this.roles.put(index, DatabaseRole.parse(line));
		}
		catch (IllegalArgumentException ex) {
			refuse(index, InvalidInputException.reasonOf(ex), DatabaseRole.VALID);
		}
	}

	/**
	 * Rejects duplicate names, ignoring case. Each role has a password file, and file
	 * systems can be case-insensitive.
	 */
	private void checkNames() {
		Set<String> taken = new HashSet<>();
		this.roles.forEach((index, role) -> {
			boolean addsRights = role.name().equals(this.applicationUser) && role.grants().isEmpty()
					&& role.networks().isEmpty();
			if (this.knowsUser && !addsRights && role.name().value().equalsIgnoreCase(this.applicationUser.value())) {
				refuse(index, Message.of("field.roles.is-application", Shown.of(role.name().value()),
						Shown.of(this.database.value())), Message.of("field.roles.application"));
			}
			else if (!taken.add(role.name().value().toLowerCase(Locale.ROOT))) {
				refuse(index, Message.of("field.roles.twice", Shown.of(role.name().value())),
						Message.of("valid.line-per-role"));
			}
		});
	}

	/** Checks that every database has exactly one owner. */
	private void checkDatabases() {
		Map<SqlName, SqlName> owners = new HashMap<>();
		if (this.knowsDatabase) {
			owners.put(this.database, this.applicationUser);
		}
		this.roles.forEach((index,
				role) -> role.grants().stream().filter((grant) -> grant.right() == Right.OWNER).forEach((grant) -> {
					SqlName other = owners.putIfAbsent(grant.database(), role.name());
					if (other != null) {
						refuse(index,
								Message.of("field.roles.other-owner", Shown.of(grant.database().value()),
										Shown.of(other.value())),
								Message.of("valid.other-right", grant.database(), grant.database()));
					}
				}));
		// The owner might have been defined on a line that was rejected.
		if (!this.refused) {
			this.roles.forEach((index, role) -> role.grants()
				.stream()
				.map(Grant::database)
				.filter((name) -> !owners.containsKey(name))
				.forEach((name) -> refuse(index, Message.of("field.roles.no-owner", Shown.of(name.value())),
						name.value().equalsIgnoreCase("createdb") ? Message.plain("createdb=yes")
								: Message.of("valid.owned-database", knownDatabases(owners), name))));
		}
	}

	private static String knownDatabases(Map<SqlName, SqlName> owners) {
		return String.join(", ", owners.keySet().stream().map(SqlName::value).sorted().toList());
	}

	private void refuse(int index, Message reason, Message valid) {
		this.refused = true;
		this.errors.add(new InputError(FIELD + "[" + index + "]", reason, List.of(valid)));
	}

}
