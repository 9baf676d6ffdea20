package dev.pghaadvisor.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The reports in {@code goldens/reports} show every sentence that seeded answers produce,
 * so reading them reads the whole product. {@code -Dgoldens=update} chooses them again.
 */
@PagesTest
@Exhaustive
class EverySentenceTests {

	private static final Path GOLDENS = Path.of("src/test/resources/goldens/reports");

	private static final boolean UPDATE = System.getProperty("goldens", "").equals("update");

	private static final int WHOLE = 400;

	@Autowired
	private MockMvcTester mvc;

	@Test
	void theStoredReportsShowEverySentence() throws IOException {
		Random random = SeededAnswers.random(20270105);
		List<PageText> sweep = Stream.generate(() -> ReportView.query(SeededAnswers.next(random)))
			.limit(UPDATE ? WHOLE : Sweep.cases(40, WHOLE))
			.map(this::page)
			.toList();
		if (UPDATE) {
			store(covering(sweep));
		}
		Set<String> shown = new HashSet<>();
		try (Stream<Path> files = Files.list(GOLDENS)) {
			for (Path file : files.toList()) {
				PageText page = page(Files.readAllLines(file).get(0).substring("/advice?".length()));
				assertThat(file).hasContent(text(page));
				shown.addAll(page.parts());
			}
		}
		assertThat(sweep).allSatisfy(
				(page) -> assertThat(page.parts().stream().filter((part) -> !shown.contains(part))).as(page.query())
					.isEmpty());
		checkLength(sweep);
	}

	private static void checkLength(List<PageText> sweep) {
		List<Integer> words = sweep.stream().map(PageText::words).sorted().toList();
		long sentences = sweep.stream().flatMap((page) -> page.visibleSentences().stream()).distinct().count();
		System.out.printf("%d reports have %d distinct sentences, a median of %d words and at most %d%n", sweep.size(),
				sentences, words.get(words.size() / 2), words.getLast());
		assertThat(words.get(words.size() / 2)).isLessThanOrEqualTo(950);
		assertThat(sweep).filteredOn((page) -> page.words() > 1250)
			.map((page) -> page.words() + " words for " + page.query())
			.isEmpty();
		assertThat(sentences).isLessThanOrEqualTo(385);
	}

	/** Starts with the default, and then takes the report that adds the most. */
	private List<PageText> covering(List<PageText> sweep) {
		Map<PageText, Set<String>> unread = new LinkedHashMap<>();
		sweep.forEach((page) -> unread.put(page, new HashSet<>(page.parts())));
		List<PageText> chosen = new ArrayList<>();
		PageText next = page("");
		do {
			chosen.add(next);
			Set<String> read = next.parts();
			unread.values().forEach((parts) -> parts.removeAll(read));
			next = Collections.max(unread.entrySet(), Comparator.comparing((page) -> page.getValue().size())).getKey();
		}
		while (!unread.get(next).isEmpty());
		return chosen;
	}

	private static void store(List<PageText> pages) throws IOException {
		FileSystemUtils.deleteRecursively(GOLDENS);
		Files.createDirectories(GOLDENS);
		for (int number = 0; number < pages.size(); number++) {
			Files.writeString(GOLDENS.resolve("%02d.txt".formatted(number + 1)), text(pages.get(number)));
		}
	}

	private static String text(PageText page) {
		return "/advice?" + page.query() + "\n" + String.join("\n", page.lines()) + "\n";
	}

	private PageText page(String query) {
		return new PageText(query,
				new String(this.mvc.get().uri("/advice?" + query).exchange().getResponse().getContentAsByteArray(),
						StandardCharsets.UTF_8));
	}

}
