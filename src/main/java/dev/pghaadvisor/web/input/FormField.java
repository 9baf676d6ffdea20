package dev.pghaadvisor.web.input;

/**
 * A form input. The error message is empty if the value is valid.
 *
 * @param lines whether the input has one entry per line
 * @param sample an example for a required field, or the default of any other
 */
public record FormField(String name, String id, String label, String hint, String value, String error, boolean lines,
		String sample, boolean required) {

	public FormField(String name, String id, String label, String hint, String value, String error) {
		this(name, id, label, hint, value, error, false, "", false);
	}

}
