package dev.pghaadvisor.web.change;

import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static org.assertj.core.api.Assertions.assertThat;

/** Submits each action of the page, and stores a change request. */
@PagesTest
class ChangePageTests {

	private static final String RUNNING = "answers: {criticality: business, availability: '99.9'}\ninventory: {design: simple, size: simple-3, entry: keepalived}";

	@Autowired
	private MockMvcTester mvc;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			do=add-host&name=db4&address=192.0.2.14 | 200 | Add db4 to main
			do=add-host&name=db4&address=192.0.2.314 | 400 | value="192.0.2.314"
			do=remove-host&host=pg3 | 400 | no other host is free
			do=settings&postgresqlSettings=work_mem = 9MB | 200 | Change work_mem in main
			do=backups&backups=host&backupHostName=vault&backupHostAddress=192.0.2.41 | 200 | Add backups to main
			do=pooler&pooler=session | 200 | Add PgBouncer to main
			do=monitoring | 200 | Add monitoring to main
			do=standby&standbyHosts=dr1 198.51.100.11 | 200 | cd second
			do=full | 200 | Move main to the full design
			do=suggestions&take=replication | 200 | Turn on quorum commit in main
			do=edit&edited=<b>: [ | 400 | &lt;b&gt;: [
			""")
	void anActionShowsItsPreviewOrKeepsWhatWasTyped(String fields, int status, String text) {
		assertThat(post(fields)).hasStatus(status).bodyText().contains(text);
	}

	@Test
	void theLinkDescribesTheChangeLikeTheApi() {
		String wanted = RUNNING.replace("design: simple", "design: full");
		MvcTestResult created = post("create=yes&wanted=" + wanted);
		assertThat(created).hasStatus(303);
		assertThat(this.mvc.get().uri(created.getResponse().getHeader("Location"))).bodyText()
			.contains("Move main to the full design", "prepare.sh --from OLD_DIR");
		assertThat(
				this.mvc.post()
					.uri("/api/v1/diff")
					.contentType(MediaType.APPLICATION_JSON)
					.content(JsonMapper.shared()
						.writeValueAsString(Map.of("old", new Yaml().<Object>load(RUNNING), "new",
								new Yaml().<Object>load(wanted)))))
			.hasStatusOk()
			.bodyText()
			.contains("Move main to the full design");
	}

	private MvcTestResult post(String fields) {
		var request = this.mvc.post()
			.uri("/change")
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.param("running", RUNNING);
		Stream.of(fields.split("&"))
			.map((field) -> field.split("=", 2))
			.forEach((field) -> request.param(field[0], field[1]));
		return request.exchange();
	}

}
