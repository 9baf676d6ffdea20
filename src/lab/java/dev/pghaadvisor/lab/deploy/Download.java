package dev.pghaadvisor.lab.deploy;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/**
 * A downloaded bundle.
 *
 * @param folder the zip's only top-level folder
 * @param zip the bytes that the application sent
 */
public record Download(String folder, byte[] zip) {

	/** Requests the bundle for these answers, with example addresses. */
	public static Download of(MockMvcTester application, Map<String, String> answers) {
		return of(application, answers, Map.of());
	}

	public static Download of(MockMvcTester application, Map<String, String> answers, Map<String, Object> inventory) {
		Map<String, Object> fields = new HashMap<>(inventory);
		// The recordings' checksums are those of files that name the interface.
		fields.putIfAbsent("interface", "eth0");
		return ofBody(application, Map.of("answers", answers, "inventory", fields));
	}

	/** Sends the given request body, such as the content of an answers.yaml. */
	public static Download ofBody(MockMvcTester application, Map<String, ?> body) {
		return ofBody(application, body, "full");
	}

	/** Requests the full bundle, or the config files only. */
	public static Download ofBody(MockMvcTester application, Map<String, ?> body, String files) {
		MvcTestResult result = application.post()
			.uri("/api/v1/bundle.zip?files=" + files)
			.contentType(MediaType.APPLICATION_JSON)
			.content(JsonMapper.shared().writeValueAsString(body))
			.exchange();
		String name = result.getResponse().getHeader("Content-Disposition");
		if (result.getResponse().getStatus() != 200 || name == null) {
			throw new IllegalStateException(
					"No bundle: " + new String(result.getResponse().getContentAsByteArray(), StandardCharsets.UTF_8));
		}
		return new Download(name.replaceFirst(".*filename=\"(.*)[.]zip\".*", "$1"),
				result.getResponse().getContentAsByteArray());
	}

}
