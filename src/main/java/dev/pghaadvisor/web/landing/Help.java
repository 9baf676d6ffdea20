package dev.pghaadvisor.web.landing;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.text.Message;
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
				"""
				+ examples().stream()
					.map((one) -> "\n# " + one.title() + "\n" + String.join("\n", one.commands()) + "\n")
					.collect(Collectors.joining());
	}

	List<Example> examples() {
		return List.of(example("api-example.report", "curl -s '{}/advice/raw/report.md?criticality=revenue&rto=30s'"),
				example("api-example.questions", "curl -s {}/api/v1/questionnaire"),
				example("api-example.files", "curl -s '{}/advice/raw/hosts/pg1/etc/patroni/config.yml?rpo=zero'",
						"curl -fsS '{}/advice/bundle.zip?rpo=zero' -o bundle.zip"),
				example("api-example.json",
						"curl -s -H 'Content-Type: application/json' -d '{\"answers\": {\"rpo\": \"zero\"}}' {}/api/v1/advice",
						"curl -fsS -H 'Content-Type: application/json' -d '{\"inventory\": {\"cluster\": \"orders\"}}' {}/api/v1/bundle.zip -o bundle.zip"),
				example("api-example.description", "curl -s {}/v3/api-docs"));
	}

	private Example example(String key, String... commands) {
		return new Example(Message.of(key),
				Stream.of(commands).map((command) -> command.replace("{}", this.properties.link(""))).toList());
	}

	/** Returns whether the client is a command-line tool. */
	static boolean isFor(String userAgent) {
		return READERS.stream().anyMatch(userAgent::startsWith);
	}

	record Example(Message title, List<String> commands) {
	}

}
