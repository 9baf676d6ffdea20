package dev.pghaadvisor.web.files;

/**
 * URLs for a bundle's files.
 *
 * @param pages URL prefix of file pages
 * @param raw URL prefix of raw files
 * @param query query string, including the question mark (can be empty)
 */
public record FileLinks(String pages, String raw, String query) {

	/** For files with typed hosts, which have no URL. */
	public static final FileLinks NONE = new FileLinks("", "", "");

	/** Link to a file's page. */
	public String page(String path) {
		return this.pages + path + this.query;
	}

	/** Link to a file's page, with the differences from another host highlighted. */
	public String beside(String path, String other) {
		return page(path) + (this.query.isEmpty() ? "?" : "&") + FilesPage.BESIDE + "=" + other;
	}

	/** Link to the raw file. */
	public String bytes(String path) {
		return this.raw + path + this.query;
	}

}
