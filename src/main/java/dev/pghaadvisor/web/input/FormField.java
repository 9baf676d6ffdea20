package dev.pghaadvisor.web.input;

/**
 * A form input. The error message is empty if the value is valid.
 *
 * @param lines whether the input has one entry per line
 */
public record FormField(String name, String id, String label, String hint, String value, String error, boolean lines,
		String placeholder, boolean required) {

	public FormField(String name, String id, String label, String hint, String value, String error) {
		this(name, id, label, hint, value, error, false, "", false);
	}

}
