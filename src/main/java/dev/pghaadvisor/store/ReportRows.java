package dev.pghaadvisor.store;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;

/**
 * Repository for the stored reports. The queries are SQL, because loading the JPQL
 * parsers slows the start.
 */
interface ReportRows extends JpaRepository<ReportRow, String> {

	/** Finds expired reports, loading only their keys. */
	List<Key> findByDeletedFalseAndCreatedBefore(Instant instant, Limit limit);

	/**
	 * Replaces a report with a tombstone. Returns 0 if the report was already deleted.
	 */
	@Modifying
	@NativeQuery("update report set deleted = true, answers = null, inventory = null, snapshot = null, "
			+ "artifact_sha256 = null, configs_sha256 = null, small_zip = null, entered = null, pages = null "
			+ "where token = :token and deleted = false")
	int erase(String token);

	/**
	 * Counts the reports that aren't deleted. Using count(*) avoids loading their
	 * content.
	 */
	@NativeQuery("select count(*) from report where deleted = false")
	long countKept();

	/**
	 * The keys that identify a report and its zip file.
	 *
	 * @param token the secret in the report's link
	 * @param artifactSha256 the hash of the report's zip file, or null if there is no zip
	 * @param configsSha256 the same for the zip with config files only
	 */
	record Key(String token, @Nullable String artifactSha256, @Nullable String configsSha256) {

		/** Every transaction locks them in this order. */
		List<String> zips() {
			return Stream.concat(Stream.ofNullable(this.artifactSha256), Stream.ofNullable(this.configsSha256))
				.distinct()
				.toList();
		}

	}

}
