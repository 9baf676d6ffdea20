package dev.pghaadvisor.report.view;

import dev.pghaadvisor.text.Message;

/**
 * Machines of one kind to order.
 *
 * @param parts what the disk is for, which the details show, or {@link Message#NONE}
 */
public record Order(long count, Message kind, Message size, Message parts) {

	@Override
	public String toString() {
		return this.count + " × " + this.kind + ": " + this.size;
	}

}
