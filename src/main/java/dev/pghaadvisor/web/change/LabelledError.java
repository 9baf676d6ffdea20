package dev.pghaadvisor.web.change;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.report.change.FieldLabels;
import dev.pghaadvisor.text.Message;

/**
 * An error under the form's name for its field.
 *
 * @param host the host's position from 1, or 0 for the whole cluster
 */
record LabelledError(int host, Message label, Message sentence) {

	private static final Pattern OF_HOST = Pattern.compile("hosts\\[([0-9]{1,4})\\][.](.+)");

	private static final int MOST_OPTIONS = 12;

	static List<LabelledError> of(List<InputError> errors, Questionnaire questionnaire) {
		return errors.stream().map((error) -> of(error, questionnaire)).toList();
	}

	private static LabelledError of(InputError error, Questionnaire questionnaire) {
		Message sentence = error.sentence().then(error.request().when(error.expected().size() <= MOST_OPTIONS));
		Matcher host = OF_HOST.matcher(error.field());
		return host.matches()
				? new LabelledError(Integer.parseInt(host.group(1)) + 1, FieldLabels.ofHost(host.group(2)), sentence)
				: new LabelledError(0, FieldLabels.of(error.field().replaceFirst("[\\[.].*", ""), questionnaire),
						sentence);
	}

}
