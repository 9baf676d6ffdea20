package dev.pghaadvisor.web.api;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.review.Review;
import dev.pghaadvisor.review.ReviewDocument;
import dev.pghaadvisor.review.config.Versions;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Reviews the files of an existing cluster. Errors never quote the request. */
@RestController
class ReviewApiController {

	/** JSON needs two characters for each line break and quote. */
	private static final int MAX_BYTES = 2 * Upload.MAX_BYTES + 64 * 1024;

	private static final String FORMAT = "Send {\"files\": [{\"name\": \"patroni.yml\", \"text\": \"...\"}], \"versions\": {\"patroni\": \"4.0.7\"}}.";

	private final Advisor advisor;

	/** The request, for the API's description. */
	record ReviewRequest(List<Upload> files, @Nullable Map<String, String> versions) {
	}

	ReviewApiController(Advisor advisor) {
		this.advisor = advisor;
	}

	@io.swagger.v3.oas.annotations.parameters.RequestBody(required = true,
			content = @Content(mediaType = MediaType.APPLICATION_JSON_VALUE,
					schema = @Schema(implementation = ReviewRequest.class)))
	@PostMapping(path = "/api/v1/review", consumes = MediaType.APPLICATION_JSON_VALUE,
			produces = MediaType.APPLICATION_JSON_VALUE)
	ReviewDocument review(HttpServletRequest request) throws IOException {
		JsonNode root = read(request);
		Map<String, String> versions = new HashMap<>();
		root.path("versions")
			.properties()
			.forEach((one) -> versions.put(one.getKey(), one.getValue().isNull() ? "" : one.getValue().asString("?")));
		List<Upload> uploads = root.path("files")
			.valueStream()
			.map((file) -> new Upload(file.path("name").asString(""), file.path("text").asString("")))
			.toList();
		return ReviewDocument.of(Review.of(this.advisor, uploads, new Versions(versions), Set.of()));
	}

	private static JsonNode read(HttpServletRequest request) throws IOException {
		byte[] bytes = request.getInputStream().readNBytes(MAX_BYTES + 1);
		if (bytes.length > MAX_BYTES) {
			throw UnreadableInputException.tooLarge();
		}
		JsonNode root;
		try {
			root = JsonMapper.shared().readTree(bytes);
		}
		catch (JacksonException ex) {
			throw ApiRefusal.badRequest("The body isn't valid JSON. " + FORMAT, List.of());
		}
		if (!root.path("files").isArray()
				|| !root.path("files").valueStream().allMatch((file) -> file.path("text").isString())
				|| !Set.of("files", "versions").containsAll(root.propertyNames())
				|| (root.hasNonNull("versions") && !root.path("versions").isObject())) {
			throw ApiRefusal.badRequest("The request doesn't match the documented format. " + FORMAT, List.of());
		}
		return root;
	}

}
