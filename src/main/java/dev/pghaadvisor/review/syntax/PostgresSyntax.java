package dev.pghaadvisor.review.syntax;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.HbaSyntax;
import dev.pghaadvisor.plan.settings.KnownSetting;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Versions;
import dev.pghaadvisor.review.paste.Line;

/** Judges a member's access rules and parameters with the generator's validators. */
public final class PostgresSyntax {

	/** Settings of releases before 15. Patroni drops those that its server lacks. */
	private static final Pattern FORMER = Pattern.compile(
			"wal_keep_segments|checkpoint_segments|stats_temp_directory|operator_precedence_warning|vacuum_cleanup_index_scale_factor|replacement_sort_tuples|default_with_oids");

	/** Values that pg_settings doesn't list. */
	private static final Pattern ALIASES = Pattern
		.compile("wal_level (hot_standby|archive)|\\w+_min_messages (debug|info)");

	/** The parts of lists that PostgreSQL checks when it starts. */
	private static final Map<String, String> ITEMS = Map.of("datestyle",
			"iso|sql|postgres|german|mdy|dmy|ymd|us|euro|european", "log_destination",
			"stderr|csvlog|jsonlog|syslog|eventlog", "client_encoding",
			"utf-?8|unicode|sql_ascii|latin[1-9]|win125[0-8]");

	/** Other libraries can be installed, so only a typo of these counts. */
	private static final List<String> LIBRARIES = List.of("pg_stat_statements", "auto_explain", "pg_cron", "pgaudit",
			"timescaledb");

	private static final Set<String> ZONES = ZoneId.getAvailableZoneIds()
		.stream()
		.map((zone) -> zone.toLowerCase(Locale.ROOT))
		.collect(Collectors.toSet());

	private static final int MOST = 16;

	private static final Pattern PLACEHOLDER = Pattern
		.compile("<(?!hidden>)[\\w .-]+>(/\\d+)?|(?<=\\s)[\\d.]*+[xX][\\dxX.]*+/\\d+");

	private static final Pattern RULE = Pattern.compile("^\\s*+(?:local|host\\w*+)\\s|\\s(?:all|replication)\\s");

	/** A line of postgresql.conf (guc-file.l). */
	private static final Pattern ASSIGNMENT = Pattern.compile(
			"\\s*+[\\w.]++\\s*+=?\\s*+(?:(?:'(?:[^'\\\\]++|\\\\.)*+')++|[a-zA-Z_][\\w.:/-]*+|[+-]?\\d++[a-zA-Z]*+|[+-]?\\d*+[.]\\d*+|<hidden[\\w-]*+>)\\s*+(?:#.*)?");

	private PostgresSyntax() {
	}

	public static List<Flaw> rules(Entry rules) {
		List<Flaw> flaws = new ArrayList<>();
		if (rules.isSet() && rules.list().isEmpty()) {
			flaws.add(Flaw.unknown(rules.line().keyOnly()));
		}
		for (Entry rule : rules.list()) {
			String text = PLACEHOLDER.matcher(rule.text().substring(0, Math.min(rule.text().length(), Grammar.LONGEST)))
				.replaceAll("placeholder");
			HbaSyntax.Result result = (rule.text().length() > Grammar.LONGEST || !rule.map().isEmpty())
					? HbaSyntax.Result.UNKNOWN : HbaSyntax.judge(text);
			if (result != HbaSyntax.Result.VALID && flaws.size() < MOST) {
				// Options can hold secrets, and so can a line that is no rule.
				Line line = rule.line()
					.with(RULE.matcher(text).find() ? rule.line().text().replaceFirst("=.*", "= …") : "…");
				flaws.add(switch (result) {
					case NO_MASK -> new Flaw(line, "mask", true);
					case REFUSED -> Flaw.refused(line);
					default -> Flaw.unknown(line);
				});
			}
		}
		return flaws;
	}

	/**
	 * Patroni drops or corrects an invalid parameter (postgresql/validator.py), but it
	 * doesn't check PostgreSQL's own files.
	 */
	public static List<Flaw> parameters(Setup setup, Entry parameters, boolean managed) {
		List<Flaw> flaws = new ArrayList<>();
		parameters.map().forEach((key, value) -> {
			if (flaws.size() >= MOST) {
				return;
			}
			String name = key.toLowerCase(Locale.ROOT);
			List<KnownSetting> known = KnownSetting.named(name);
			Line line = (known.isEmpty() || known.get(0).type().equals("string")) ? value.line().keyOnly()
					: value.line();
			if (!managed && !ASSIGNMENT.matcher(value.line().text()).matches()) {
				flaws.add(Flaw.unknown(line));
			}
			else if (known.isEmpty()) {
				boolean former = FORMER.matcher(name).matches()
						&& (managed || setup.versions().isBefore("postgresql", 15));
				if (!former && !name.contains(".") && !name.matches("include(_dir|_if_exists)?")) {
					flaws.add(Flaw.unknown(line));
				}
			}
			else if (!isUnderstood(name, value)
					|| (!managed && known.stream().noneMatch((one) -> isIn(setup.versions(), one)))) {
				flaws.add(Flaw.unknown(line));
			}
			else if ((value.isSet() || !managed) && !ALIASES.matcher(name + " " + value.word()).matches()
					&& known.stream().allMatch((one) -> one.read(value.text()).isEmpty())) {
				// PostgreSQL also reads abbreviations, octal numbers and exponents.
				boolean plain = value.text().matches("[1-9]\\d* ?[a-zA-Z]*|[a-z_]{5,}");
				flaws
					.add(!plain ? Flaw.unknown(line) : managed ? new Flaw(line, "dropped", false) : Flaw.refused(line));
			}
		});
		return flaws;
	}

	private static boolean isIn(Versions versions, KnownSetting setting) {
		return !versions.knows("postgresql") || versions.isBefore("postgresql", 15)
				|| (!versions.isBefore("postgresql", setting.since())
						&& versions.isBefore("postgresql", setting.until() + 1));
	}

	private static boolean isUnderstood(String name, Entry value) {
		Stream<String> items = Stream.of(value.word().split(",")).map(String::strip);
		return switch (name) {
			case "timezone", "log_timezone" ->
				ZONES.contains(value.word()) || value.word().matches("localtime|(utc|gmt)?[+-]\\d\\d?");
			case "shared_preload_libraries" -> items.noneMatch((item) -> item.contains(" ")
					|| LIBRARIES.stream().anyMatch((meant) -> Grammar.isTypo(item, meant)));
			case "default_transaction_read_only" -> value.isOff();
			default -> !ITEMS.containsKey(name) || items.allMatch((item) -> item.matches(ITEMS.getOrDefault(name, "")));
		};
	}

}
