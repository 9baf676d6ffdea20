package dev.pghaadvisor.web.input;

import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.questionnaire.Typed;

/** The button that submitted a form. */
public sealed interface Press {

	/** The buttons that change answers, and that the next page offers to undo. */
	List<String> OFFERS = List.of("instead", "deriveAgain");

	static Press in(FormValues posted) {
		return link(posted, "instead").<Press>map(Instead::new)
			.or(() -> link(posted, "undoPaste").map(UndoPaste::new))
			.or(() -> value(posted, "withoutBackups").map((_) -> new WithoutBackups()))
			.or(() -> value(posted, "deriveAgain").map(Typed::list).map(DeriveAgain::new))
			.or(() -> value(posted, "asBackupHost").map(AsBackupHost::new))
			.or(() -> value(posted, "editHosts").map(Press::edit))
			.orElse(posted.has("showHosts") ? Edit.SHOW : new None());
	}

	private static Optional<String> value(FormValues posted, String button) {
		return Optional.ofNullable(posted.first(button));
	}

	private static Optional<FormValues> link(FormValues posted, String button) {
		return value(posted, button).flatMap(FormValues::ofLink);
	}

	private static Press edit(String value) {
		return switch (value) {
			case "" -> Edit.SHOW;
			case "roles" -> Edit.REASSIGN_ROLES;
			case "paste" -> Edit.SETTLE_PASTE;
			case SiteRows.FIRST, SiteRows.SECOND -> new Add(value);
			default -> new Remove(value);
		};
	}

	/** Applies a button that replaces fields, which must happen before they are read. */
	default FormValues replaceIn(FormValues posted) {
		return switch (this) {
			case Instead(FormValues answers) -> FormValues.of(TypedInventory.kept(posted)).with(answers);
			case UndoPaste(FormValues before) ->
				posted.without(PasteOutcome::replaces).without(KeptChoice.SHOWN).with(before);
			case WithoutBackups _ -> posted.with("backups", "none");
			case DeriveAgain(List<String> names) -> posted.without(names::contains);
			default -> posted;
		};
	}

	/** Returns whether the user wants to see the rows again, and not to continue. */
	default boolean editsRows() {
		return this instanceof Edit || this instanceof Add || this instanceof Remove || this instanceof AsBackupHost
				|| this instanceof UndoPaste;
	}

	/** Any button that only leads to another page or to a download. */
	record None() implements Press {
	}

	enum Edit implements Press {

		SHOW, REASSIGN_ROLES, SETTLE_PASTE

	}

	record Add(String site) implements Press {
	}

	record Remove(String row) implements Press {
	}

	record AsBackupHost(String row) implements Press {
	}

	/** Other answers for the same hosts. */
	record Instead(FormValues answers) implements Press {
	}

	record UndoPaste(FormValues before) implements Press {
	}

	record WithoutBackups() implements Press {
	}

	record DeriveAgain(List<String> names) implements Press {
	}

}
