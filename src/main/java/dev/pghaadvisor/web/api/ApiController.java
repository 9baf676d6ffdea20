package dev.pghaadvisor.web.api;

import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.change.Changes;
import dev.pghaadvisor.report.change.Installed;
import dev.pghaadvisor.report.document.DiffDocument;
import dev.pghaadvisor.request.AdviceDocument;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.request.RunningClusterChange;
import dev.pghaadvisor.store.Created;
import dev.pghaadvisor.store.Reports;
import dev.pghaadvisor.store.StoredReport;
import dev.pghaadvisor.web.files.Downloads;
import dev.pghaadvisor.web.reports.FoundReport;
import dev.pghaadvisor.web.server.FilesParameter;
import dev.pghaadvisor.web.server.WebProperties;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.enums.SecuritySchemeType;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.security.SecurityRequirement;
import io.swagger.v3.oas.annotations.security.SecurityScheme;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** The JSON API, documented at /v3/api-docs. */
@RestController
@RequestMapping("/api/v1")
@SecurityScheme(name = "deletionToken", type = SecuritySchemeType.HTTP, scheme = "bearer",
		description = "The deletionToken from the response that created the report.")
class ApiController {

	private static final String BEARER = "Bearer ";

	/** Response header for notices, used when the response body is a zip file. */
	private static final String NOTICE = "Advisor-Notice";

	private final Advisor advisor;

	private final ReportWriter writer;

	private final Reports reports;

	private final WebProperties properties;

	ApiController(Advisor advisor, ReportWriter writer, Reports reports, WebProperties properties) {
		this.advisor = advisor;
		this.writer = writer;
		this.reports = reports;
		this.properties = properties;

	}

	/** Lets clients cache the questionnaire until the rules change. */
	@GetMapping("/questionnaire")
	ResponseEntity<QuestionnaireDocument> questionnaire() {
		return ResponseEntity.ok()
			.eTag(this.advisor.ruleBook().version())
			.cacheControl(CacheControl.noCache())
			.body(QuestionnaireDocument.of(this.advisor.ruleBook(), this.advisor.deciding()));
	}

	@RequestShape.Taken
	@PostMapping(path = "/advice", consumes = { MediaType.APPLICATION_JSON_VALUE, MediaType.APPLICATION_YAML_VALUE })
	AdviceDocument advice(HttpServletRequest request) throws IOException {
		return AdviceDocument.of(advise(request));
	}

	@RequestShape.Taken
	@ApiResponse(responseCode = "200",
			headers = @Header(name = NOTICE, description = "The same notices as in the advice",
					schema = @Schema(type = "string")),
			content = @Content(mediaType = "application/zip", schema = @Schema(type = "string", format = "binary")))
	@Parameter(name = FilesParameter.NAME, in = ParameterIn.QUERY,
			description = "configs leaves out the playbooks and programs. Its notices name the requirements that only the Ansible zip meets. demo runs the design in containers, and its notices say what differs.",
			schema = @Schema(type = "string", allowableValues = { "full", "configs", "demo" }, defaultValue = "full"))
	@PostMapping(path = "/bundle.zip",
			consumes = { MediaType.APPLICATION_JSON_VALUE, MediaType.APPLICATION_YAML_VALUE })
	ResponseEntity<byte[]> bundle(HttpServletRequest request) throws IOException {
		BundleKind files = FilesParameter.find(request)
			.orElseThrow(
					() -> ApiRefusal.badRequest(FilesParameter.INVALID.message(), List.of(FilesParameter.INVALID)));
		Advised asked = advise(request);
		Advised advised = asked.withFiles(this.advisor,
				(request.getParameter(FilesParameter.NAME) != null) ? files : asked.files());
		Recommendation recommendation = advised.recommendation();
		if (!recommendation.hasBundle()) {
			throw ApiRefusal.noBundle(recommendation);
		}
		Bundle bundle = this.writer.download(recommendation, advised.files());
		return Downloads.attachment(bundle.name() + ".zip", Downloads.ZIP)
			.header(NOTICE, advised.notices().toArray(String[]::new))
			.body(bundle.zip());
	}

