package dev.pghaadvisor.store;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.document.SharedPages;
import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.report.view.CoverPage;
import dev.pghaadvisor.report.view.ReportView;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.data.domain.Limit;
import org.springframework.transaction.support.TransactionTemplate;

/** Provides durable storage for immutable reports. */
public class Reports {

	private static final int MAX_ATTEMPTS = 20;

	/** Batch size for deleting old reports. */
	private static final int AT_ONCE = 500;

	private final ReportWriter writer;

	private final SharedPages pages;

	private final WriteLimiter turns = new WriteLimiter(Duration.ofMinutes(1));

	private final ReportRows rows;

	private final Artifacts artifacts;

	private final TransactionTemplate transaction;

	private final Clock clock;

	private final @Nullable Capacity capacity;

	Reports(ReportWriter writer, SharedPages pages, ReportRows rows, Artifacts artifacts,
			TransactionTemplate transaction, Clock clock, @Nullable Capacity capacity) {
		this.writer = writer;
		this.pages = pages;
		this.rows = rows;
		this.artifacts = artifacts;
		this.transaction = transaction;
		this.clock = clock;
		this.capacity = capacity;
	}

	/** Stores a recommendation with its files and an empty cover page. */
	public Created create(Recommendation recommendation, boolean withAddresses) {
		return create(recommendation, withAddresses, CoverPage.EMPTY, Map.of());
	}

	/**
	 * Stores a recommendation with its files.
	 * @param recommendation the recommendation to store
	 * @param withAddresses whether to keep the real names and addresses instead of
	 * replacing them with examples
	 * @param cover the cover page
	 * @param entered the form fields to start from later
	 * @return the tokens, once everything is on disk
	 * @throws StoreFullException if the store is full
	 */
	public Created create(Recommendation recommendation, boolean withAddresses, CoverPage cover,
			Map<String, String> entered) {
		return create(recommendation, withAddresses, cover, entered, null);
	}

	/** Stores a change request with the new files. */
	public Created create(Recommendation recommendation, ClusterChange change) {
		return create(recommendation, true, CoverPage.EMPTY, Map.of(), change);
	}

	private Created create(Recommendation recommendation, boolean withAddresses, CoverPage cover,
			Map<String, String> entered, @Nullable ClusterChange change) {
		ClusterPlan plan = recommendation.plan();
		Supplier<Created> inTurn = () -> this.turns.take((plan != null) ? plan.hosts().size() : 0,
				() -> store(recommendation, withAddresses, cover, entered, change));
		Capacity capacity = this.capacity;
		if (capacity == null) {
			return inTurn.get();
		}
		capacity.take();
		try {
			return inTurn.get();
		}
		catch (RuntimeException ex) {
			capacity.release();
			throw ex;
		}
	}

	private Created store(Recommendation recommendation, boolean withAddresses, CoverPage cover,
			Map<String, String> entered, @Nullable ClusterChange change) {
		Recommendation shared = withAddresses ? recommendation
				: this.writer.advisor().withExampleAddresses(recommendation);
		ReportView view = this.writer.view(shared, cover, change);
		Artifact artifact = shared.hasBundle() ? artifact(shared, change) : null;
		// A running cluster keeps its kind of files.
		ScriptZip smallZip = (change != null) ? ScriptZip.NONE : ScriptZip.of(shared);
		ClusterPlan plan = shared.plan();
		Artifact configs = (plan != null && !plan.shape().platform().installed()) ? artifact : smallZip.offered()
				? artifact(this.writer.advisor().withFiles(shared, BundleKind.CONFIGS), null) : null;
		Created created = new Created(Token.random(), Token.random());
		Instant now = Instant.now(this.clock);
		ReportRow row = new ReportRow(created, now, shared, view, entered,
				StoredFiles.of("pages", this.pages.write(view, now)));
		row.addZips(artifact, configs, smallZip);
		store(row, Stream.concat(Stream.ofNullable(artifact), Stream.ofNullable(configs)).distinct().toList());
		return created;
	}

