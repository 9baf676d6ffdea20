package dev.pghaadvisor.store;

import java.time.Instant;

import dev.pghaadvisor.report.view.ReportView;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostLoad;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;
import org.jspecify.annotations.Nullable;

import org.springframework.data.domain.Persistable;

/** A stored report. Deleting a report leaves a tombstone. */
@Entity
@Table(name = "report")
class ReportRow implements Persistable<String> {

	private static final int MAX_CHARACTERS = 1_000_000;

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

	@Transient
	private boolean stored;

	/** Required by JPA. */
	protected ReportRow() {
	}

	ReportRow(String token, String deletionSha256, Instant created, ReportView view, String answers,
			@Nullable String inventory, String snapshot, @Nullable String artifactSha256) {
		this.token = token;
		this.deletionSha256 = deletionSha256;
		this.created = created;
		this.rulesVersion = view.rulesVersion();
		this.generatorVersion = view.generatorVersion();
		this.answers = answers;
		this.inventory = inventory;
		this.snapshot = snapshot;
		this.artifactSha256 = artifactSha256;
	}

	@Override
	public String getId() {
		return this.token;
	}

	@Override
	public boolean isNew() {
		return !this.stored;
	}

	String deletionSha256() {
		return this.deletionSha256;
	}

	Instant created() {
		return this.created;
	}

	boolean deleted() {
		return this.deleted;
	}

	String rulesVersion() {
		return this.rulesVersion;
	}

	String generatorVersion() {
		return this.generatorVersion;
	}

	@Nullable String answers() {
		return this.answers;
	}

	@Nullable String inventory() {
		return this.inventory;
	}

	@Nullable String snapshot() {
		return this.snapshot;
	}

	@Nullable String artifactSha256() {
		return this.artifactSha256;
	}

	@Nullable String configsSha256() {
		return this.configsSha256;
	}

	@Nullable String smallZip() {
		return this.smallZip;
	}

	@Nullable String entered() {
		return this.entered;
	}

	void addEntered(String json) {
		this.entered = json;
	}

	byte @Nullable [] pages() {
		return this.pages;
	}

	void addPages(byte[] zip) {
		this.pages = zip;
	}

	void addSmallZip(String json, @Nullable String sha256) {
		this.smallZip = json;
		this.configsSha256 = sha256;
	}

	ReportRows.Key key() {
		return new ReportRows.Key(this.token, this.artifactSha256, this.configsSha256);
	}

	/** Makes Spring Data insert the row again when a rolled-back save is retried. */
	void markNew() {
		this.stored = false;
	}

	@PostLoad
	@PostPersist
	void markStored() {
		this.stored = true;
	}

}
