package dev.pghaadvisor.plan.settings;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.text.Message;
import org.apache.commons.io.function.Uncheck;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;

/**
 * A setting's type and limits in a range of PostgreSQL versions, from
 * {@code postgresql-settings.tsv}.
 *
 * @param restart whether a new value needs a restart
 * @param type the value of {@code pg_settings.vartype}
 * @param limits a number's unit, minimum and maximum, or an enum's values
 */
public record KnownSetting(String name, int since, int until, boolean restart, String type, List<String> limits) {

	private static final List<KnownSetting> ALL = readAll();

	private static final Map<String, List<KnownSetting>> BY_NAME = ALL.stream()
		.collect(Collectors.groupingBy(KnownSetting::name));

	private static final Map<String, String> BOOLEANS = Map.of("on", "on", "true", "on", "yes", "on", "1", "on", "off",
			"off", "false", "off", "no", "off", "0", "off");

	private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}([.][0-9]{1,18})?");

	private static List<KnownSetting> readAll() {
		Resource file = new ClassPathResource("postgresql-settings.tsv", KnownSetting.class.getClassLoader());
		String table = Uncheck.get(() -> file.getContentAsString(StandardCharsets.UTF_8),
				() -> "Cannot read the list of PostgreSQL's settings");
		return table.lines()
			.filter((line) -> !line.startsWith("#"))
			.map((line) -> List.of(line.split("\t")))
			.map((cells) -> new KnownSetting(cells.get(0), Integer.parseInt(cells.get(1)),
					Integer.parseInt(cells.get(2)), cells.get(3).equals("restart"), cells.get(4),
					cells.subList(5, cells.size())))
			.toList();
	}

	/** One setting in all versions that have it. */
	public static List<KnownSetting> named(String name) {
		return BY_NAME.getOrDefault(name, List.of());
	}

	/** All settings of a major version. */
	public static List<KnownSetting> of(int version) {
		return ALL.stream().filter((setting) -> setting.since <= version && version <= setting.until).toList();
	}

	/**
	 * Returns the value as PostgreSQL writes it, or empty if PostgreSQL would reject it.
	 */
	public Optional<String> read(String value) {
		String word = value.toLowerCase(Locale.ROOT);
		return switch (this.type) {
			case "bool" -> Optional.ofNullable(BOOLEANS.get(word));
			case "enum" -> choices().stream()
				.filter((one) -> one.equalsIgnoreCase(word) || one.equals(BOOLEANS.get(word)))
				.findFirst();
			case "string" -> Optional.of(value);
			default -> Optional.of(value.replaceAll("(?<=[0-9]) (?=[A-Za-z])", "").replaceFirst("^[.]", "0."))
				.filter(this::isInRange);
		};
	}

	private boolean isInRange(String value) {
		boolean whole = this.type.equals("integer");
		try {
			double number;
			// PostgreSQL reads a leading zero as octal, which is only meant for file
			// modes.
			if (whole && value.matches("-?0[0-9].*")) {
				number = this.name.matches(".*_(mode|permissions)") ? Integer.parseInt(value, 8) : Double.NaN;
			}
			else if (!this.limits.get(0).isEmpty()) {
				number = unit().read(value, unit());
			}
			else {
				number = (NUMBER.matcher(value).matches() && !(whole && value.contains(".")))
						? Double.parseDouble(value) : Double.NaN;
			}
			return number >= Double.parseDouble(this.limits.get(1)) && number <= Double.parseDouble(this.limits.get(2));
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	/** Describes the values that {@link #read} accepts. */
	public Message valid() {
		return switch (this.type) {
			case "bool" -> Message.of("valid.on-or-off");
			case "enum" -> Message.of("valid.one-of", String.join(", ", choices()));
			case "string" -> Message.of("valid.any-text");
			default -> this.limits.get(0).isEmpty()
					? Message.of(this.type.equals("integer") ? "valid.whole-between" : "valid.between",
							this.limits.get(1), this.limits.get(2))
					: Message.of("valid.with-unit", unit().format(new BigDecimal(this.limits.get(1))),
							unit().format(new BigDecimal(this.limits.get(2))), String.join(", ", unit().symbols()));
		};
	}

	private List<String> choices() {
		return Stream.of(this.limits.get(0).split(",")).filter((one) -> !one.isEmpty()).toList();
	}

	private Unit unit() {
		return Unit.of(this.limits.get(0));
	}

}
