package dev.pghaadvisor.web.reports;

import dev.pghaadvisor.store.Lookup;
import dev.pghaadvisor.store.StoredReport;

import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** Turns a token lookup into a report or an HTTP status. */
public final class FoundReport {

	private FoundReport() {
	}

	/**
	 * Returns the report that the lookup found.
	 * @throws ResponseStatusException 404 if the report never existed, 410 if it was
	 * deleted
	 */
	public static StoredReport of(Lookup lookup) {
		return switch (lookup) {
			case Lookup.Found found -> found.report();
			case Lookup.Deleted _ -> throw new ResponseStatusException(HttpStatus.GONE);
			case Lookup.Unknown _ -> throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		};
	}

}
