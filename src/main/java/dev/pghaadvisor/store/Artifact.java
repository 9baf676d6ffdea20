package dev.pghaadvisor.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.springframework.data.domain.Persistable;

/** A zip file, stored only once even if several reports share it. */
@Entity
@Table(name = "artifact")
class Artifact implements Persistable<String> {

	@Id
	private String sha256;

	private byte[] bytes;

	/** Required by JPA. */
	protected Artifact() {
		this("", new byte[0]);
	}

	Artifact(String sha256, byte[] bytes) {
		this.sha256 = sha256;
		this.bytes = bytes;
	}

	@Override
	public String getId() {
		return this.sha256;
	}

	/** A zip never changes, so Spring Data always inserts it. */
	@Override
	public boolean isNew() {
		return true;
	}

	byte[] bytes() {
		return this.bytes.clone();
	}

}
