package dev.pghaadvisor.web.change;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.web.input.FormValues;

/**
 * What the user has entered for changes that aren't previewed yet. All changes share one
 * form, so that previewing one loses nothing of the others.
 *
 * @param values the fields by name, without those that the user left as they were
 * @param declined the suggestions that the user has unticked
 */
record Unsent(Map<String, String> values, List<String> declined) {

	static final Unsent NOTHING = new Unsent(Map.of(), List.of());

	Unsent {
		values = Map.copyOf(values);
		declined = List.copyOf(declined);
	}

	/**
	 * @param shown the change that the submitted page showed
	 */
	static Unsent of(FormValues form, PendingChange shown) {
		Map<String, String> filled = preselected(shown);
		Map<String, String> values = form
			.only((name) -> Stream.of(Action.values()).anyMatch((action) -> action.fields().contains(name)))
			.toMap();
		values.replaceAll((name, value) -> Printable.seen(value).replace("\r\n", "\n"));
		values.entrySet()
			.removeIf((field) -> field.getValue().strip().equals(filled.getOrDefault(field.getKey(), "").strip()));
		List<String> declined = new ArrayList<>(form.all("suggested"));
		declined.removeAll(form.all("take"));
		return new Unsent(values, declined);
	}

	private static Map<String, String> preselected(PendingChange shown) {
		return Map.of("postgresqlSettings", shown.ownSettings(), "edited", shown.wantedText(), "host",
				shown.plan().hosts().getFirst().name().value(), "backups", "host", "pooler", "session");
	}

	/** What the inputs show. */
	Map<String, String> inputs(PendingChange shown) {
		Map<String, String> inputs = new HashMap<>(preselected(shown));
		inputs.putAll(this.values);
		return inputs;
	}

	Unsent without(Action previewed) {
		Map<String, String> rest = new HashMap<>(this.values);
		previewed.fields().forEach(rest::remove);
		return new Unsent(rest, this.declined);
	}

	/** The ids of the changes that the user has begun to fill in. */
	public List<String> begun() {
		return Stream.of(Action.values())
			.filter((action) -> action.fields().stream().anyMatch(this.values::containsKey))
			.map(Action::id)
			.toList();
	}

	/**
	 * Enter in a field presses no change's button, so it only previews an only change.
	 */
	Optional<Action> action(String button) {
		return Named.find(Action.class, (button.equals("typed") && begun().size() == 1) ? begun().get(0) : button);
	}

}
