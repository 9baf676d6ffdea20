package dev.pghaadvisor.store;

import java.util.List;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.Query;

/** Repository for the stored zip files. */
interface Artifacts extends JpaRepository<Artifact, String> {

	/**
	 * Locks the zip so that only one deletion at a time checks whether other reports
	 * still use it. Otherwise, deleting the last two reports concurrently would leave the
	 * zip behind.
	 */
	@Query(value = "select sha256 from artifact where sha256 = :sha256 for update", nativeQuery = true)
	List<String> lock(String sha256);

	@NativeQuery("select count(*) > 0 from artifact where sha256 = :sha256")
	boolean isStored(String sha256);

	/** Deletes a zip that no report references any more. */
	@Modifying
	@NativeQuery("delete from artifact where sha256 = :sha256 "
			+ "and not exists (select 1 from report where artifact_sha256 = :sha256) "
			+ "and not exists (select 1 from report where configs_sha256 = :sha256)")
	void deleteUnlessShared(String sha256);

}
