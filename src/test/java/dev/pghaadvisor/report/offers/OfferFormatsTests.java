package dev.pghaadvisor.report.offers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.report.view.Said;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.util.HtmlUtils;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Reads the reports of seeded answers in every format. */
@PagesTest
@Exhaustive
class OfferFormatsTests {

	private static final ReportWriter WRITER = new ReportWriter(Recommendations.ADVISOR);

	private final Map<String, String> wrong = new TreeMap<>();

	@Autowired
	private MockMvcTester mvc;

	@Test
	void eachOfferAppearsOnceWithItsCostsAndTheRequirementsAreTheUsers() throws IOException {
		Random random = SeededAnswers.random(20270122);
		Stream<Map<String, String>> known = Stream
			.of("", "rpo=zero&sites=two", "availability=99.9&team=none", "sites=three&rto=45s", "reporting=replica",
					"hosts=two", "hosts=one&rto=hour")
			.map((query) -> Recommendations.answers(query));
		Stream<Map<String, String>> seeded = Stream.generate(() -> SeededAnswers.next(random))
			.filter((answers) -> Recommendations.ADVISOR.evaluate(answers, Map.of()).plan() != null)
			.limit(Sweep.cases(8, 300));
		for (Map<String, String> answers : Stream.concat(known, seeded).toList()) {
			Recommendation advice = Recommendations.ADVISOR.consult(answers, Map.of());
			ReportView view = WRITER.view(advice);
			String query = ReportView.query(answers);
			formats(advice, query).forEach((format, text) -> checkOffers(view, format, text, query));
			checkRequirements(view, advice.advice().answers(), answers);
		}
		assertThat(this.wrong).isEmpty();
	}

	private Map<String, String> formats(Recommendation advice, String query) throws IOException {
		Map<String, String> formats = new TreeMap<>(Map.of("terminal", WRITER.text(advice)));
		WRITER.documents(advice).forEach((name, bytes) -> formats.put(name, new String(bytes, StandardCharsets.UTF_8)));
		for (String page : List.of("/advice", "/advice/details")) {
			formats.put(page, this.mvc.get().uri(page + "?" + query).exchange().getResponse().getContentAsString());
		}
		formats.replaceAll((name, text) -> HtmlUtils.htmlUnescape(text.replaceAll("<[a-z/][^>]*>|\\\\|`", ""))
			.replaceAll("[\\s\\h]+", " "));
		formats.replaceAll((name, text) -> text.replace(said("offer.without-risk"), "Option:"));
		return formats;
	}

	private void checkOffers(ReportView view, String format, String text, String query) {
		List<ReportView.Fix> fixes = fixes(view);
		Set<String> seen = new HashSet<>();
		for (String offer : Stream.of(text.split("Option: ")).skip(1).toList()) {
			String action = fixes.stream()
				.map((each) -> each.words().english())
				.filter(offer::startsWith)
				.max(Comparator.comparing(String::length))
				.orElse("An unknown offer");
			expect(seen.add(action), action + " repeats in " + format, query);
			expect(fixes.stream().anyMatch((fix) -> fix.words().english().equals(action) && offer.contains(costs(fix))),
					action + " loses its costs in " + format, query);
		}
		for (Decision.Verdict verdict : view.decision().unmet()) {
			expect(format.contains("details") || verdict.fix() == null
					|| seen.contains(verdict.fix().words().english()),
					verdict.question() + " loses its remedy in " + format, query);
		}
		if (Set.of("/advice", "report.html", "report.md").contains(format) && view.decision().unmet().isEmpty()) {
			view.designReasons()
				.topics()
				.stream()
				.flatMap((topic) -> topic.offers().stream())
				.map((other) -> other.fix().words().english())
				.forEach((action) -> expect(text.contains(action), action + " is missing in " + format, query));
		}
		String[] parts = text.split("In return: ");
		for (int part = 0; part < parts.length - 1; part++) {
			expect(parts[part].contains("Option: ") || parts[part].contains(said("remedy.answers")),
					"A cost has no offer in " + format, query);
		}
	}

	private static String costs(ReportView.Fix fix) {
		return fix.givesUp().stream().map(Message::english).collect(Collectors.joining(" "));
	}

	private static List<ReportView.Fix> fixes(ReportView view) {
		Decision decision = view.decision();
		List<ReportView.Fix> fixes = new ArrayList<>();
		decision.unmet().forEach((verdict) -> fixes.add(verdict.fix()));
		view.warnings().forEach((notice) -> fixes.add(notice.fix()));
		view.designReasons().topics().forEach((topic) -> topic.offers().forEach((other) -> fixes.add(other.fix())));
		Optional.ofNullable(decision.layers()).ifPresent((layers) -> fixes.add(layers.fix()));
		Optional.ofNullable(decision.other())
			.ifPresent((other) -> fixes
				.add(new ReportView.Fix(Message.plain(other.words().english()), other.query(), other.givesUp())));
		return fixes.stream().filter(Objects::nonNull).toList();
	}

	private void checkRequirements(ReportView view, Answers planned, Map<String, String> request) {
		Answers stated = Answers.of(planned.questionnaire(), request);
		for (Decision.Verdict verdict : view.decision().requirements()) {
			boolean asked = request.containsKey(verdict.question());
			Said need = AnswerWords.said((asked ? stated : planned).answer(verdict.question()));
			expect(asked && need.equals(verdict.need()), verdict.need() + " wasn't asked for", request.toString());
		}
		// Nobody is held to a default.
		assertThat(view.decision().requirements()).extracting(Decision.Verdict::question)
			.as(request.toString())
			.containsAll(Stream.of("rpo", "rto", "host-failures")
				.filter((question) -> request.containsKey(question))
				.toList());
	}

	private void expect(boolean holds, String fault, String query) {
		if (!holds) {
			this.wrong.putIfAbsent(fault, query);
		}
	}

}
