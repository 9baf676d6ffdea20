package dev.pghaadvisor.web.input;

import java.math.BigDecimal;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.fit.FactsCode;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.Assumptions;
import dev.pghaadvisor.forecast.availability.Event;
import dev.pghaadvisor.forecast.availability.TypedAssumptions;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

import org.springframework.context.i18n.LocaleContextHolder;

/**
 * Form for the availability assumptions. Typed values are kept in the link, even if they
 * equal a default, because other answers have other defaults.
 *
 * @param groups one group per event, or empty if there is no cluster
 * @param carried parameters to keep in the link
 * @param typed the user's valid numbers
 * @param canonical whether the query string is minimal
 */
public record AssumptionForm(List<Group> groups, Map<String, String> carried, TypedAssumptions typed,
		boolean canonical) {

	private static final String PREFIX = "assume-";

	private static final String MINUTES = "-minutes";

	/**
	 * Limits the number of digits and allows a decimal comma. The range is checked
	 * separately.
	 */
	private static final Pattern NUMBER = Pattern.compile("[0-9]{1,6}([.,][0-9]{1,3})?|[.,][0-9]{1,3}");

	private static final Pattern WITH_UNIT = Pattern
		.compile("(?i)(.*?)\\h*(?:min(?:utes?|uten|s)?|(h|hours?|std|stunden?))\\.?");

	/** A thousands separator in one country is a decimal point in another. */
	private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2}[.,][0-9]{3}");

	/** The form fields for one event, with the reason for their defaults. */
	record Group(Message title, Message because, List<FormField> fields) {

	}

	public static AssumptionForm of(@Nullable ClusterPlan plan, FormValues query) {
		Reader reader = new Reader(query);
		if (plan == null) {
			return new AssumptionForm(List.of(), reader.raw(), TypedAssumptions.NONE, true);
		}
		reader.carried.computeIfAbsent(FactsCode.PARAMETER, reader.raw()::get);
		Assumptions usual = Assessment.of(plan).usualAssumptions();
		Map<Event, Double> perYear = new EnumMap<>(Event.class);
		Map<Event, Double> minutes = new EnumMap<>(Event.class);
		List<Group> groups = new ArrayList<>();
		for (Event event : Event.values()) {
			List<FormField> fields = new ArrayList<>();
			fields.add(reader.field(PREFIX + event.id(), Message.of("assumption.per-year"), usual.perYear(event),
					Assumptions.MAX_PER_YEAR, (number) -> perYear.put(event, number)));
			if (event.people()) {
				fields.add(reader.field(PREFIX + event.id() + MINUTES, Message.of("assumption.minutes"),
						usual.minutes(event), event.mostMinutes(perYear.getOrDefault(event, usual.perYear(event))),
						(number) -> minutes.put(event, number)));
			}
			if (event.concerns(plan.shape())) {
				groups.add(new Group(event.title(plan.shape()), event.because(plan.shape()), fields));
			}
		}
		return new AssumptionForm(groups, reader.carried, new TypedAssumptions(perYear, minutes), reader.canonical);
	}

	/** Judges a cluster with the assumptions among the parameters. */
	public static Recommendation applied(Advisor advisor, Recommendation recommendation, FormValues query) {
		return advisor.assuming(recommendation, of(recommendation.plan(), query).typed());
	}

	/** A link's parameters without the assumptions. */
	public static FormValues without(FormValues query) {
		return query.without(names()::contains);
	}

	private static List<String> names() {
		// The facts of a reviewed cluster travel in links, as the assumptions do.
		List<String> names = new ArrayList<>(List.of(FactsCode.PARAMETER));
		for (Event event : Event.values()) {
			names.add(PREFIX + event.id());
			if (event.people()) {
				names.add(PREFIX + event.id() + MINUTES);
			}
		}
		return names;
	}

	/** The fields with invalid numbers, for the error summary. */
	public List<FormField> wrong() {
		return this.groups.stream()
			.flatMap((group) -> group.fields().stream())
			.filter((field) -> !field.error().isEmpty())
			.toList();
	}

	/** The event that a field belongs to. */
	public Message event(FormField field) {
		return this.groups.stream().filter((group) -> group.fields().contains(field)).findFirst().orElseThrow().title();
	}

	/** Returns whether the user changed any number. */
	public boolean changed() {
		return this.carried.keySet().stream().anyMatch((name) -> name.startsWith(PREFIX));
	}

	private static final class Reader {

		private final FormValues query;

		private final Map<String, String> carried = new LinkedHashMap<>();

		private boolean canonical = true;

		Reader(FormValues query) {
			this.query = query;
		}

		/** Without a cluster there are no defaults, so all values are kept. */
		Map<String, String> raw() {
			Map<String, String> raw = new LinkedHashMap<>();
			for (String name : names()) {
				String value = this.query.first(name);
				if (value != null && !value.isBlank()) {
					raw.put(name, Printable.seen(value));
				}
			}
			return raw;
		}

		FormField field(String name, Message label, double usual, int most, DoubleConsumer taker) {
			List<String> values = this.query.all(name);
			String typed = values.isEmpty() ? "" : Printable.seen(values.get(0)).strip();
			Decimal byDefault = new Decimal(BigDecimal.valueOf(usual)).trimmed();
			boolean time = name.endsWith(MINUTES);
			Message hint = Message.of(time ? "assumption.range-of-time" : "assumption.range", most, byDefault);
			if (typed.isEmpty()) {
				this.canonical &= values.isEmpty();
				return new FormField(name, name, label, hint, "", Message.NONE);
			}
			String entered = time ? inMinutes(typed) : typed;
			Message error = error(entered, most, time);
			if (!error.isEmpty()) {
				this.carried.put(name, typed);
				return new FormField(name, name, label, hint, typed,
						error.then(Message.of("assumption.until-then", byDefault)));
			}
			taker.accept(number(entered));
			String plain = text(number(entered));
			this.carried.put(name, plain);
			this.canonical &= values.equals(List.of(plain));
			char point = DecimalFormatSymbols.getInstance(LocaleContextHolder.getLocale()).getDecimalSeparator();
			return new FormField(name, name, label, hint, plain.replace('.', point), Message.NONE);
		}

		/** Leaves a text as it is if its number is wrong or unclear. */
		private static String inMinutes(String typed) {
			Matcher time = WITH_UNIT.matcher(typed);
			if (!time.matches()) {
				return typed;
			}
			String amount = time.group(1);
			boolean hours = time.group(2) != null && error(amount, Integer.MAX_VALUE, true).isEmpty();
			return hours ? text(Math.round(number(amount) * 6000) / 100.0) : amount;
		}

		private static Message error(String typed, int most, boolean time) {
			if (!NUMBER.matcher(typed).matches() || number(typed) > most) {
				return Message.of(time ? "assumption.invalid-time" : "assumption.invalid", most);
			}
			// A link drops leading zeros, so the number must be clear without them.
			return (AMBIGUOUS.matcher(typed).matches() || AMBIGUOUS.matcher(text(number(typed))).matches())
					? Message.of("assumption.ambiguous") : Message.NONE;
		}

		private static double number(String typed) {
			return Double.parseDouble(typed.replace(',', '.'));
		}

		private static String text(double number) {
			return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
		}

	}

}