	@RequestShape.Taken
	@ApiResponse(responseCode = "201")
	@PostMapping(path = "/reports", consumes = { MediaType.APPLICATION_JSON_VALUE, MediaType.APPLICATION_YAML_VALUE },
			produces = MediaType.APPLICATION_JSON_VALUE)
	ResponseEntity<CreatedDocument> create(HttpServletRequest request) throws IOException {
		Advised advised = advise(request);
		Created created = this.reports.create(advised.recommendation(), true);
		URI location = URI.create(this.properties.link("/api/v1/reports/" + created.token()));
		return ResponseEntity.created(location)
			.body(new CreatedDocument(created.token(), this.properties.link("/r/" + created.token()),
					created.deletionToken(), advised.notices()));
	}

	@Operation(requestBody = @io.swagger.v3.oas.annotations.parameters.RequestBody(required = true,
			content = { @Content(mediaType = "application/json", schema = @Schema(implementation = DiffRequest.class)),
					@Content(mediaType = "application/yaml", schema = @Schema(implementation = DiffRequest.class)) }))
	@PostMapping(path = "/diff", consumes = { MediaType.APPLICATION_JSON_VALUE, MediaType.APPLICATION_YAML_VALUE })
	DiffDocument diff(HttpServletRequest request) throws IOException {
		List<ClusterRequest> sides = ApiRequest.readPair(request);
		BundleKind files = sides.get(0).files();
		ClusterPlan running = plan(sides.get(0), files);
		return DiffDocument.of(Changes.between(this.advisor, Installed.of(running),
				plan(RunningClusterChange.of(sides.get(1), this.advisor, running), files)));
	}

	private ClusterPlan plan(ClusterRequest request, BundleKind files) {
		Recommendation recommendation = Advised.of(this.advisor, request)
			.withFiles(this.advisor, files)
			.recommendation();
		return Optional.ofNullable(recommendation.plan()).orElseThrow(() -> ApiRefusal.noBundle(recommendation));
	}

	@GetMapping("/reports/{token}")
	StoredDocument report(@PathVariable String token, HttpServletRequest request) {
		ApiRequest.checkVersion(request);
		StoredReport report = FoundReport.of(this.reports.find(token));
		return new StoredDocument(report.token(), this.properties.link("/r/" + report.token()), report.created(),
				report.rulesVersion(), report.generatorVersion(), report.answers(), report.inventory(),
				report.snapshot().json());
	}

	@ApiResponse(responseCode = "204")
	@SecurityRequirement(name = "deletionToken")
	@DeleteMapping("/reports/{token}")
	ResponseEntity<Void> delete(@PathVariable String token,
			@Parameter(hidden = true) @RequestHeader(name = HttpHeaders.AUTHORIZATION,
					required = false) @Nullable String authorization) {
		if (authorization == null || !authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
			throw new ResponseStatusException(HttpStatus.UNAUTHORIZED);
		}
		HttpStatus status = switch (this.reports.delete(token, authorization.substring(BEARER.length()))) {
			case DONE -> HttpStatus.NO_CONTENT;
			case REFUSED -> HttpStatus.FORBIDDEN;
			case GONE -> HttpStatus.GONE;
			case UNKNOWN -> HttpStatus.NOT_FOUND;
		};
		if (status.isError()) {
			throw new ResponseStatusException(status);
		}
		return ResponseEntity.noContent().build();
	}

	private Advised advise(HttpServletRequest request) throws IOException {
		return Advised.of(this.advisor, ApiRequest.read(request));
	}

	record DiffRequest(RequestShape old, @JsonProperty("new") RequestShape wanted) {
	}

	record CreatedDocument(String token, String url, String deletionToken, List<String> notices) {

	}

	record StoredDocument(String token, String url, Instant created, String rulesVersion, String generatorVersion,
			Map<String, String> answers, @Nullable Map<String, Object> inventory,
			@Schema(implementation = Object.class, type = "object",
					description = "The report as it was stored. Its fields are those of the release that wrote it.") JsonNode report) {

	}

}
