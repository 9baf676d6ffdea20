package dev.pghaadvisor.web.files;

/**
 * URLs for a bundle's files.
 *
 * @param pages URL prefix of file pages
 * @param raw URL prefix of raw files
 * @param query query string of file pages, with its question mark (may be empty)
 * @param answers query string of raw files and pages without highlights
 */
public record FileLinks(String pages, String raw, String query, String answers) {

	/** Link to a file's page. */
	public String page(String path) {
		return this.pages + path + this.query;
	}

	/** Link to a file's page without highlights. */
	public String unmarked(String path) {
		return this.pages + path + this.answers;
	}

	/** The page of a file, with the differences from another host highlighted. */
	public String beside(String path, String other) {
		return unmarked(path) + (this.answers.isEmpty() ? "?" : "&") + FilesPage.BESIDE + "=" + other;
	}

	/** Link to the raw file. */
	public String bytes(String path) {
		return this.raw + path + this.answers;
	}

}
