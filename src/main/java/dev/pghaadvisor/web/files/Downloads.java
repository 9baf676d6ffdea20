package dev.pghaadvisor.web.files;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.web.server.ErrorPages;
import dev.pghaadvisor.web.server.FilesParameter;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;

/** Generates a recommendation's files for the browser. Nothing is stored. */
@Component
public class Downloads {

	public static final MediaType ZIP = new MediaType("application", "zip");

	private final ReportWriter writer;

	Downloads(ReportWriter writer) {
		this.writer = writer;
	}

	/** The zips of a recommendation, starting with the one that suits it best. */
	public List<ZipChoice> choices(Recommendation recommendation, ScriptZip scriptZip) {
		ClusterPlan plan = Objects.requireNonNull(recommendation.plan());
		BundleKind kind = plan.shape().platform().installed() ? BundleKind.FULL : BundleKind.CONFIGS;
		ZipChoice whole = new ZipChoice(kind.id(), List.of(), null);
		if (!scriptZip.offered()) {
			return List.of(whole);
		}
		Assessment ofScript = Objects.requireNonNull(inZip(recommendation, BundleKind.CONFIGS).assessment());
		OutageBound reported = Objects.requireNonNull(recommendation.assessment()).outage();
		ZipChoice script = new ZipChoice(BundleKind.CONFIGS.id(), scriptZip.gaps(),
				ofScript.outage().words().equals(reported.words()) ? null : ofScript.outage());
		return plan.advice().answers().is("criticality", "lab", "internal") && scriptZip.gaps().isEmpty()
				? List.of(script, whole) : List.of(whole, script);
	}

	/** The cluster as a zip builds it, or as the only zip does if there is no choice. */
	public Recommendation inZip(Recommendation recommendation, BundleKind kind) {
		return ScriptZip.isOffered(recommendation) ? this.writer.advisor().withFiles(recommendation, kind)
				: recommendation;
	}

	/** The kind of zip that the request asks for. */
	public ResponseEntity<byte[]> zip(Recommendation full, HttpServletRequest request) {
		Recommendation recommendation;
		try {
			recommendation = this.writer.advisor().withFiles(full, FilesParameter.of(request));
		}
		catch (ScriptZip.RefusedException ex) {
			ErrorPages.explain(String.valueOf(ex.getMessage()), request);
			throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		if (!recommendation.hasBundle()) {
			ErrorPages.explain("There are no files for these answers. " + recommendation.blockedBecause(), request);
			throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		return zip(this.writer.download(recommendation, FilesParameter.of(request)));
	}

	public static ResponseEntity<byte[]> zip(Bundle bundle) {
		return attachment(bundle.name() + ".zip", ZIP).body(bundle.zip());
	}

	/** Starts a response that the browser saves as a file. */
	public static ResponseEntity.BodyBuilder attachment(String name, MediaType type) {
		return ResponseEntity.ok()
			.contentType(type)
			.header(HttpHeaders.CONTENT_DISPOSITION, ContentDisposition.attachment().filename(name).build().toString());
	}

	public SortedMap<String, byte[]> files(Recommendation recommendation) {
		if (!recommendation.hasBundle()) {
			return new TreeMap<>(this.writer.documents(recommendation));
		}
		SortedMap<String, byte[]> files = new TreeMap<>();
		this.writer.bundle(recommendation).files().forEach((path, file) -> files.put(path, file.bytes()));
		return files;
	}

	public static ResponseEntity<byte[]> text(Map<String, byte[]> files, String path) {
		return text(files, path, ContentDisposition.inline());
	}

	public static ResponseEntity<byte[]> text(Map<String, byte[]> files, String path,
			ContentDisposition.Builder disposition) {
		byte[] file = files.get(path.replaceFirst("^/", ""));
		if (file == null) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		return text(file, path, disposition);
	}

	static ResponseEntity<byte[]> text(byte[] file, String path, ContentDisposition.Builder disposition) {
		String name = path.substring(path.lastIndexOf('/') + 1);
		return ResponseEntity.ok()
			.contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
			.header(HttpHeaders.CONTENT_DISPOSITION, disposition.filename(name).build().toString())
			.body(file);
	}

}
