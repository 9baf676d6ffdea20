package dev.pghaadvisor.report.view;

import dev.pghaadvisor.text.Message;

/**
 * An answer in a few words that make sense without its question.
 *
 * @param assumed whether the user left the answer to us
 */
public record Said(Message words, boolean assumed) {

	@Override
	public String toString() {
		return this.assumed ? Message.of("said.assumed", this.words).english() : this.words.english();
	}

}
