package dev.pghaadvisor.store;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.report.view.ReportView;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.data.domain.Persistable;

/** A stored report. Deleting a report leaves a tombstone. */
@Entity
@Table(name = "report")
class ReportRow implements Persistable<String> {

	private static final int MAX_CHARACTERS = 1_000_000;

	private static final JsonMapper JSON = JsonMapper.shared();

	@Id
	private String token = "";

	private String deletionSha256 = "";

	private Instant created = Instant.EPOCH;

	private boolean deleted;

	private String rulesVersion = "";

	private String generatorVersion = "";

	@Column(length = MAX_CHARACTERS)
	private @Nullable String answers;

	@Column(length = MAX_CHARACTERS)
	private @Nullable String inventory;

	@Column(length = MAX_CHARACTERS)
	private @Nullable String snapshot;

	private @Nullable String artifactSha256;

	private @Nullable String configsSha256;

	@Column(length = MAX_CHARACTERS)
	private @Nullable String smallZip;

	@Column(length = MAX_CHARACTERS)
	private @Nullable String entered;

	private byte @Nullable [] pages;

	/** Required by JPA. */
	protected ReportRow() {
	}

	ReportRow(Created tokens, Instant created, Recommendation shared, ReportView view, Map<String, String> entered,
			StoredFiles pages) {
		this.token = tokens.token();
		this.deletionSha256 = Token.sha256(tokens.deletionToken());
		this.created = created;
		this.rulesVersion = view.rulesVersion();
		this.generatorVersion = view.generatorVersion();
		this.answers = JSON.writeValueAsString(shared.settled());
		Map<String, ?> inventory = shared.inventory();
		this.inventory = (inventory != null) ? JSON.writeValueAsString(inventory) : null;
		this.snapshot = JSON.writeValueAsString(view);
		this.entered = JSON.writeValueAsString(entered);
		this.pages = pages.zip();
	}

	void addZips(@Nullable Artifact artifact, @Nullable Artifact configs, ScriptZip smallZip) {
		this.artifactSha256 = (artifact != null) ? artifact.getId() : null;
		this.configsSha256 = (configs != null) ? configs.getId() : null;
		this.smallZip = StoredScriptZip.write(smallZip);
	}

	@Override
	public String getId() {
		return this.token;
	}

	/**
	 * A report never changes, so Spring Data always inserts the row, also when a
	 * rolled-back save is retried.
	 */
	@Override
	public boolean isNew() {
		return true;
	}

	String deletionSha256() {
		return this.deletionSha256;
	}

	boolean deleted() {
		return this.deleted;
	}

	ReportRows.Key key() {
		return new ReportRows.Key(this.token, this.artifactSha256, this.configsSha256);
	}

	Lookup read() {
		if (this.deleted || this.snapshot == null || this.answers == null) {
			return new Lookup.Deleted();
		}
		return new Lookup.Found(new StoredReport(this.token, this.created, this.rulesVersion, this.generatorVersion,
				new Snapshot(JSON.readTree(this.snapshot)), strings(this.answers), inventory(this.inventory),
				this.artifactSha256, this.configsSha256,
				(this.smallZip != null) ? StoredScriptZip.read(this.smallZip) : ScriptZip.NONE,
				strings(Objects.requireNonNullElse(this.entered, "{}")),
				(this.pages != null) ? new StoredFiles(this.pages) : StoredFiles.NONE));
	}

	private static @Nullable Map<String, Object> inventory(@Nullable String json) {
		return (json != null) ? JSON.readValue(json, new TypeReference<Map<String, Object>>() {
		}) : null;
	}

	private static Map<String, String> strings(String json) {
		return JSON.readValue(json, new TypeReference<Map<String, String>>() {
		});
	}

}
