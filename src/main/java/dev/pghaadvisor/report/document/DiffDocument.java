package dev.pghaadvisor.report.document;

import java.util.List;

import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.text.Message;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A change to a running cluster as JSON, for the API and the command line. */
@Schema(name = "ClusterChange")
public record DiffDocument(Sentence headline, List<Value> inputs, List<Value> settings, String postgresql,
		int switchovers, List<Sentence> actions, List<Sentence> clients, List<Sentence> verdicts,
		List<Sentence> warnings, List<Sentence> refusals, List<Sentence> byHand, List<String> commands, String diff) {

	public static DiffDocument of(ClusterChange change) {
		return new DiffDocument(Sentence.of(change.headline()), change.inputs().stream().map(Value::of).toList(),
				change.settings().stream().map(Value::of).toList(), change.postgresql(), change.switchovers(),
				sentences(change.actions()), sentences(change.clients()), sentences(change.verdicts()),
				sentences(change.warnings()), sentences(change.refusals()), sentences(change.byHand()),
				change.commands(), change.diff());
	}

	private static List<Sentence> sentences(List<Message> messages) {
		return messages.stream().map(Sentence::of).toList();
	}

	@Schema(name = "ChangedValue")
	public record Value(String name, String then, String now, Sentence effect, ClusterChange.@Nullable FormWords words,
			@Nullable Sentence sentence) {

		static Value of(ClusterChange.ChangedValue value) {
			Message sentence = value.sentence();
			return new Value(value.name(), value.then(), value.now(), Sentence.of(value.effect()), value.words(),
					(sentence != null) ? Sentence.of(sentence) : null);
		}

	}

	/** A script can tell sentences apart by their keys. */
	@Schema(name = "Message")
	public record Sentence(String key, List<Object> arguments, String english) {

		static Sentence of(Message message) {
			List<Object> arguments = message.arguments()
				.stream()
				.map((one) -> (one instanceof Message part) ? of(part) : one)
				.toList();
			return new Sentence(message.key(), arguments, message.english());
		}

	}

}
