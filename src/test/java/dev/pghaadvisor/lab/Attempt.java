package dev.pghaadvisor.lab;

/**
 * One attempt of an application, or a pause of the lab itself, as {@link Traffic} printed
 * it. Times are seconds since the epoch.
 *
 * @param client who
 * @param number which row
 * @param began when
 * @param ended when the response or error arrived
 * @param acknowledged whether it succeeded
 * @param detail which server took it, or the SQLSTATE of the error, {@code none} without
 * one
 */
record Attempt(String client, long number, double began, double ended, boolean acknowledged, String detail) {

	/** The client name that marks a pause of the lab itself. */
	static final String STALL = "stall";

	static Attempt parse(String line) {
		String[] words = line.split(" ");
		if (words.length != 6) {
			throw new IllegalArgumentException("No attempt: " + line);
		}
		return new Attempt(words[0], Long.parseLong(words[1]), Double.parseDouble(words[2]),
				Double.parseDouble(words[3]), words[4].equals("ok"), words[5]);
	}

	/** Seconds until the answer. */
	double took() {
		return this.ended - this.began;
	}

}
