package dev.pghaadvisor.web.wizard;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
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
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which file step three shows for a form, and what it says about it. */
@PagesTest
@Exhaustive
class PreviewTests {

	private static final String THREE_HOSTS = "hosts[0].address=10.20.0.11&hosts[1].address=10.20.0.12&hosts[2].address=10.20.0.13";

	private static final Pattern INPUT = Pattern
		.compile("<input type=\"(?:hidden|text|checkbox(?=[^>]*checked))\"[^>]*? name=\"([^\"]+)\" value=\"([^\"]*)\"");

	@Autowired
	private MockMvcTester mvc;

	@ParameterizedTest
	@ValueSource(strings = { "criticality=lab", "criticality=business", "backups=s3", "hosts=one", "hosts=two",
			"sites=two&second-site=three", "sites=three", "network=aws", "network=routed", "load-balancer=existing",
			"etcd=existing", "existing-data=same", "existing-data=other", "platform=rhel-9", "pooler=session",
			"criticality=mission-critical&workload=large&failure-domains=separate" })
	void oneAddressIsEnoughToSeeItInTheFile(String answers) throws IOException {
		assertThat(post("/hosts/drawing", answers, "hosts[0].address=10.20.0.12")).bodyText()
			.contains("<i class=\"typed\">10.20.0.12</i>")
			.doesNotContain("until you correct the form");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					vip=10.20.0.50 | #hosts-2-address | <i class="example">ADDRESS_MISSING</i>
					hosts[0].address=10.20.0.11&hosts[1].address=10.20. | #hosts-1-address | <i class="example">ADDRESS_MISSING</i>
					hosts[0].address=10.20.0.11&applicationCidrs=10.30 | #applicationCidrs | <i class="typed">10.20.0.11</i>
					hosts[0].address=10.20.0.11&cluster=<b>x | #cluster | &quot;main&quot;
					""")
	void aMissingOrInvalidFieldIsNamed(String typed, String field, String text) throws IOException {
		assertThat(post("/hosts/drawing", "criticality=lab", typed)).bodyText()
			.containsSubsequence("id=\"stand-ins\"", "href=\"" + field + "\"", "id=\"file-text\"", text)
			.doesNotContain("<b>x");
	}

	@Test
	void marksOnlyWholeValues() throws IOException {
		assertThat(post("/hosts/drawing", "criticality=lab",
				THREE_HOSTS + "&vip=10.20.0.1&database=post&databaseMemoryGb=10"))
			.bodyText()
			.contains("<i class=\"typed\">10.20.0.1</i>/32", "<i class=\"typed\">post</i> app")
			.doesNotContain("10.20.0.1</i>1", "post</i>gres", "\"typed\">postgresql<", "\"typed\">10<");
	}

	@Test
	void noFileAndNoPreviewHasAnAddressThatWeInvented() throws IOException {
		Random random = new Random(160);
		List<String> answers = List.of("criticality=lab", "criticality=business", "hosts=two", "network=aws",
				"sites=two&second-site=three", "backups=s3");
		List<String> files = List.of("/etc/patroni/config.yml", "/etc/keepalived/keepalived.conf",
				"/etc/pg-ha/firewall.nft");
		int downloads = 0;
		for (int round = 0; round < 40; round++) {
			List<String> typed = new ArrayList<>(List.of("shownFile=" + files.get(random.nextInt(files.size()))));
			for (String field : (THREE_HOSTS + "&vip=10.20.0.50&backupHostAddress=10.20.0.41").split("&")) {
				int dice = (round % 10 == 0) ? 9 : random.nextInt(10);
				typed.addAll(Stream.of(field.replace(".20.", (dice == 2) ? ".30." : ".20.") + ((dice == 3) ? "x" : ""))
					.filter((one) -> dice > 1)
					.toList());
			}
			String form = String.join("&", typed);
			String asked = answers.get(round % answers.size());
			Pattern address = Pattern.compile("10[.][23]0[.]0[.][1-9]\\d*");
			assertThat(address.matcher(post("/hosts/drawing", asked, form).getResponse().getContentAsString())
				.results()
				.map(MatchResult::group)).as(asked + " " + form).allMatch(form::contains);
			MvcTestResult file = post("/hosts/file", asked, form);
			if (file.getResponse().getStatus() == 200 && file.getResponse().getContentType().startsWith("text/plain")) {
				downloads++;
				assertThat(file).bodyText()
					.as(asked + " " + form)
					.doesNotContain("192.0.2.", "198.51.100.", "ADDRESS_MISSING");
				assertThat(address.matcher(file.getResponse().getContentAsString()).results().map(MatchResult::group))
					.allMatch(form::contains);
			}
			else {
				assertThat(file).bodyText().as(asked + " " + form).containsPattern("id=\"(summary|understood)\"");
			}
		}
		assertThat(downloads).isPositive();
	}

	@Test
	void theSecondServersFilesAreThereToo() throws IOException {
		assertThat(post("/hosts/file", "hosts=two&criticality=lab",
				"hosts[0].address=10.20.0.11&standby[0].address=10.20.0.12&shownHost=1"))
			.bodyText()
			.contains("name: \"pg1-b\"", "10.20.0.12");
	}

	@Test
	void namesWhatElseAFileNeedsAndShowsThoseFilesToo() throws IOException {
		assertThat(post("/hosts/drawing", "criticality=business", "shownFile=/etc/nothing&shownHost=9")).bodyText()
			.containsSubsequence(">/etc/patroni/config.yml</h2>", "value=\"/etc/patroni/post_bootstrap.sh\"",
					"host.pem", "patroni_env.conf");
		assertThat(post("/hosts/file", "criticality=business", "shownFile=/etc/patroni/post_bootstrap.sh")).bodyText()
			.startsWith("#!/bin/sh");
	}

	@Test
	void saysIfOnlyTheAnsibleZipHasTheFile() throws IOException {
		String note = "is from the Ansible zip";

		assertThat(post("/hosts/drawing", "hosts=two&sites=two", "cluster=orders")).bodyText().contains(note);
		assertThat(post("/hosts/drawing", "platform=rhel-9", "cluster=orders")).bodyText().doesNotContain(note);
	}

	@Test
	void theErrorOffersToContinueWithoutABackupHost() throws IOException {
		String typed = THREE_HOSTS + "&vip=10.20.0.50";

		assertThat(post("/advice/bundle.zip", "backups=host", typed)).hasStatus(400)
			.bodyText()
			.containsSubsequence("One field is invalid", "name=\"withoutBackups\"", "You then have no backups", "<h1");
		assertThat(post("/advice/hosts", "backups=host", typed + "&withoutBackups=yes")).hasStatusOk()
			.bodyText()
			.contains("<option value=\"none\" selected=\"selected\">No backups", "value=\"10.20.0.13\"")
			.doesNotContain("withoutBackups", "id=\"stand-ins\"", "aria-invalid");
	}

	@Test
	void theScriptZipStatesAnOutageThatDiffersFromTheReport() {
		assertThat(this.mvc.get().uri("/advice/hosts")).bodyText()
			.containsOnlyOnce("A failover takes about")
			.containsPattern("The script zip installs[^<]*about 32 s, not the report’s 29 s");
		assertThat(this.mvc.get().uri("/advice/hosts?hosts=one")).bodyText()
			.contains("The script zip installs")
			.doesNotContain("A failover takes about");
	}

	/** Submits step three's form for these answers, after typing into it. */
	private MvcTestResult post(String route, String answers, String typed) throws IOException {
		String page = this.mvc.get().uri("/advice/hosts?" + answers).exchange().getResponse().getContentAsString();
		MultiValueMap<String, String> form = new LinkedMultiValueMap<>();
		INPUT.matcher(page.substring(page.indexOf("<form class=\"inventory\""), page.indexOf("</main>")))
			.results()
			.forEach((input) -> form.add(input.group(1), input.group(2)));
		form.remove("_csrf");
		// The selects have these answers.
		for (String pair : (answers + "&" + typed).split("&")) {
			form.set(pair.split("=")[0], pair.split("=")[1]);
		}
		return Forms.post(this.mvc, route,
				form.entrySet()
					.stream()
					.flatMap((field) -> field.getValue().stream().flatMap((value) -> Stream.of(field.getKey(), value)))
					.toArray(String[]::new));
	}

}
