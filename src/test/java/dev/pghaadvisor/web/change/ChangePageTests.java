package dev.pghaadvisor.web.change;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Worded;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Submits each action of the page, and stores a change request. */
@PagesTest
@Exhaustive
class ChangePageTests {

	private static final String RUNNING = "answers: {criticality: business, availability: '99.9'}\ninventory: {design: simple, size: simple-3, entry: keepalived}\nrulesVersion: earlier";

	@Autowired
	private MockMvcTester mvc;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			do=add-host&name=db4&address=192.0.2.14 | 200 | Add db4 to main
			do=add-host&name=db4&address=192.0.2.314 | 400 | value="192.0.2.314"
			do=add-host&name=db4&address=192.0.2.13 | 400 | already used in host 3 (address)
			do=add-host&name=db4&address=192.0.2.100 | 400 | Host 4: Address
			do=remove-host&host=pg3 | 400 | {change.successor-first}
			do=settings&postgresqlSettings=work_mem = 9MB | 200 | Change work_mem in main
			do=backups&backups=host&backupHostName=vault&backupHostAddress=192.0.2.41 | 200 | Add backups to main
			do=pooler&pooler=session | 200 | Add PgBouncer to main
			do=monitoring | 200 | Add monitoring to main
			do=standby&standbyHosts=dr1 198.51.100.11 | 200 | cd second
			do=full | 200 | Move main to the full design
			do=suggestions&take=replication | 200 | Turn on quorum commit in main
			do=edit&edited=<b>: [ | 400 | &lt;b&gt;: [
			""")
	void anActionShowsItsPreviewOrKeepsWhatWasTyped(String fields, int status, @Worded String text) {
		assertThat(post(fields)).hasStatus(status)
			.bodyText()
			.contains(text)
			.doesNotContain(">hosts[3]", "postgresqlSettings work_mem");
	}

	@Test
	void theLinkDescribesTheChangeLikeTheApi() {
		String wanted = RUNNING.replace("design: simple", "design: full");
		MvcTestResult created = post("create=yes&wanted=" + wanted);
		assertThat(created).hasStatus(303);
		assertThat(this.mvc.get().uri(created.getResponse().getHeader("Location"))).bodyText()
			.contains("Move main to the full design", "prepare.sh --from OLD_DIR", "into a new folder")
			.contains("Move from the simple design to the full one.")
			.doesNotContain("simple → full");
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

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					do=settings&postgresqlSettings=work_mem = 9MB | 13 sudo sh install.sh check /etc/patroni/config.yml.*11 sudo sh install.sh apply | install.sh restart
					do=settings&postgresqlSettings=max_connections = 800 | 500 → 800.*install.sh set.*13 sudo sh install.sh restart replica.*restart leader pg1 pg2 pg3 | unsafe
					do=settings&postgresqlSettings=max_connections = 80 | restart leader.*restart replica | unsafe
					do=add-host&name=db4&address=192.0.2.14 | Prepare the new host.*apply [^&]*firewall.nft.*14 sudo sh install.sh finish | 14 sudo sh install.sh apply
					do=full | unsafe by hand | ssh -t
					do=pooler&pooler=session | unsafe by hand | ssh -t
					""")
	void configsOnlyGetADiffAndManualCommandsUnlessThatIsUnsafe(String fields, String pattern, String absent) {
		assertThat(post("files=configs&" + fields)).bodyText()
			.containsPattern("(?s)" + pattern)
			.contains("+++ new/hosts/pg1/")
			.doesNotContain(absent, "ansible-playbook");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					{old: {answers: {}}, new: {answers: {}, inventory: {postgresqlSettings: {work_mem: 9MB}}}} | 200 | Change work_mem
					{old: "answers: {}", new: "answers: {}"} | 200 | change.headline.nothing
					{old: {answers: {}}, new: {answer: {}}} | 400 | 1:36: Unknown key 'answer'
					{old: {answers: {}}} | 400 | Exactly these two fields
					{old: [ | 400 | Not YAML
					""")
	void theApiComparesYaml(String body, int status, String text) {
		assertThat(this.mvc.post().uri("/api/v1/diff").contentType(MediaType.APPLICATION_YAML).content(body))
			.hasStatus(status)
			.bodyText()
			.contains(text);
	}

	@Test
	void aScriptZipStaysOneWhenItIsChanged() throws IOException {
		Map<String, String> first = Forms.unzipped(this.mvc.get()
			.uri("/advice/bundle.zip?criticality=lab&files=configs")
			.exchange()
			.getResponse()
			.getContentAsByteArray());
		String running = first.get("answers.yaml");
		Map<String, String> next = Forms.unzipped(Forms
			.post(this.mvc, "/change", "running", running, "download", "yes", "wanted",
					running.replace("inventory:", "inventory:\n  postgresqlSettings: {work_mem: 9MB}"))
			.getResponse()
			.getContentAsByteArray());
		assertThat(next.remove("CHANGE.txt")).contains("+    work_mem: \"9MB\"",
				"install.sh apply /etc/patroni/config.yml");
		assertThat(next).containsOnlyKeys(first.keySet());
	}

	@Test
	void anotherLanguageKeepsThePreview() {
		assertThat(post("do=full")).bodyText()
			.containsPattern("(?s)formaction=\"/change\".*id=\"hosts\"((?!</form>).)*name=\"wanted\"");
	}

	@Test
	void aPreviewKeepsWhatWasTypedForOtherChangesAndAppliesNoneOfIt() {
		assertThat(post(
				"do=settings&postgresqlSettings=work_mem = 9MB&name=db4&address=192.0.2.14&monitoringCidrs=10.9.&suggested=replication"))
			.hasStatusOk()
			.bodyText()
			.contains("Change work_mem in main", "value=\"db4\"", "value=\"192.0.2.14\"", "value=\"10.9.\"",
					"id=\"do-add-host\" open")
			.containsOnlyOnce("name=\"running\"")
			.doesNotContain("value=\"replication\" checked");
	}

	@ParameterizedTest
	@ValueSource(strings = { "download=yes", "create=yes" })
	void nothingLeavesThePageWhileATypedChangeIsNotPreviewed(String button) {
		String pending = "wanted=" + RUNNING.replace("design: simple", "design: full")
				+ "&postgresqlSettings=work_mem = 64MB&";
		assertThat(post(pending + button)).hasStatus(400)
			.bodyText()
			.containsSubsequence(said("change.unsent"), "href=\"#do-settings\"", "work_mem = 64MB");
		assertThat(post(pending + "clear=yes")).hasStatusOk()
			.bodyText()
			.contains("Move main to the full design")
			.doesNotContain(said("change.unsent"), "work_mem = 64MB");
	}

	@Test
	void aChoiceThatIsNotPreviewedHoldsTheDownloadBackToo() {
		String pending = "wanted=" + RUNNING.replace("design: simple", "design: full") + "&download=yes&";
		assertThat(post(pending + "pooler=transaction")).hasStatus(400)
			.bodyText()
			.containsSubsequence(said("change.unsent"), "href=\"#do-pooler\"");
		assertThat(post(pending + "pooler=session&backups=host&host=pg1")).hasStatusOk();
	}

	@Test
	void thePreviewHasWordsUnitsAndCommandsToCopy() {
		assertThat(post("do=full")).bodyText()
			.contains("pg1 will run PostgreSQL + etcd + HAProxy instead of PostgreSQL + etcd.", "data-copy=")
			.doesNotContain("postgresql+etcd →");
		assertThat(post("wanted=" + RUNNING.replace("design: simple", "design: simple, databaseMemoryGb: 64")))
			.bodyText()
			.contains("→ 64\u00a0GB");
	}

	@Test
	void enterPreviewsAnOnlyChange() {
		assertThat(post("do=typed&name=db4&address=192.0.2.14")).bodyText()
			.contains("Add db4 to main")
			.doesNotContain("name=\"name\" value=\"db4");
		assertThat(post("do=typed&name=db4&monitoringCidrs=10.9.0.0/24")).bodyText()
			.contains("value=\"db4\"")
			.doesNotContain("id=\"verdict\"");
	}

	@Test
	void aFileAtTheLimitCanBeChangedTwice() {
		String running = RUNNING + "\n#" + "x".repeat(ClusterRequest.MAX_BYTES - RUNNING.length() - 10);
		assertThat(upload("/change", running.getBytes(StandardCharsets.UTF_8))).hasStatusOk();
		assertThat(Forms.post(this.mvc, "/change", "running", running, "wanted", running, "edited", running, "do",
				"pooler", "pooler", "session"))
			.hasStatusOk()
			.bodyText()
			.contains("Add PgBouncer to main");
		assertThat(post("do=edit&edited=" + running + "x".repeat(20))).hasStatus(400).bodyText().contains("at most 64");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/change", "/advice" })
	void aZipOrALargerFileIsRefusedAtTheField(String route) {
		byte[] zip = this.mvc.get().uri("/advice/bundle.zip").exchange().getResponse().getContentAsByteArray();
		assertThat(upload(route, zip)).hasStatus4xxClientError()
			.bodyText()
			.containsSubsequence("id=\"file\"", "aria-invalid", "Unpack the zip");
		assertThat(upload(route, "#".repeat(70_000).getBytes(StandardCharsets.UTF_8))).hasStatus(413)
			.bodyText()
			.containsSubsequence("id=\"file\"", "larger than 64");
		assertThat(this.mvc.post()
			.uri("/review")
			.multipart()
			.file("files", zip)
			.with(SecurityMockMvcRequestPostProcessors.csrf())).hasStatus(400).bodyText().contains("Unpack it first");
	}

	private MvcTestResult upload(String route, byte[] file) {
		return this.mvc.post()
			.uri(route)
			.multipart()
			.file("file", file)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.exchange();
	}

	@Test
	void aNewReplicaServesNoReadsInTheSimpleDesign() {
		assertThat(post("do=add-host&name=db4&address=192.0.2.14")).bodyText()
			.contains(said("action.clone-without-reads", "db4"), "it serves no reads unless")
			.doesNotContain(said("action.clone"));
	}

	@ParameterizedTest
	@CsvSource({ "db4, 198.51.100.11, Host 4: Address", "dr1, 192.0.2.14, Host 4: Name" })
	void aNewHostIsBlamedForWhatTheStandbyAlreadyUses(String name, String address, String label) {
		String running = RUNNING.replace("keepalived", "keepalived, standbyHosts: [dr1 198.51.100.11]")
			.replace("business", "business, sites: distant, second-site: one");
		assertThat(
				Forms.post(this.mvc, "/change", "running", running, "do", "add-host", "name", name, "address", address))
			.hasStatus(400)
			.bodyText()
			.contains(label, "is already entered under “Standby hosts”");
	}

	@Test
	void aNewHostIsBlamedForTheBackupHostsName() {
		String running = RUNNING.replace("business", "business, backups: host");
		assertThat(Forms.post(this.mvc, "/change", "running", running, "do", "add-host", "name", "backup1", "address",
				"192.0.2.14"))
			.hasStatus(400)
			.bodyText()
			.contains("Host 4: Name", "is already entered under “Backup host name”");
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
