package dev.pghaadvisor.web.landing;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.questionnaire.Answer;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.Preset;

/**
 * Compares the presets on every question where at least one preset differs from the
 * default.
 *
 * @param titles the preset titles, in file order
 * @param rows one row per compared question
 */
record PresetComparison(List<String> titles, List<Row> rows) {

	PresetComparison {
		titles = List.copyOf(titles);
		rows = List.copyOf(rows);
	}

	/** A question with the presets' answers. */
	record Row(String question, String byDefault, List<Cell> cells) {

		Row {
			cells = List.copyOf(cells);
		}

	}

	/**
	 * A preset's answer.
	 *
	 * @param differencesFromDefault whether the answer differs from the default
	 * @param differencesFromPrevious whether the answer differs from the previous
	 * preset's answer
	 */
	record Cell(String answer, boolean differencesFromDefault, boolean differencesFromPrevious) {

	}

	static PresetComparison of(Questionnaire questionnaire, List<Preset> presets) {
		List<Answers> answers = presets.stream().map((preset) -> Answers.of(questionnaire, preset.answers())).toList();
		List<Row> rows = Answers.of(questionnaire, Derive.wizardDefaults(questionnaire))
			.all()
			.stream()
			.map((usual) -> row(usual, answers))
			.filter((row) -> row.cells().stream().anyMatch(Cell::differencesFromDefault))
			.toList();
		return new PresetComparison(presets.stream().map(Preset::title).toList(), rows);
	}

	private static Row row(Answer usual, List<Answers> presets) {
		List<Cell> cells = new ArrayList<>();
		String before = null;
		for (Answers preset : presets) {
			Answer answer = preset.answer(usual.question().id());
			String option = answer.option().id();
			cells.add(new Cell(answer.option().label(), !option.equals(usual.option().id()),
					before != null && !option.equals(before)));
			before = option;
		}
		return new Row(usual.question().text(), usual.option().label(), cells);
	}

	/** Counts a preset's non-default answers. */
	long differencesFromDefault(int preset) {
		return this.rows.stream().filter((row) -> row.cells().get(preset).differencesFromDefault()).count();
	}

	/**
	 * Counts the answers that differ from the previous preset. Returns 0 for the first
	 * preset.
	 */
	long differencesFromPrevious(int preset) {
		return this.rows.stream().filter((row) -> row.cells().get(preset).differencesFromPrevious()).count();
	}

}
