package dev.pghaadvisor.bundle;

import org.jspecify.annotations.Nullable;

/**
 * A file and its location on a host.
 *
 * @param path the absolute path
 * @param owner user name
 * @param group group name
 * @param mode four octal digits
 * @param content the text that the bundle ships, or null for a file that prepare.sh
 * generates
 * @param check the program, with arguments, that validates the file before installation,
 * or empty if there is none
 * @param then action after a change, such as {@code reload:haproxy.service}, or empty for
 * no action
 * @param early whether packages read the file during installation
 */
public record PlacedFile(String path, String owner, String group, String mode, @Nullable String content, String check,
		String then, boolean early) {

	PlacedFile withCheck(String program) {
		return new PlacedFile(this.path, this.owner, this.group, this.mode, this.content, program, this.then,
				this.early);
	}

	PlacedFile withThen(String reaction) {
		return new PlacedFile(this.path, this.owner, this.group, this.mode, this.content, this.check, reaction,
				this.early);
	}

	PlacedFile withEarly() {
		return new PlacedFile(this.path, this.owner, this.group, this.mode, this.content, this.check, this.then, true);
	}

	/** Returns whether prepare.sh generates the file. */
	public boolean secret() {
		return this.content == null;
	}

	/** The mode as {@code stat -c %a} prints it. */
	public String shortMode() {
		return this.mode.substring(1);
	}

}
