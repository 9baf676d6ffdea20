package dev.pghaadvisor.web.files;

import java.util.List;
import java.util.function.IntSupplier;

import dev.pghaadvisor.text.Message;

/**
 * A download that step three offers.
 *
 * @param id the value of the parameter {@code files}
 * @param gaps the requirements that only the other zip meets
 * @param counter generates the files, so the live preview never calls it
 */
public record ZipChoice(String id, List<Message> gaps, IntSupplier counter) {

	public int files() {
		return this.counter.getAsInt();
	}

}
