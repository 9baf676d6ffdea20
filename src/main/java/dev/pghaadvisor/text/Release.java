package dev.pghaadvisor.text;

/**
 * The release's name, which is its year and month. It is a constant, so that a build
 * without git has it too. The jar's version stays, because scripts use the jar's name.
 */
public final class Release {

	public static final String NAME = "2026.12";

	private Release() {
	}

}
