package dev.pghaadvisor.web.wizard;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.util.MultiValueMap;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Pasted hosts are shown as they were understood, before a report is created. */
@PagesTest
@Exhaustive
class HostTableTests {

	private static final String INVENTORY = "[pg_lb]\nlb1 ansible_host=10.8.0.1\nlb2 ansible_host=10.8.0.2\n[pg_nodes]\ndb1 ansible_host=10.8.0.3\ndb2:2222 ansible_host=10.8.0.4\ndb3 ansible_host=10.8.0.5\n[web]\nwww ansible_host=10.8.0.6\n[all:vars]\nansible_user=deploy\nansible_password=hunter2";

	@Autowired
	private MockMvcTester mvc;

	private MvcTestResult paste(String text, String... more) {
		return Forms.create(this.mvc,
				Stream
					.concat(Stream.of(more),
							Stream.of("criticality", "internal", "backups", "own", "addresses", "with", "vip",
									"10.8.0.100", "hostRows", "yes", "hostList", text))
					.toArray(String[]::new));
	}

	/** The values of the page's text fields and checkboxes. */
	private static Map<String, String> fields(MvcTestResult page) throws IOException {
		Map<String, String> fields = new LinkedHashMap<>();
		Pattern.compile(
				"<input type=\"text\"[^>]* name=\"(hosts[^\"]+|standby[^\"]+|vip|sshUser|backupHost(?:Name|Address))\" value=\"([^\"]*)\"")
			.matcher(page.getResponse().getContentAsString())
			.results()
			.forEach((field) -> fields.put(field.group(1), field.group(2)));
		Pattern.compile("<input type=\"checkbox\"[^>]* name=\"([^\"]+)\" value=\"([^\"]*)\" checked")
			.matcher(page.getResponse().getContentAsString())
			.results()
			.forEach((box) -> fields.merge(box.group(1), box.group(2), (one, two) -> one + ", " + two));
		fields.put("hostRows", "yes");
		return fields;
	}

	@Test
	void anEmptyFormShowsTheInterfaceThatItsFilesGet() {
		assertThat(this.mvc.get().uri("/advice/hosts")).bodyText()
			.containsSubsequence("id=\"databaseMemoryGb\"", "id=\"optional\"", "id=\"interface\"", "Default: auto")
			.doesNotContain("Default: eth0");
	}

	private MvcTestResult submit(Map<String, String> fields) {
		return paste("", pairs(fields));
	}

	private static String[] pairs(Map<String, String> fields) {
		return fields.entrySet()
			.stream()
			.flatMap((field) -> Stream.of(field.getKey(), field.getValue()))
			.toArray(String[]::new);
	}

	private String file(MvcTestResult created, String path) throws IOException {
		assertThat(created).hasStatus(303);
		return this.mvc.get()
			.uri(created.getResponse().getHeader("Location") + "/files/" + path)
			.exchange()
			.getResponse()
			.getContentAsString();
	}

	@Test
	void theTableShowsRolesAndSshDetailsAndCanBeEdited() throws IOException {
		MvcTestResult page = paste(INVENTORY, "confirmHosts", "yes");
		Map<String, String> fields = fields(page);

		assertThat(page).hasStatusOk()
			.bodyText()
			.contains("id=\"host-table\"", "www&quot; was skipped", "more hosts with etcd")
			.doesNotContain("hunter2");
		assertThat(fields).containsEntry("hosts[1].roles", "postgresql, etcd")
			.containsEntry("hosts[1].sshPort", "2222")
			.containsEntry("hosts[3].roles", "haproxy")
			.containsEntry("sshUser", "deploy");
		fields.putAll(Map.of("hosts[3].name", "lb3", "hosts[3].address", "10.8.0.9"));
		assertThat(file(submit(fields), "inventory.yml"))
			.contains("ansible_port: 2222", "ansible_user: \"deploy\"", "ansible_become: true",
					"haproxy:\n      hosts:\n        lb3: {}\n        lb2: {}")
			.doesNotContain("lb1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "w 10.8.0.3 etcd pgbackrest\na 10.8.0.1 postgresql etcd\nb 10.8.0.2 postgresql etcd",
			"[postgres]\na ansible_host=10.8.0.1\nb ansible_host=10.8.0.2\n[etcd]\nw ansible_host=10.8.0.3\nx ansible_host=10.8.0.4\nz ansible_host=10.8.0.5\n[backup]\nw" })
	void aPastedEtcdHostCanKeepTheBackups(String text) throws IOException {
		Map<String, String> rows = fields(paste(text, "backups", "host", "hostRows", "yes", "confirmHosts", "yes"));
		rows.put("backups", "host");

		for (MvcTestResult created : List.of(submit(rows), paste(text, "backups", "host"))) {
			assertThat(file(created, "inventory.yml")).contains("pgbackrest:\n      hosts:\n        w: {}\n")
				.doesNotContain("backup1");
		}
	}

