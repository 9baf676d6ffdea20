package dev.pghaadvisor.web.landing;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Worded;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the home page and the answers file upload. */
@PagesTest
@Exhaustive
class LandingPagesTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void saysWhatTheAdvisorDoesBeforeTheDesignsAndLeavesTheReplayToTheEvidence() {
		assertThat(this.mvc.get().uri("/")).bodyText()
			.containsSubsequence("<h1>Plan a PostgreSQL cluster", "Start with the questions", "id=\"simple\"",
					"class=\"drawing\"", "id=\"full\"", "Reads: port 5001", "/evidence#replay", "id=\"presets\"");
		assertThat(this.mvc.get().uri("/evidence")).bodyText()
			.containsSubsequence("HAProxy doesn’t make a failover faster", "class=\"replay\"", "Keepalived alone",
					"with the VIP on the leader", said("designs.hangs"), said("designs.hangs"), "schematic", "<table");
		assertThat(this.mvc.get().uri("/evidence")).bodyText()
			.contains("id=\"designs\"", "Debian 13</span> <b class=\"proven\">proven</b>")
			.containsPattern("Ubuntu[^<]*</span> <b>not tried");
	}

	@ParameterizedTest
	@CsvSource({ "failure=other-host&setup=vip-on-leader, {conclusion.writes.only-full}, {conclusion.hangs.full}",
			"failure=power-loss&setup=own-hosts, {conclusion.writes.same}, {conclusion.hangs.simple}",
			"failure=typo&setup=typo, {conclusion.writes.same}, {conclusion.hangs.both}" })
	void theReplayEndsWithTheChosenFailuresConclusion(String query, @Worded String writes, @Worded String hanging) {
		assertThat(this.mvc.get().uri("/evidence?" + query)).bodyText()
			.containsSubsequence(writes, said("conclusion.query"), hanging);
	}

	@Test
	void eachPresetIsOneLinkAndChangeComesFirst() {
		assertThat(this.mvc.get().uri("/")).bodyText()
			.containsSubsequence("href=\"/change\"", "Do you need HAProxy?", "id=\"presets\"")
			.containsPattern(
					"<a class=\"card\" href=\"/advice[?][^>]+>\\s+<h3>Lab</h3>\\s+<p>.+</p>\\s+<b>Simple, 3 hosts</b>\\s+</a>");
	}

	@Test
	void theRulesOpenWithTheDesign() {
		assertThat(this.mvc.get().uri("/rules")).bodyText().containsSubsequence("design-yaml", "backups-yaml");
	}

	@Test
	void aSituationSaysIfItLacksTheDiagramsKeepalived() {
		assertThat(this.mvc.get().uri("/")).bodyText()
			.contains("several hosts</a> <small>(then without Keepalived)", "load balancer</a> <small>(then without",
					"an internal tool</a> </li>");
	}

	@ParameterizedTest
	@CsvSource({ "SIMPLE, internal drivers balancer, We recommend the simple",
			"FULL, business reads subnets, (You need|We recommend) the full" })
	void eachClaimLeadsToItsAnswer(Design design, String ids, String answer) {
		List<Claim> claims = Claim.leadingTo(design, RuleBook.bundled());
		assertThat(claims).extracting(Claim::id).containsExactly(ids.split(" "));
		claims.forEach((claim) -> assertThat(this.mvc.get().uri(claim.link())).hasStatusOk()
			.bodyText()
			.containsPattern("id=\"verdict\">" + answer));
	}

	@Test
	void servesWorkingCommandsToCommandLineClients() {
		String help = new String(this.mvc.get()
			.uri("/")
			.header("User-Agent", "curl/8.14.1")
			.exchange()
			.getResponse()
			.getContentAsByteArray(), StandardCharsets.UTF_8);
		assertThat(help).doesNotContain("<html");
		Pattern command = Pattern
			.compile("curl -f?sS? (?:-H '([^:]+): ([^']+)' -d '([^']+)' )?'?https://advisor.example.org([^' ]+).*");
		List<Matcher> commands = help.lines().map(command::matcher).filter(Matcher::matches).toList();
		assertThat(commands).hasSize((int) help.lines().filter((line) -> line.startsWith("curl ")).count())
			.hasSizeGreaterThan(5);
		for (Matcher parts : commands) {
			assertThat((parts.group(3) == null) ? this.mvc.get().uri(parts.group(4))
					: this.mvc.post()
						.uri(parts.group(4))
						.header(parts.group(1), parts.group(2))
						.content(parts.group(3)))
				.as(parts.group())
				.hasStatusOk();
		}
	}

	@Test
	void servesHtmlToBrowsersWithTheCommandsOnASeparatePage() {
		assertThat(this.mvc.get().uri("/").header("User-Agent", "Mozilla/5.0")).bodyText().contains("<html");
		assertThat(this.mvc.get().uri("/api")).hasStatusOk().bodyText().contains("<html", "curl -s ");
	}

	@Test
	void loadsTheAnswersFileFromABundle() {
		String path = Forms
			.create(this.mvc, "addresses", "with", "availability", "99.99", "cluster", "orders", "vip", "192.0.2.77/24",
					"applicationCidrs", "198.51.100.0/24, 203.0.113.0/24", "databaseRoles",
					"billing billing=owner\r\n\r\nanalyst app")
			.getResponse()
			.getHeader(HttpHeaders.LOCATION);
		byte[] file = this.mvc.get().uri(path + "/files/answers.yaml").exchange().getResponse().getContentAsByteArray();
		assertThat(load(file)).hasStatusOk()
			.bodyText()
			.contains("<option value=\"99.99\" selected", "name=\"cluster\" value=\"orders\"",
					"value=\"192.0.2.77/24\"", "value=\"198.51.100.0/24, 203.0.113.0/24\"",
					">billing billing=owner\nanalyst app=read</textarea>")
			.contains("Get the files</h1>")
			.doesNotContain("is invalid", "are invalid");
	}

	@Test
	void theFormRefusesARolesSubnetBehindHaproxy() {
		assertThat(Forms.create(this.mvc, "addresses", "with", "databaseRoles", "analyst app 192.0.2.0/25")).bodyText()
			.contains("restrict analyst to 192.0.2.0/25");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "answers", "- a", "answers: {workload: [small]}", "answers: &a {x: *a}", "\u0000",
			"files: full", "answers: {}\ninventroy: {}", "answers: {}\n---\nanswers: {}",
			"answers: !!java.net.URL [x]" })
	void rejectsInvalidFilesWithTheErrorPosition(String file) {
		assertThat(load(file.getBytes())).hasStatus(400)
			.bodyText()
			.contains("<title>Error: ", "This file can’t be read", "autofocus", "answers.yaml",
					"aria-invalid=\"true\"");
	}

	@Test
	void stripsBidiAndControlCharactersFromErrors() {
		assertThat(load("answers: {}\n\"\\u202ea\\x07b\": 1\n\"\\u202ea\\x07b\": 2\n".getBytes())).hasStatus(400)
			.bodyText()
			.contains("The key &#39;ab&#39; is used twice");
	}

	@Test
	void reportsUnknownQuestionsAndInvalidAddressesInAFile() {
		assertThat(load("""
				answers: {workload: huge, colour: blue}
				inventory: {vip: 10.0.0.1, cluster: "<b>x", hosts: [{name: "pg1\\n bind *:1", address: 1}]}
				""".getBytes())).hasStatusOk()
			.bodyText()
			.contains("huge", "colour", "aria-invalid=\"true\"", " invalid<")
			.doesNotContain("<b>x");
	}

	@Test
	void reportsUnknownFieldsAndIgnoresEmptyOnesInASavedFile() {
		String file = "answers: {network: gcp}\ninventory: {clusterr: prod, vip: null, probeThreshold: 3}\n";
		assertThat(load(file.getBytes(StandardCharsets.UTF_8))).hasStatusOk()
			.bodyText()
			.contains("The field &quot;clusterr&quot; doesn&#39;t exist")
			.doesNotContain("is invalid", "are invalid", "&quot;vip&quot;", "&quot;probeThreshold&quot;");
	}

	private MvcTestResult load(byte[] file) {
		return this.mvc.post()
			.uri("/advice")
			.multipart()
			.file(new MockMultipartFile("file", "answers.yaml", "application/yaml", file))
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.exchange();
	}

}
