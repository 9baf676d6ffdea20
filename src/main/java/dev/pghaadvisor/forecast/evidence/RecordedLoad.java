package dev.pghaadvisor.forecast.evidence;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.text.Message;

/**
 * The size and the traffic of the database in a recording. All are 0 if only the
 * measuring clients used it.
 */
public record RecordedLoad(int scale, int megabytes, int clients, int transactionsPerSecond) {

	private static final Pattern FIGURES = Pattern
		.compile("scale (\\d+) \\((\\d+) MB\\), (\\d+) clients, limited to (\\d+) ");

	/**
	 * @throws IllegalArgumentException if the recording describes its load without these
	 * figures
	 */
	public static RecordedLoad parse(String words) {
		if (words.isEmpty()) {
			return new RecordedLoad(0, 0, 0, 0);
		}
		Matcher found = FIGURES.matcher(words);
		Evidence.require(found.find(), "the load \"" + words + "\" needs a size and a rate");
		return new RecordedLoad(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2)),
				Integer.parseInt(found.group(3)), Integer.parseInt(found.group(4)));
	}

	public Message words() {
		return (this.megabytes == 0) ? Message.of("tested.idle")
				: Message.of("tested.load", this.megabytes, this.transactionsPerSecond);
	}

	Message details() {
		return Message.of("proof.load", this.scale, this.megabytes, this.clients, this.transactionsPerSecond);
	}

}