	@Test
	void twoServersPastedWithAWitnessBecomeOneCluster() throws IOException {
		Map<String, String> rows = fields(
				paste("a 10.8.0.1 postgresql etcd\nb 10.8.0.2 postgresql etcd\nw 10.8.0.3 etcd pgbackrest", "hosts",
						"two", "backups", "host", "hostRows", "yes", "confirmHosts", "yes"));
		rows.putAll(Map.of("hosts", "two", "backups", "host"));

		assertThat(file(submit(rows), "answers.yaml")).contains("size: simple-2w", "backups: witness");
	}

	@Test
	void aPlainListNeedsNoSecondStep() throws IOException {
		assertThat(paste("a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3", "confirmHosts", "yes", "hosts[0].name", "",
				"hosts[0].roles", "postgresql, etcd", "hosts[1].name", "", "hosts[1].roles", "postgresql, etcd",
				"hosts[2].name", "", "hosts[2].roles", "postgresql, etcd"))
			.hasStatus(303);
	}

	@Test
	void aHostThatWouldBeLeftOverIsOfferedAsAReplica() throws IOException {
		assertThat(fields(paste("a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3\nd 10.8.0.4", "confirmHosts", "yes")))
			.containsEntry("hosts[3].roles", "postgresql");
	}

	@Test
	void theQuestionsAndTheirUpdatesShowTheTypedHosts() throws IOException {
		Map<String, String> rows = fields(
				paste("a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3\nvm4 10.8.0.4", "confirmHosts", "yes"));
		rows.putAll(Map.of("backups", "own", "replication", "by-need"));
		MultiValueMap<String, String> form = MultiValueMap.fromSingleValue(rows);
		Supplier<MockMvcTester.MockMvcRequestBuilder> post = () -> this.mvc.post()
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.params(form);

		for (String step : List.of("/advisor", "/advice", "/advice/hosts")) {
			assertThat(post.get().uri(step)).bodyText()
				.as(step)
				.contains(step.endsWith("hosts") ? ">Host 4<" : "4 hosts", ">vm4<");
		}
		MvcTestResult update = post.get()
			.uri("/advisor")
			.param("rto", "30s")
			.header("HX-Request", "true")
			.header("HX-Current-URL", "/advisor?backups=own&replication=by-need")
			.exchange();
		assertThat(update).hasHeader("HX-Replace-Url", "/advisor?rto=30s&replication=by-need&backups=own")
			.bodyText()
			.contains(said("opening.hosts.simple"), ">vm4<", "“30 seconds” leaves")
			.doesNotContain("<html", "→ 4 hosts");
	}

	@Test
	void anAmbiguousAddressIsAskedFor() throws IOException {
		String text = "a 10.8.0.1 10.9.0.1\nb 10.8.0.2\nc 10.8.0.3";
		assertThat(paste(text)).hasStatus(400)
			.bodyText()
			.contains(text, "a: This host has several addresses", "settle-paste");
		MvcTestResult page = paste(text, "editHosts", "paste");

		assertThat(page).hasStatus(400).bodyText().contains("several addresses: 10.8.0.1, 10.9.0.1");
		assertThat(fields(page)).containsEntry("hosts[0].address", "").containsEntry("hosts[2].address", "10.8.0.3");
	}

	@Test
	void aRowWithUnclearWordsHasNoRoleUntilTheUserSetsOne() throws IOException {
		MvcTestResult page = paste("a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3\nd 10.8.0.4 Icinga", "backups", "host");
		assertThat(page).hasStatus(400)
			.bodyText()
			.contains("“d Icinga” leaves open what this host runs", "Host 4</span> <small translate=\"no\">–<");
		Map<String, String> rows = fields(page);
		assertThat(rows).containsEntry("hosts[3].name", "d")
			.containsEntry("hosts[2].roles", "postgresql, etcd")
			.doesNotContainKey("hosts[3].roles");
		assertThat(submit(rows)).hasStatus(400).bodyText().contains("Select a role");
	}

