package dev.pghaadvisor.web.input;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.report.view.CoverPage;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Message;

/** Reads a report's cover page from the fields of a form. */
public final class TypedCoverPage {

	private static final String MADE_FOR = "madeFor";

	private static final String MADE_BY = "madeBy";

	private static final String PURPOSE = "purpose";

	public static final String REVISES = "revises";

	private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm")
		.withZone(ZoneOffset.UTC);

	static final List<String> FIELDS = List.of(MADE_FOR, MADE_BY, PURPOSE, REVISES);

	private TypedCoverPage() {
	}

	/** Lists the errors in the fields, if any. */
	public static List<InputError> errors(FormValues typed) {
		return FIELDS.stream()
			.filter((name) -> !name.equals(REVISES) && !CoverPage.fits(value(typed, name)))
			.map((name) -> new InputError(name, Message.of("invalid.too-long"),
					List.of(Message.of("valid.characters", CoverPage.LONGEST))))
			.toList();
	}

	/**
	 * Reads the cover page.
	 * @throws IllegalArgumentException if there are {@link #errors}
	 */
	public static CoverPage read(FormValues typed) {
		String revises = value(typed, REVISES);
		return new CoverPage(value(typed, MADE_FOR), value(typed, MADE_BY), value(typed, PURPOSE),
				revises.matches("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d") ? revises : "");
	}

	/**
	 * Gives a form the cover page of a report's revision.
	 * @param byAuthor whether the first report's author revises it
	 */
	public static void revise(Map<String, String> form, CoverPage cover, Instant created, boolean byAuthor) {
		form.put(MADE_FOR, cover.madeFor());
		form.put(MADE_BY, byAuthor ? cover.madeBy() : "");
		form.put(PURPOSE, cover.purpose());
		form.put(REVISES, MINUTE.format(created));
		FIELDS.forEach((field) -> form.remove(field, ""));
	}

	private static String value(FormValues typed, String name) {
		return Printable.seen(typed.text(name)).strip();
	}

}
