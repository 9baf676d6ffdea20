package dev.pghaadvisor.web.landing;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.web.server.WebProperties;

import org.springframework.stereotype.Component;

/** Help text for command-line clients, with curl examples to paste. */
@Component
class Help {

	/** User-Agent prefixes of command-line clients. */
	private static final List<String> READERS = List.of("curl/", "Wget/", "HTTPie/", "xh/");

	private final WebProperties properties;

	Help(WebProperties properties) {
		this.properties = properties;
	}

	String text() {
		return """
				PG HA Advisor recommends a high-availability design for PostgreSQL, explains why, and generates the config files.
				Pass answers as parameters, and you get the same cluster as in the wizard.
				If you leave out a question, the wizard's suggestion is used.

				# The recommendation with its reasons, as text
				curl -s '{}/advice/raw/report.md?criticality=revenue&rto=30s'

				# Every question with its possible answers
				curl -s {}/api/v1/questionnaire

				# One file or the whole bundle, with example names and addresses
				curl -s '{}/advice/raw/hosts/pg1/etc/patroni/config.yml?rpo=zero'
				curl -fsS '{}/advice/bundle.zip?rpo=zero' -o bundle.zip

				# The recommendation as JSON, and files with your own host names
				curl -s -H 'Content-Type: application/json' -d '{"answers": {"rpo": "zero"}}' {}/api/v1/advice
				curl -fsS -H 'Content-Type: application/json' -d '{"inventory": {"cluster": "orders"}}' {}/api/v1/bundle.zip -o bundle.zip

				# The full API description
				curl -s {}/v3/api-docs
				"""
			.replace("{}", this.properties.link(""));
	}

	/** The commands in the help text, grouped by the comment above them. */
	List<Example> examples() {
		return Stream.of(text().split("\n+# "))
			.skip(1)
			.map((block) -> block.lines().toList())
			.map((lines) -> new Example(lines.get(0), lines.subList(1, lines.size())))
			.toList();
	}

	/** Returns whether the client is a command-line tool. */
	static boolean isFor(String userAgent) {
		return READERS.stream().anyMatch(userAgent::startsWith);
	}

	record Example(String title, List<String> commands) {
	}

}
