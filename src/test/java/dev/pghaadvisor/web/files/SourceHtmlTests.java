package dev.pghaadvisor.web.files;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SourceHtmlTests {

	@Test
	void theNumbersSkipNoLine() {
		String text = "a: 1\n# one\n# two\nb: 2\nc: 3";
		assertThat(SourceHtml.of(Lines.of("x.yml", text, text), true)).containsSubsequence(">1</a>", ">2–4</a>",
				">5</a>");
	}

}
