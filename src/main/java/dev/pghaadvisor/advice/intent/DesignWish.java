package dev.pghaadvisor.advice.intent;

import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/**
 * The design that a request asks for. It applies if the answers allow it.
 *
 * @param kept true if the hosts might already run this design, and false if the user
 * chose it
 */
public record DesignWish(Design design, boolean kept) {

	public Message because() {
		return Message.of(this.kept ? "kept.design.because" : "chosen.because");
	}

}
