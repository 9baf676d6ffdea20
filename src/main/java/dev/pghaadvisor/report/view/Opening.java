package dev.pghaadvisor.report.view;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The verdict: the user's reason for a design, what it gains and what it costs.
 *
 * @param setup the machines, the operating system and PostgreSQL's version
 * @param caveat what comes before the design, or {@link Message#NONE}
 * @param close whether the other design would do about as well
 * @param existing whether the user's own server can be one of the hosts, or null without
 * an existing database
 */
public record Opening(Message title, List<Message> setup, Message caveat, Message reason, Message gain, Message price,
		boolean close, @Nullable Message existing) {

	public Opening {
		setup = List.copyOf(setup);
	}

	public List<Message> sentences() {
		return Stream.of(this.caveat, this.reason, this.gain, this.price, Message.of("opening.close").when(this.close))
			.filter((one) -> !one.isEmpty())
			.toList();
	}

	/** The setup as one line of plain text. */
	public String machines() {
		return this.setup.stream().map(Message::english).collect(Collectors.joining(" · "));
	}

	@Override
	public String toString() {
		return sentences().stream().map(Message::english).collect(Collectors.joining(" "));
	}

}
