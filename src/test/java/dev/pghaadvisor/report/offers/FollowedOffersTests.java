package dev.pghaadvisor.report.offers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.report.view.DowntimeChart;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import dev.pghaadvisor.web.input.Draft;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.util.HtmlUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Selects every offer of a page, and compares its words with the page that opens. */
@PagesTest
@Exhaustive
class FollowedOffersTests {

	private static final Pattern OFFER = Pattern.compile(
			"(?s)<(?:div class=\"offer[^\"]*\"|li class=\"change\")>.*?(?:</li>|</div>\\s*(?:<p>.*?</p>\\s*)?</div>)");

	private static final Pattern BAR = Pattern.compile("(?s)id=\"option-.*?</tr>");

	private static final Pattern BUTTON = Pattern.compile("name=\"instead\" value=\"([^\"]*)\"");

	private static final Pattern MACHINES = Pattern
		.compile("(\\d+) machines?\\b(?:(?: instead of| meet the same requirements as these) (\\d+))?");

	private static final String OWN_HOSTS = "hostRows=yes&vip=10.8.0.10/24&backupHostAddress=10.8.0.40"
			+ "&hosts[0].name=a&hosts[0].address=10.8.0.11&hosts[0].roles=postgresql, etcd"
			+ "&hosts[1].name=b&hosts[1].address=10.8.0.12&hosts[1].roles=postgresql, etcd"
			+ "&hosts[2].name=c&hosts[2].address=10.8.0.13&hosts[2].roles=postgresql, etcd";

	@Autowired
	private MockMvcTester mvc;

	private final List<String> wrong = new ArrayList<>();

	private int followed;

	@Test
	void anOfferOpensWhatItSays() throws IOException {
		Random random = SeededAnswers.random(20270105);
		Stream<String> known = Stream.of("", "hosts=two&host-failures=two", "hosts=two&sites=two&platform=rhel-9",
				"rpo=zero&sites=two&design=simple", "hosts=two", "hosts=one&rto=60s",
				"criticality=revenue&hosts=two&network=routed&team=none", "platform=kubernetes",
				"assume-two-hosts=1&databaseSizeGb=9000", "design=simple", "read-scaling=now&" + OWN_HOSTS,
				"host-failures=two&" + OWN_HOSTS);
		Stream<String> seeded = Stream
			.generate(() -> ReportView.query(SeededAnswers.next(random))
					+ List.of("", "", "&design=simple", "&design=full").get(random.nextInt(4)))
			.limit(Sweep.cases(12, 400));
		for (String query : Stream.concat(known, seeded).toList()) {
			follow(query);
		}
		assertThat(this.followed).isGreaterThan(20);
		assertThat(this.wrong).isEmpty();
	}

	private void follow(String query) throws IOException {
		String[] fields = Stream.of(query.split("&"))
			.filter((pair) -> !pair.isEmpty())
			.flatMap((pair) -> Stream.of(pair.split("=")))
			.toArray(String[]::new);
		MvcTestResult page = Forms.post(this.mvc, "/advice", fields);
		Draft before = draft(page);
		for (MatchResult offer : OFFER.matcher(page.getResponse().getContentAsString()).results().toList()) {
			Matcher button = BUTTON.matcher(offer.group());
			if (button.find()) {
				Recommendation after = open(button.group(1), before);
				String words = HtmlUtils.htmlUnescape(offer.group().replaceAll("<[^>]*>", " "))
					.replaceAll("[\\s\\h]+", " ");
				faults(words, before.recommendation(), after)
					.forEach((fault) -> this.wrong.add(fault + " in '" + words + "' for " + query));
				this.followed++;
			}
		}
		followBars(page, before, query);
	}

	private void followBars(MvcTestResult page, Draft before, String query) throws IOException {
		for (MatchResult bar : BAR.matcher(page.getResponse().getContentAsString()).results().toList()) {
			Matcher button = BUTTON.matcher(bar.group());
			if (button.find()) {
				DowntimeChart.Bar opened = DowntimeBars.of(open(button.group(1), before))
					.bars()
					.stream()
					.filter(DowntimeChart.Bar::own)
					.findFirst()
					.orElseThrow();
				String words = HtmlUtils.htmlUnescape(bar.group()).replaceAll("\\h", " ");
				Stream.of(opened.needs(), opened.outage(), opened.loss(), opened.downtime())
					.filter((figure) -> !words.contains(">" + figure.english()))
					.forEach((figure) -> this.wrong.add("Opens " + figure + " in '" + words + "' for " + query));
				this.followed++;
			}
		}
	}

	private Recommendation open(String offer, Draft before) {
		List<String> form = new ArrayList<>(List.of("instead", HtmlUtils.htmlUnescape(offer)));
		before.fields().forEach((name, value) -> form.addAll(List.of(name, value)));
		return draft(Forms.post(this.mvc, "/advice", form.toArray(String[]::new))).recommendation();
	}

	private static Draft draft(MvcTestResult page) {
		return (Draft) page.getMvcResult().getModelAndView().getModel().get("draft");
	}

	private static List<String> faults(String words, Recommendation before, Recommendation after) {
		if (after.plan() == null) {
			return List.of("No design");
		}
		Shape shape = after.plan().shape();
		List<String> faults = new ArrayList<>();
		BiConsumer<Boolean, String> expect = (holds, fault) -> faults.addAll(holds ? List.of() : List.of(fault));
		expect.accept(!words.contains("the simple design") || shape.design() == Design.SIMPLE && !shape.single(),
				"Not the simple design");
		expect.accept(!words.contains("the full design") || shape.design() == Design.FULL, "Not the full design");
		expect.accept(!words.matches("(?i).*(use|recommend) one server.*")
				|| shape.single() && !after.plan().hasStandbyServer(), "Not one server");
		expect.accept(!words.contains("two servers") || after.plan().hasStandbyServer(), "Not two servers");
		expect.accept(!words.contains("only have one replica") || shape.nodes().databases() == 2, "More replicas");
		Pattern.compile("(\\d+) database hosts")
			.matcher(words)
			.results()
			.forEach((hosts) -> expect.accept(hosts.group(1).equals("" + shape.nodes().databases()),
					"Other database hosts"));
		List<MatchResult> counts = MACHINES.matcher(words).results().toList();
		counts.forEach((count) -> expect.accept(
				count.group(1).equals("" + machines(after))
						&& (count.group(2) == null || count.group(2).equals("" + machines(before))),
				"Other machines (" + machines(after) + ")"));
		Pattern.compile("This meets the requirements? ([^.]*)")
			.matcher(words)
			.results()
			.forEach((met) -> after.requirements()
				.stream()
				.filter((one) -> !one.met())
				.forEach((one) -> expect.accept(
						!met.group(1).contains("“" + Message.of("requirement." + one.question()) + "”"),
						"Still unmet")));
		if (before.plan() != null) {
			expect.accept(machines(after) <= machines(before) || !counts.isEmpty(), "Unsaid machines");
			expect.accept(shape.design() == before.plan().shape().design() || shape.single()
					|| words.matches(".*(HAProxy| design).*"), "Unsaid design");
			expect.accept(!after.advice().answers().options().equals(before.advice().answers().options())
					|| !shape.equals(before.plan().shape()), "No change");
		}
		return faults;
	}

	private static int machines(Recommendation advice) {
		return OtherSite.of(advice.plan()).map(OtherSite::total).orElse(advice.plan().allHosts().size());
	}

}
