package dev.pghaadvisor.web.input;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Message;

/**
 * A value of an older report or an answers.yaml, which doesn't say whether the user
 * entered it.
 */
public record CarriedOver(String name, Message label, Message value, boolean answer) {

	/** The form field that lists the names of such values. */
	public static final String FIELD = "carriedOver";

	private static final List<InventoryField<?>> DERIVED = List.of(InventoryFields.APPLICATION_CIDRS,
			InventoryFields.MONITORING_CIDRS, InventoryFields.VIRTUAL_ROUTER_ID, InventoryFields.DATABASE_MEMORY_GB,
			InventoryFields.DATABASE_CORES, InventoryFields.WAL_DISK_GB);

	/**
	 * Names the values that the advisor might have derived, except those known to be the
	 * user's.
	 */
	public static String names(Questionnaire questionnaire, Collection<String> entered) {
		return Stream
			.concat(questionnaire.prompts().stream().map(Prompt::question).filter(questionnaire::suggests),
					DERIVED.stream().map(InventoryField::id))
			.filter((name) -> !entered.contains(name))
			.collect(Collectors.joining(" "));
	}

	public static List<CarriedOver> in(Draft draft) {
		FormValues typed = draft.table().posted();
		List<String> names = Typed.list(typed.text(FIELD));
		Answers answers = draft.given().answers();
		return Stream.concat(
				answers.questionnaire()
					.prompts()
					.stream()
					.filter((prompt) -> names.contains(prompt.question()))
					.map((prompt) -> new CarriedOver(prompt.question(), prompt.shortLabel(),
							answers.answer(prompt.question()).label(), true)),
				DERIVED.stream()
					.filter((field) -> names.contains(field.id()) && typed.isFilled(field.id()))
					.map((field) -> new CarriedOver(field.id(), field.label(),
							Message.plain(Printable.seen(typed.text(field.id()))), false)))
			.toList();
	}

}
