package dev.pghaadvisor.review.config;

import java.net.URL;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Upload;

/**
 * What a Keepalived check tests, judged by common patterns. It is never run.
 *
 * @param line the line that shows it
 * @param role the role that the script looks for in Patroni's JSON, or empty
 * @param code its lines, or none if it wasn't sent
 */
public record CheckScript(Tests tests, Line line, String role, List<Line> code) {

	private static final Pattern CONSTANT = Pattern
		.compile("(?:export |readonly )?(\\w+)=([\"']?)((?:[\\w./:${}<>-]|[(]hostname[ a-z-]*[)]){1,200}+)\\2");

	private static final Pattern URL = Pattern
		.compile(":(?:\\d{2,5}|\\$\\{?\\w{1,40}\\}?)(/[\\w-]{0,40})?(?![\\w.:/-])");

	private static final Pattern TARGET = Pattern
		.compile("(?<![\\w.$}{)-])([\\w.-]{1,100}+:\\d{2,5}+)(/[\\w-]{0,40}+)?(?![\\w.:/$-])");

	private static final Pattern FAILS_ON_STATUS = Pattern.compile("\\s-[a-zA-Z]{0,9}f|--fail|\\bwget\\b");

	private static final Pattern TESTS_RESULT = Pattern
		.compile("\\b(?:grep|jq|awk|python3?|http_code|200)\\b|=~|\\[\\[? ");

	private static final Pattern ROLE = Pattern.compile("\\b(master|primary)\\b(?<!/master)(?<!/primary)");

	private static final Pattern STOPS = Pattern
		.compile("stop keepalived|keepalived(?:[.]service)? stop|kill\\w{0,3} .{0,20}keepalived");

	private static final Pattern PROXY = Pattern.compile("haproxy|pgbouncer|/alive\\b");

	private static final Pattern PROCESS = Pattern.compile(
			"\\bpg_isready\\b|\\b(?:pgrep|pidof|killall|is-active|status|ps)\\b.{0,60}\\b(?:postgres|postmaster|patroni)");

	private static final Pattern VARIABLE_PATH = Pattern.compile("\\$\\{?\\w{1,40}\\}?\"?/\"?[$a-z]|:\\d{2,5}/\"?\\$");

	private static final Pattern IGNORES_RESULT = Pattern
		.compile("(?:\\|\\| (?:true|:)|(?:^|[\\n;])\\s{0,40}(?:exit 0|fi))\\s{0,40}$");

	private static final Pattern CAN_FAIL = Pattern
		.compile("\\b(?:exit|return) \"?[1-9$]|set -[a-z]{0,5}e|\\bexec |\\bfalse\\b|\\|\\| exit");

	public enum Tests {

		LEADER, REPLICA, ROLE_IN_JSON, ANY_MEMBER, PROXY, NOTHING, UNKNOWN,

		/** Patroni runs it, and passes the role as an argument. */
		CALLBACK,

		/**
		 * Any HTTP status passes. {@link #beside} decides whether that tests anything.
		 */
		ANSWER

	}

	static CheckScript of(List<Line> code) {
		String text = code.stream().map((line) -> line.text().split(" #", 2)[0]).collect(Collectors.joining("\n"));
		Line request = code.stream()
			.filter((line) -> line.text().matches(".*\\b(curl|wget)\\b.*"))
			.findFirst()
			.map((line) -> withConstants(line, code))
			.orElse(Line.NONE);
		Line first = code.get(0);
		text = ProcessEnvironment.expand(text, constants(code));
		List<Line> roles = code.stream().filter((line) -> ROLE.matcher(command(line)).find()).toList();
		if (text.contains("on_role_change") && !roles.isEmpty()) {
			return new CheckScript(Tests.CALLBACK, roles.get(0), role(text), code);
		}
		if (STOPS.matcher(text).find() || text.contains("pg_is_in_recovery") || text.contains("patronictl")) {
			return new CheckScript(Tests.UNKNOWN, first, "", code);
		}
		if (request == Line.NONE) {
			return new CheckScript(PROXY.matcher(text).find() ? Tests.PROXY
					: PROCESS.matcher(text).find() ? Tests.ANY_MEMBER : Tests.UNKNOWN, first, "", code);
		}
		boolean status = FAILS_ON_STATUS.matcher(request.text()).find() || text.contains("http_code")
				|| text.contains("200");
		Set<RestPath> paths = URL.matcher(text)
			.results()
			.map((url) -> RestPath.of("GET", Objects.toString(url.group(1), "")))
			.collect(Collectors.toSet());
		if (!(status && paths.equals(Set.of(RestPath.LEADER)) && !text.matches("(?s).*[.\"]role\\b.*"))
				&& text.toLowerCase(Locale.ROOT).contains("role") && !roles.isEmpty()) {
			return new CheckScript(Tests.ROLE_IN_JSON, request, role(text), code);
		}
		if (PROXY.matcher(text).find() || paths.isEmpty()) {
			return new CheckScript(PROXY.matcher(text).find() ? Tests.PROXY : Tests.UNKNOWN, request, "", code);
		}
		if (VARIABLE_PATH.matcher(text).find() && !text.matches("(?s).*/(primary|leader|master)\\b.*")) {
			return new CheckScript(Tests.UNKNOWN, request, "", code);
		}
		if (IGNORES_RESULT.matcher(text).find() && !CAN_FAIL.matcher(text).find()) {
			return new CheckScript(Tests.NOTHING, request, "", code);
		}
		if (!status) {
			return new CheckScript(TESTS_RESULT.matcher(text).find() ? Tests.UNKNOWN : Tests.ANSWER, request, "", code);
		}
		Tests tests = paths.contains(RestPath.REPLICA) || text.contains("/read-only") ? Tests.REPLICA
				: paths.contains(RestPath.LEADER) ? Tests.LEADER
						: (paths.contains(RestPath.EVERY_MEMBER) && text.contains(":8008")) ? Tests.ANY_MEMBER
								: Tests.UNKNOWN;
		return new CheckScript(tests, request, "", code);
	}

