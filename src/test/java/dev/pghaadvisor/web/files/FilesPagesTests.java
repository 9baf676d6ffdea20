package dev.pghaadvisor.web.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the file preview before anything is stored. */
@PagesTest
@Exhaustive
class FilesPagesTests {

	private static final String ANSWERS = "?read-scaling=now";

	@Autowired
	private MockMvcTester mvc;

	@Test
	void everyPreviewMatchesTheFileInTheZip() throws IOException {
		Map<String, byte[]> files = unpacked();
		assertThat(files).hasSizeGreaterThan(50);
		for (Map.Entry<String, byte[]> file : Sweep.of(20, List.copyOf(files.entrySet()))) {
			assertThat(this.mvc.get().uri("/advice/raw/" + file.getKey() + ANSWERS).exchange()).as(file.getKey())
				.hasStatusOk()
				.body()
				.isEqualTo(file.getValue());
		}
	}

	@Test
	void showsReasonsBesideLinesAndGroupsIdenticalHosts() {
		assertThat(this.mvc.get().uri("/advice/files/hosts/pg1/etc/haproxy/haproxy.cfg" + ANSWERS)).hasStatusOk()
			.bodyText()
			.contains("<strong>pg1, pg2, pg3</strong>", "href=\"/advice/files/hosts/pg2/etc/haproxy/haproxy.cfg")
			.containsPattern("<b>maxconn</b> <i class=\"amount\">\\d+</i></code><span class=\"reason\">");
	}

	@Test
	void highlightsOnlyDifferencesBetweenHosts() {
		String config = "/advice/files/hosts/pg1/etc/patroni/config.yml" + ANSWERS;
		assertThat(this.mvc.get().uri(config)).bodyText().doesNotContain("class=\"changed\"");
		assertThat(this.mvc.get().uri(config + "&beside=pg2")).bodyText()
			.containsPattern("class=\"changed\">.*<b>name</b>");
		assertThat(this.mvc.get().uri(config + "&beside=nobody")).hasStatusOk()
			.bodyText()
			.doesNotContain("class=\"changed\"");
	}

	@Test
	void unknownAnswersProduceNoFiles() {
		assertThat(this.mvc.get().uri("/advice/files/README.md?hosts=bogus&assume-crash=5")).redirectedUrl()
			.isEqualTo("/advice?hosts=bogus&assume-crash=5");
		assertThat(this.mvc.get().uri("/advice/raw/README.md?hosts=bogus")).hasStatus(400);
		assertThat(this.mvc.get().uri("/advice/bundle.zip?hosts=bogus")).hasStatus(400);
		assertThat(this.mvc.get().uri("/advice/bundle.zip?rop=zero")).as("no question").hasStatus(400);
		assertThat(this.mvc.get().uri("/advice/bundle.zip?assume-crash=5")).hasStatusOk();
	}

	@Test
	void opensOnTheConfigsThatMakeTheDesign() {
		assertThat(this.mvc.get().uri("/advice/files")).hasStatusOk()
			.hasHeader("X-Robots-Tag", "noindex, nofollow")
			.bodyText()
			.containsSubsequence(">Patroni</a>", ">etcd</a>", ">HAProxy</a>", ">Keepalived</a>", ">check.sh</a>",
					">/etc/patroni/config.yml</h1>", ">Download</a>");
	}

	@ParameterizedTest
	@ValueSource(strings = { "hosts/pg9/install.sh", "nothing", "hosts" })
	void unknownFilesAreNotFound(String path) {
		assertThat(this.mvc.get().uri("/advice/files/" + path)).hasStatus(404);
		assertThat(this.mvc.get().uri("/advice/raw/" + path)).hasStatus(404);
	}

	@Test
	void blockedAdviceHasOnlyTheReport() {
		assertThat(this.mvc.get().uri("/advice/raw/report.md?host-failures=two&hosts=two")).hasStatusOk()
			.bodyText()
			.contains("Why there are no files");
		assertThat(this.mvc.get().uri("/advice/files/README.md?host-failures=two&hosts=two")).redirectedUrl()
			.isEqualTo("/advice?host-failures=two&hosts=two");
		assertThat(this.mvc.get().uri("/advice/bundle.zip?host-failures=two&hosts=two")).hasStatus(404);
	}

	private Map<String, byte[]> unpacked() throws IOException {
		byte[] zip = this.mvc.get()
			.uri("/advice/bundle.zip" + ANSWERS)
			.exchange()
			.getResponse()
			.getContentAsByteArray();
		Map<String, byte[]> files = new TreeMap<>();
		try (ZipInputStream entries = new ZipInputStream(new ByteArrayInputStream(zip))) {
			for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
				files.put(entry.getName().substring(entry.getName().indexOf('/') + 1), entries.readAllBytes());
			}
		}
		return files;
	}

}
