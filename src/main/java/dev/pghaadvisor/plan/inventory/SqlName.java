package dev.pghaadvisor.plan.inventory;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * Name of a database or role. The name is quoted in SQL, but needs no quotes in {@code
 * pg_hba.conf}, YAML, shell scripts or connection strings.
 *
 * @param value 1 to 63 characters, PostgreSQL's limit for names
 */
public record SqlName(String value) {

	static final Message VALID = Message.of("valid.sql-name");

	private static final Pattern PATTERN = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,62}");

	/** Database and role names that every cluster already uses. */
	private static final Set<String> TAKEN = Set.of("postgres", "template0", "template1", "replicator", "rewind",
			"rewind_user", "root");

	/**
	 * Words with a special meaning in YAML or in the role column of pg_hba.conf.
	 */
	private static final Set<String> KEYWORDS = Set.of("replication", "sameuser", "samerole", "samegroup", "public",
			"none", "yes", "no", "off", "y", "n");

	/**
	 * PostgreSQL 17's reserved keywords, including those that can be used as function or
	 * type names. Appendix C of the manual marks these keywords as "reserved" in the
	 * PostgreSQL column.
	 */
	private static final Set<String> RESERVED = Set.of("all", "analyse", "analyze", "and", "any", "array", "as", "asc",
			"asymmetric", "authorization", "binary", "both", "case", "cast", "check", "collate", "collation", "column",
			"concurrently", "constraint", "create", "cross", "current_catalog", "current_date", "current_role",
			"current_schema", "current_time", "current_timestamp", "current_user", "default", "deferrable", "desc",
			"distinct", "do", "else", "end", "except", "false", "fetch", "for", "foreign", "freeze", "from", "full",
			"grant", "group", "having", "ilike", "in", "initially", "inner", "intersect", "into", "is", "isnull",
			"join", "lateral", "leading", "left", "like", "limit", "localtime", "localtimestamp", "natural", "not",
			"notnull", "null", "offset", "on", "only", "or", "order", "outer", "overlaps", "placing", "primary",
			"references", "returning", "right", "select", "session_user", "similar", "some", "symmetric", "system_user",
			"table", "tablesample", "then", "to", "trailing", "true", "union", "unique", "user", "using", "variadic",
			"verbose", "when", "where", "window", "with");

	/**
	 * @throws IllegalArgumentException if the name is not {@link #VALID}
	 */
	public SqlName {
		if (!PATTERN.matcher(value).matches()) {
			throw new InvalidInputException(Message.of("invalid.sql-name", Shown.of(value)));
		}
		// Programs other than PostgreSQL might ignore case.
		String lower = value.toLowerCase(Locale.ROOT);
		if (lower.startsWith("pg_")) {
			throw new InvalidInputException(Message.of("input.pg-prefix", Shown.of(value)));
		}
		if (TAKEN.contains(lower)) {
			throw new InvalidInputException(Message.of("input.own-name", Shown.of(value)));
		}
		if (KEYWORDS.contains(lower) || RESERVED.contains(lower)) {
			throw new InvalidInputException(Message.of("input.reserved-word", Shown.of(value)));
		}
	}

	@Override
	public String toString() {
		return this.value;
	}

}
