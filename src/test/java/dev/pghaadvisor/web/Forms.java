package dev.pghaadvisor.web;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import org.springframework.http.MediaType;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/** Submits forms the way a browser does. */
public final class Forms {

	private Forms() {
	}

	/** Stores a report through the form. The fields are alternating names and values. */
	public static MvcTestResult create(MockMvcTester mvc, String... fields) {
		return post(mvc, "/reports", fields);
	}

	public static MvcTestResult post(MockMvcTester mvc, String route, String... fields) {
		var request = mvc.post()
			.uri(route)
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf());
		for (int index = 0; index < fields.length; index += 2) {
			request.param(fields[index], fields[index + 1]);
		}
		return request.exchange();
	}

	/** The texts in a downloaded zip, by their path in its folder. */
	public static Map<String, String> unzipped(byte[] bytes) throws IOException {
		Map<String, String> files = new HashMap<>();
		try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
			for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
				files.put(entry.getName().split("/", 2)[1], new String(zip.readAllBytes(), StandardCharsets.UTF_8));
			}
		}
		return files;
	}

}
