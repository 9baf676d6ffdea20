package dev.pghaadvisor.web;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that an answers.yaml from the first release still describes the cluster that was
 * built from it.
 */
@PagesTest
class EarlierReleaseTests {

	private static final Path FILE = Path.of("src/test/resources/stored/answers-first-release.yaml");

	@Autowired
	private MockMvcTester mvc;

	@Test
	void thePageKeepsTheOriginalBehaviourForNewerQuestions() throws IOException {
		assertThat(this.mvc.post()
			.uri("/advice")
			.multipart()
			.file(new MockMultipartFile("file", "answers.yaml", "application/yaml", Files.readAllBytes(FILE)))
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.exchange()).hasStatusOk()
			.bodyText()
			.contains("<option value=\"plain\" selected", "This file comes from an earlier release")
			.doesNotContain("is invalid", "are invalid");
	}

	@Test
	void theApiKeepsTheOriginalBehaviourAndAddsANotice() throws IOException {
		assertThat(ask("/api/v1/advice", file())).hasStatusOk()
			.bodyJson()
			.extractingPath("$.notices")
			.asArray()
			.containsExactly(
					"encryption is plain, as in the release that wrote this answers.yaml. That release didn't ask this question.",
					"The files keep your replication mode, although we now suggest quorum commit. To opt in, set the answer replication: strict.");
		byte[] zip = ask("/api/v1/bundle.zip", file()).getResponse().getContentAsByteArray();
		assertThat(config(zip)).contains("scope: \"tickets\"").doesNotContain("https", "certfile");
	}

	@Test
	void aClusterWithPoolingKeepsItsConnectionsAndGetsNoSecondSite() throws IOException {
		Map<String, Object> request = new Yaml().load(Files.readString(FILE)
			.replace("routing: none", "routing: pooling")
			.replace("under-100", "100-500")
			.replace("sites: one", "sites: two"));
		assertThat(config(ask("/api/v1/bundle.zip", request).getResponse().getContentAsByteArray()))
			.containsPattern("max_connections: \"?500")
			.doesNotContain("may-promote");
	}

	@Test
	void omittedAnswersUseCurrentDefaults() throws IOException {
		Map<String, Object> request = file();
		request.remove("rulesVersion");
		request.put("answers", Map.of("backups", "own", "monitoring", "none"));
		assertThat(ask("/api/v1/advice", request)).hasStatusOk()
			.bodyJson()
			.extractingPath("$.notices")
			.asArray()
			.isEmpty();
		assertThat(config(ask("/api/v1/bundle.zip", request).getResponse().getContentAsByteArray()))
			.contains("certfile");
	}

	private MvcTestResult ask(String path, Map<String, Object> request) {
		return this.mvc.post()
			.uri(path)
			.contentType(MediaType.APPLICATION_JSON)
			.content(JsonMapper.shared().writeValueAsString(request))
			.exchange();
	}

	private static Map<String, Object> file() throws IOException {
		return new Yaml().load(Files.readString(FILE));
	}

	private static String config(byte[] zip) throws IOException {
		try (ZipInputStream files = new ZipInputStream(new ByteArrayInputStream(zip))) {
			for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
				if (file.getName().endsWith("hosts/db1/etc/patroni/config.yml")) {
					return new String(files.readAllBytes(), StandardCharsets.UTF_8);
				}
			}
		}
		throw new IllegalStateException("There is no config.yml");
	}

}