	private Artifact artifact(Recommendation recommendation, @Nullable ClusterChange change) {
		byte[] zip = this.writer.bundle(recommendation, change).zip();
		return new Artifact(Sha256.hex(zip), zip);
	}

	/** Finds the report for a token. */
	public Lookup find(String token) {
		if (!Token.isValid(token)) {
			return new Lookup.Unknown();
		}
		return this.rows.findById(token).map(ReportRow::read).orElseGet(Lookup.Unknown::new);
	}

	/**
	 * Returns a report's files. The result is empty if the report was deleted after the
	 * lookup.
	 * @throws IllegalStateException if the bytes differ from those originally stored
	 */
	public StoredFiles files(StoredReport report) {
		return files(report, BundleKind.FULL);
	}

	/** Like {@link #files(StoredReport)}. Older reports only have the full bundle. */
	public StoredFiles files(StoredReport report, BundleKind kind) {
		String sha256 = (kind == BundleKind.FULL) ? report.artifact() : report.configs();
		byte[] zip = (sha256 != null) ? this.artifacts.findById(sha256).map(Artifact::bytes).orElse(null) : null;
		if (zip == null) {
			return StoredFiles.NONE;
		}
		if (!Sha256.hex(zip).equals(sha256)) {
			throw new IllegalStateException("The stored zip " + sha256 + " is damaged");
		}
		return new StoredFiles(zip);
	}

	/** Deletes a report if the deletion token matches. */
	public Deletion delete(String token, String deletionToken) {
		if (!Token.isValid(token)) {
			return Deletion.UNKNOWN;
		}
		ReportRow row = this.rows.findById(token).orElse(null);
		if (row == null) {
			return Deletion.UNKNOWN;
		}
		if (row.deleted()) {
			return Deletion.GONE;
		}
		if (!Token.matches(deletionToken, row.deletionSha256())) {
			return Deletion.REFUSED;
		}
		return remove(row.key()) ? Deletion.DONE : Deletion.GONE;
	}

	/**
	 * Deletes a report without its deletion token, to replay a deletion during migration.
	 */
	void forget(String token) {
		this.rows.findById(token).filter((row) -> !row.deleted()).ifPresent((row) -> remove(row.key()));
	}

	/**
	 * Deletes reports created before the given time, and returns how many this call
	 * deleted. Other instances can call this method concurrently.
	 */
	int deleteOlderThan(Instant moment) {
		int deleted = 0;
		List<ReportRows.Key> old = oldest(moment);
		while (!old.isEmpty()) {
			for (ReportRows.Key key : old) {
				deleted += remove(key) ? 1 : 0;
			}
			old = oldest(moment);
		}
		return deleted;
	}

	private List<ReportRows.Key> oldest(Instant moment) {
		return this.rows.findByDeletedFalseAndCreatedBefore(moment, Limit.of(AT_ONCE));
	}

	/**
	 * Retries on a constraint violation. A concurrent request might store the same zip,
	 * or delete the last report that uses it.
	 */
	private void store(ReportRow row, List<Artifact> zips) {
		withRetries(() -> {
			for (Artifact artifact : zips) {
				if (!this.artifacts.isStored(artifact.getId())) {
					this.artifacts.save(artifact);
				}
			}
			return this.rows.save(row);
		});
	}

	private <T> T withRetries(Supplier<T> work) {
		for (int attempt = 1;; attempt++) {
			try {
				return this.transaction.execute((status) -> work.get());
			}
			catch (DataIntegrityViolationException | ConcurrencyFailureException ex) {
				if (attempt == MAX_ATTEMPTS) {
					throw ex;
				}
			}
		}
	}

	/**
	 * Deletes a report and its zip in one transaction. Returns false if the report was
	 * already deleted.
	 */
	private boolean remove(ReportRows.Key key) {
		return withRetries(() -> {
			key.zips().forEach(this.artifacts::lock);
			boolean erased = this.rows.erase(key.token()) > 0;
			key.zips().forEach(this.artifacts::deleteUnlessShared);
			return erased;
		});
	}

}