	@Test
	void anUnclearRowCanBecomeTheBackupHost() throws IOException {
		MvcTestResult page = paste("a 10.8.0.1\nd 10.8.0.4 Bacula\nb 10.8.0.2\nc 10.8.0.3", "backups", "host");
		Map<String, String> rows = fields(page);
		List<String> offered = Pattern.compile("name=\"asBackupHost\" value=\"([^\"]+)\"")
			.matcher(page.getResponse().getContentAsString())
			.results()
			.map((button) -> button.group(1))
			.toList();
		assertThat(offered).singleElement().satisfies((row) -> assertThat(rows).containsEntry(row + ".name", "d"));

		rows.putAll(Map.of("asBackupHost", offered.get(0), "backups", "host"));
		MvcTestResult settled = Forms.post(this.mvc, "/advice/hosts", pairs(rows));
		assertThat(settled).hasStatusOk().bodyText().doesNotContain("asBackupHost");
		assertThat(fields(settled)).containsEntry("backupHostName", "d")
			.containsEntry("backupHostAddress", "10.8.0.4")
			.containsEntry("hosts[1].name", "b")
			.containsEntry("hosts[2].roles", "postgresql, etcd")
			.doesNotContainKey("hosts[3].name");
	}

	@Test
	void aListThatIsTooLongStaysInItsBoxWithTheLimit() {
		String text = "a 10.8.0.1\n".repeat(18_000);
		assertThat(paste(text)).hasStatus(400)
			.bodyText()
			.contains(text)
			.containsPattern("hostList-error[^/]*20000 characters");
	}

	@Test
	void aRefusedLayoutKeepsEveryRow() throws IOException {
		Map<String, String> fields = fields(paste(INVENTORY, "confirmHosts", "yes"));
		fields.put("hosts[4].roles", "etcd");
		MvcTestResult page = submit(fields);

		assertThat(page).hasStatus(400).bodyText().contains("two equal halves");
		assertThat(fields(page)).isEqualTo(fields);
	}

	@Test
	void sixPastedHostsFillTheRowsOfTwoSites() throws IOException {
		assertThat(fields(paste("a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3\nd 10.9.0.1\ne 10.9.0.2\nf 10.9.0.3", "sites",
				"two", "hostRows", "yes", "confirmHosts", "yes", "showHosts", "yes")))
			.containsEntry("hosts[2].roles", "postgresql, etcd")
			.containsEntry("standby[0].address", "10.9.0.1")
			.containsEntry("standby[2].roles", "postgresql, etcd")
			.doesNotContainKey("hosts[3].name");
	}

	@Test
	void anEmptyRowIsNeverFilledWithAnExample() throws IOException {
		Map<String, String> fields = fields(paste(INVENTORY, "confirmHosts", "yes"));
		fields.put("hosts[1].address", "");
		assertThat(submit(fields)).hasStatus(400).bodyText().contains("hosts-1-address-error");
	}

	@Test
	void twoClustersStayInTheBoxUntilTheUserJoinsThem() throws IOException {
		String text = "[prod_db]\np1 ansible_host=10.8.0.11\np2 ansible_host=10.8.0.12\np3 ansible_host=10.8.0.13\n[staging_db]\ns1 ansible_host=10.8.0.21\ns2 ansible_host=10.8.0.22";
		MvcTestResult page = paste(text);
		assertThat(page).hasStatus(400).bodyText().contains(text, "They are one cluster");
		assertThat(fields(page)).containsEntry("hosts[0].name", "");
		assertThat(fields(paste(text, "editHosts", "paste"))).containsEntry("hosts[4].name", "s2");
	}

	@ParameterizedTest
	@ValueSource(strings = { "hosts[0].name", "backupHostName" })
	void aNameNeverGetsAnExampleAddress(String field) {
		assertThat(Forms.post(this.mvc, "/advice/bundle.zip", "hostRows", "yes", field, "anna")).hasStatus(400)
			.bodyText()
			.contains("hosts-0-address-error");
	}

	@Test
	void aNewHostIsAddedAndAReplacementCanBeUndone() throws IOException {
		Map<String, String> three = fields(paste("a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3", "showHosts", "yes"));
		three.put("showHosts", "yes");
		assertThat(fields(paste("d 10.8.0.4", pairs(three)))).containsEntry("hosts[0].name", "a")
			.containsEntry("hosts[3].address", "10.8.0.4")
			.containsEntry("hosts[3].roles", "postgresql");

		MvcTestResult replaced = paste("x 10.8.0.7\ny 10.8.0.8\nz 10.8.0.9", pairs(three));
		Map<String, String> undo = fields(replaced);
		assertThat(undo).containsEntry("hosts[0].name", "x");
		Pattern.compile("name=\"undoPaste\" value=\"([^\"]+)\"")
			.matcher(replaced.getResponse().getContentAsString())
			.results()
			.forEach((button) -> undo.put("undoPaste", button.group(1).replace("&amp;", "&")));
		three.remove("showHosts");
		undo.put("showHosts", "yes");
		assertThat(fields(submit(undo))).isEqualTo(three);
	}

