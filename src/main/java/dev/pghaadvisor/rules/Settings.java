package dev.pghaadvisor.rules;

import java.util.Map;

import dev.pghaadvisor.questionnaire.Choice;

/**
 * The settings chosen by the rules, each with its reason.
 *
 * @param asMap every setting's value, as written in the rule files
 * @param reasons the rule behind each setting
 */
public record Settings(Map<String, String> asMap, Map<String, Finding> reasons) {

	public Settings {
		asMap = Map.copyOf(asMap);
		reasons = Map.copyOf(reasons);
	}

	/**
	 * The value of a setting with its reason.
	 * @throws IllegalArgumentException if the setting has no value
	 */
	public <T> Chosen<T> get(Choice.Ruled<T> choice) {
		String word = this.asMap.get(choice.id());
		if (word == null) {
			throw new IllegalArgumentException("Nothing sets " + choice.id());
		}
		return new Chosen<>(choice.read(word), reason(choice.id()));
	}

	/** The value of a setting without its reason. */
	public <T> T value(Choice.Ruled<T> choice) {
		return get(choice).value();
	}

	/**
	 * The rule behind a setting.
	 * @throws IllegalArgumentException if the setting has no value
	 */
	public Finding reason(String key) {
		Finding reason = this.reasons.get(key);
		if (reason == null) {
			throw new IllegalArgumentException("Nothing sets " + key);
		}
		return reason;
	}

}
