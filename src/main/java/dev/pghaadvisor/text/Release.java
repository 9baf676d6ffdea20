package dev.pghaadvisor.text;

/**
 * The release's name, which is its year and month, and a number for further ones in that
 * month. It is a constant, so that a build without git has it too. The jar's version
 * stays, because scripts use the jar's name.
 */
public final class Release {

	public static final String NAME = "2026.12.1";

	private Release() {
	}

}
