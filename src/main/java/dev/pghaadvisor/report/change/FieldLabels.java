package dev.pghaadvisor.report.change;

import java.util.List;
import java.util.Set;

import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The form's words for the keys of an answers.yaml. An unknown key stays as it was typed.
 */
public final class FieldLabels {

	private static final Set<String> WITHOUT_INPUT = Set.of("hosts", "design", "size", "entry", StatedSize.FIELD,
			StatedRoles.FIELD);

	private FieldLabels() {
	}

	public static Message of(String key, Questionnaire questionnaire) {
		return (questionnaire.asks(key) && !WITHOUT_INPUT.contains(key)) ? questionnaire.question(key).wording()
				: among(InventoryFields.ofCluster(), key);
	}

	public static Message ofHost(String key) {
		return among(InventoryFields.ofHost(), key);
	}

	private static Message among(List<InventoryField<?>> fields, String key) {
		return WITHOUT_INPUT.contains(key) ? Message.of("label." + key)
				: fields.stream()
					.filter((field) -> field.id().equals(key))
					.map(InventoryField::label)
					.findFirst()
					.orElse(Message.plain(key));
	}

	/** Returns null for a host, which its name describes. */
	static ClusterChange.@Nullable FormWords words(Difference one, Questionnaire questionnaire) {
		String[] path = one.what().split(" ");
		if (questionnaire.asks(one.what())) {
			Question question = questionnaire.question(one.what());
			return new ClusterChange.FormWords(question.wording(), List
				.of(question.labelOf(question.option(one.then())), question.labelOf(question.option(one.now()))));
		}
		return path[0].equals("hosts") ? null
				: new ClusterChange.FormWords((path.length > 1) ? Message.NONE : of(path[0], questionnaire), List.of());
	}

}
