package dev.pghaadvisor.web.files;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.SmallZip;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.text.Message;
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

	private final ReportWriter writer;

	Downloads(ReportWriter writer) {
		this.writer = writer;
	}

	public static boolean asksForDemo(HttpServletRequest request) {
		return FilesParameter.of(request) == BundleKind.DEMO;
	}

	public static boolean asksForSmallZip(HttpServletRequest request) {
		return FilesParameter.of(request) == BundleKind.CONFIGS;
	}

	/** The zips of a recommendation, starting with the one that suits it best. */
	public List<ZipChoice> choices(Recommendation recommendation, SmallZip small) {
		ClusterPlan plan = Objects.requireNonNull(recommendation.plan());
		ZipChoice ansible = choice(recommendation, BundleKind.FULL, List.of());
		ZipChoice script = choice(recommendation, BundleKind.CONFIGS, small.gaps());
		if (!small.offered()) {
			return List.of(plan.shape().platform().installed() ? ansible : script);
		}
		return plan.advice().answers().is("criticality", "lab") ? List.of(script, ansible) : List.of(ansible, script);
	}

	private ZipChoice choice(Recommendation recommendation, BundleKind kind, List<Message> gaps) {
		return new ZipChoice(kind.id(), gaps, () -> this.writer
			.countFiles(Objects.requireNonNull(this.writer.advisor().withFiles(recommendation, kind).plan())));
	}

	/** The kind of zip that the request asks for. */
	public ResponseEntity<byte[]> zip(Recommendation full, HttpServletRequest request) {
		Recommendation recommendation;
		try {
			recommendation = this.writer.advisor().withFiles(full, FilesParameter.of(request));
		}
		catch (SmallZip.RefusedException ex) {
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
		return ResponseEntity.ok()
			.contentType(new MediaType("application", "zip"))
			.header(HttpHeaders.CONTENT_DISPOSITION,
					ContentDisposition.attachment().filename(bundle.name() + ".zip").build().toString())
			.body(bundle.zip());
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
		byte[] file = files.get(path.replaceFirst("^/", ""));
		if (file == null) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		String name = path.substring(path.lastIndexOf('/') + 1);
		return ResponseEntity.ok()
			.contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
			.header(HttpHeaders.CONTENT_DISPOSITION, ContentDisposition.inline().filename(name).build().toString())
			.body(file);
	}

}
