package dev.pghaadvisor.store;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

/** Repository for the stored reports. */
interface ReportRows extends JpaRepository<ReportRow, String> {

	/** Finds expired reports, loading only their keys. */
	List<Key> findByDeletedFalseAndCreatedBefore(Instant instant, Limit limit);

	/**
	 * Replaces a report with a tombstone. Returns 0 if the report was already deleted.
	 */
	@Modifying
	@Query("update ReportRow r set r.deleted = true, r.answers = null, r.inventory = null, r.snapshot = null, "
			+ "r.artifactSha256 = null where r.token = :token and r.deleted = false")
	int erase(String token);

	/**
	 * Counts the reports that aren't deleted. Using count(*) avoids loading their
	 * content.
	 */
	@Query("select count(*) from ReportRow row where row.deleted = false")
	long countKept();

	/**
	 * The keys that identify a report and its zip file.
	 *
	 * @param token the secret in the report's link
	 * @param artifactSha256 the hash of the report's zip file, or null if there is no zip
	 */
	record Key(String token, @Nullable String artifactSha256) {

	}

}