	/** The only name of the leader's role that a script accepts, or empty. */
	private static String role(String text) {
		Set<String> names = ROLE.matcher(text.replaceAll("(?m)^ *(echo|logger) [^|\n]*$", ""))
			.results()
			.map(MatchResult::group)
			.collect(Collectors.toSet());
		return (names.size() == 1) ? names.iterator().next() : "";
	}

	/** The variables that get one fixed value. */
	private static Map<String, Entry> constants(List<Line> code) {
		Map<String, Entry> all = new HashMap<>();
		code.stream().limit(Upload.MAX_FILES).forEach((line) -> {
			Matcher constant = CONSTANT.matcher(command(line));
			if (constant.matches()) {
				all.merge(constant.group(1), Entry.of(line, ProcessEnvironment.expand(constant.group(3), all)),
						(earlier, later) -> Entry.ABSENT);
			}
		});
		return all;
	}

	/** Only fills in the arguments, because a quote never shows them. */
	private static Line withConstants(Line request, List<Line> code) {
		String[] parts = request.text().split("(?<=\\b(?:curl|wget)\\b)", 2);
		return (parts.length < 2 || !parts[1].contains("$")) ? request
				: request.with(parts[0] + ProcessEnvironment.expand(parts[1], constants(code)));
	}

	private static String command(Line line) {
		return line.text().split("\\s#", 2)[0].strip()
			.replaceFirst("^script\\s+|^vrrp_script.*?\\sscript\\s+(\"[^\"]*\").*", "$1");
	}

	/** The commands, with the constants filled in. */
	public String text() {
		return (this.code.size() > Upload.MAX_FILES) ? "" : text(this.code.toArray(Line[]::new));
	}

	public String text(Line... lines) {
		return ProcessEnvironment.expand(Stream.of(lines)
			.map(CheckScript::command)
			.filter((command) -> !CONSTANT.matcher(command).matches())
			.collect(Collectors.joining("\n")), constants(this.code));
	}

	/** A request to HAProxy fails when HAProxy is down, whatever status it accepts. */
	CheckScript beside(List<HaproxyFile> proxies) {
		String port = address().port();
		boolean proxy = this.tests != Tests.NOTHING && !port.isEmpty() && !port.equals("8008")
				&& proxies.stream().anyMatch((file) -> file.binds(port));
		Tests unanswered = (port.isEmpty() || port.equals("8008") || path() != RestPath.NOBODY) ? Tests.NOTHING
				: Tests.UNKNOWN;
		return new CheckScript(proxy ? Tests.PROXY : (this.tests == Tests.ANSWER) ? unanswered : this.tests, this.line,
				this.role, this.code);
	}

	private Optional<MatchResult> url() {
		return TARGET.matcher(this.line.text())
			.results()
			.filter((url) -> this.line.text().matches(".*\\b(curl|wget)\\b.*"))
			.findFirst();
	}

	/** Where the request goes. It has no port if variables hide it. */
	public Address address() {
		return Address.of(url().map((url) -> url.group(1)).orElse(""));
	}

	public RestPath path() {
		return RestPath.of("GET", url().map((url) -> url.group(2)).orElse(""));
	}

	public boolean usesTls() {
		return this.line.text().contains("https://");
	}

	public boolean hasCertificate() {
		return this.line.text().matches(".*\\s(--cert|-E|-K|--config|[$]).*");
	}

}