	@Test
	void noRoleIsSaidToBeAddedIfNoHostGotIt() throws IOException {
		assertThat(paste("etcd_nodes:\n  - 10.8.0.1\n  - 10.8.0.2\n  - 10.8.0.3", "showHosts", "yes", "criticality",
				"revenue"))
			.bodyText()
			.contains("value=\"10.8.0.3\"", "No host runs PostgreSQL")
			.doesNotContain("so that role was added");
	}

	@Test
	void cellsInANameFieldGetNoSuggestedName() throws IOException {
		Map<String, String> form = fields(paste("a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3", "showHosts", "yes"));
		form.put("hosts[0].name", "db1\t10.1.0.11 db2\t10.1.0.12");
		assertThat(submit(form)).bodyText()
			.contains("id=\"hosts-0-name-error\"")
			.doesNotContain("db1-10.1.0.11", "db1?10");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			standby[1].name    | e\tf      | standby-1-name
			standby[1].address | 10.9.0\t2 | standby-1-address
			standby[1].address | 10.8.0.2  | standby-1-address
			standby[1].sshPort | 2,2       | standby-1-sshPort
			sshUser            | a=b       | sshUser
			""")
	void aStandbyRowsErrorIsAtItsInputAndQuotesWhatWasTyped(String field, String typed, String input)
			throws IOException {
		Map<String, String> form = fields(
				paste("a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3\nd 10.9.0.1\ne 10.9.0.2\nf 10.9.0.3", "sites", "two",
						"confirmHosts", "yes", "showHosts", "yes"));
		form.putAll(Map.of("sites", "two", "standbyVip", "10.9.0.100", field, typed));
		assertThat(submit(form)).hasStatus(400)
			.bodyText()
			.containsOnlyOnce("data-error=")
			.contains("id=\"" + input + "-error\"")
			.doesNotContain("e?f", "10.9.0?2", "2?2", "a?b");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "10.8.0.1" })
	void aBackupHostCanBePastedOnItsOwn(String first) throws IOException {
		assertThat(fields(paste("backup01 10.8.0.41", "backups", "host", "hosts[0].address", first, "showHosts", "yes",
				"hosts[0].roles", "postgresql, etcd")))
			.containsEntry("backupHostName", "backup01")
			.containsEntry("backupHostAddress", "10.8.0.41")
			.containsEntry("hosts[0].address", first);
	}

	@Test
	void aBackupHostAmongOtherSystemsIsRefused() {
		assertThat(paste("web1 10.8.0.1\nweb2 10.8.0.2\nbackup1 10.8.0.41\nbackup2 10.8.0.42")).hasStatus(400)
			.bodyText()
			.contains(said("hosts.all-unrelated"));
	}

	@Test
	void aPastedColumnOfAddressesKeepsTheTypedNames() throws IOException {
		assertThat(fields(paste("10.8.0.1\n10.8.0.2\n10.8.0.3", "showHosts", "yes", "hosts[0].name", "alpha",
				"hosts[1].name", "beta", "hosts[2].name", "gamma", "hosts[2].address", "10.7.0.3")))
			.containsEntry("hosts[0].name", "alpha")
			.containsEntry("hosts[1].name", "beta")
			.containsEntry("hosts[1].address", "10.8.0.2")
			// Another address is another machine.
			.containsEntry("hosts[2].name", "");
	}

	@Test
	void parentGroupsGiveTheirRoles() throws IOException {
		String text = "[db]\na ansible_host=10.8.0.1\nb ansible_host=10.8.0.2\nc ansible_host=10.8.0.3\n[etcd:children]\ndb\n[haproxy:children]\ndb";
		MvcTestResult page = paste(text, "showHosts", "yes");
		assertThat(fields(page)).containsEntry("hosts[2].roles", "postgresql, etcd, haproxy");
		assertThat(page).bodyText().doesNotContain("more hosts with etcd");
	}

	@Test
	void aStandbyVipNeedsItsHosts() {
		assertThat(this.mvc.post()
			.uri("/api/v1/bundle.zip")
			.contentType(MediaType.APPLICATION_JSON)
			.content(
					"{\"answers\":{\"sites\":\"two\",\"second-site\":\"three\"},\"inventory\":{\"standbyVip\":\"10.9.0.10/24\"}}"))
			.hasStatus(400)
			.bodyText()
			.contains("standbyHosts");
	}

}
