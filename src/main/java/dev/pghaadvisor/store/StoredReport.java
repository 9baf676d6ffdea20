package dev.pghaadvisor.store;

import java.time.Instant;
import java.util.Map;

import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.plan.shape.BundleKind;
import org.jspecify.annotations.Nullable;

/**
 * A stored report that a link points to.
 *
 * @param token the secret in the link
 * @param created when the report was stored
 * @param rulesVersion version of the rules that produced the report
 * @param generatorVersion version of the application that produced the report
 * @param snapshot the report's JSON, which never changes
 * @param answers the answers as given, including "not sure"
 * @param inventory the inventory in the API's format, or null if the advice was blocked
 * @param artifact the zip with the report's files (see {@link Reports#files}), or null if
 * there is none
 * @param configs the same for the zip with config files only
 * @param smallZip what to say about that zip before its download
 * @param entered the form fields that the user filled in, or empty if the report doesn't
 * know them
 * @param pages the finished pages, which older reports lack
 */
public record StoredReport(String token, Instant created, String rulesVersion, String generatorVersion,
		Snapshot snapshot, Map<String, String> answers, @Nullable Map<String, Object> inventory,
		@Nullable String artifact, @Nullable String configs, ScriptZip smallZip, Map<String, String> entered,
		StoredFiles pages) {

	public boolean hasFiles() {
		return this.artifact != null;
	}

	/** The kind of the main zip. */
	public BundleKind kind() {
		return (this.artifact != null && this.artifact.equals(this.configs)) ? BundleKind.CONFIGS : BundleKind.FULL;
	}

}
