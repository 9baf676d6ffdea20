package dev.pghaadvisor.forecast.evidence;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/** Reads a failed check from a recording, which stores it as a line with one figure. */
enum FailedCheck {

	ONE_READ_ONLY("(1) writes? .* \\(25006\\)[.]", "failed-check.one-read-only"),

	READ_ONLY("(\\d+) writes .* \\(25006\\)[.]", "failed-check.read-only"),

	LOST("(\\d+) committed transactions were lost[.]", "failed-check.lost"),

	UNHEALTHY("The cluster was not healthy again within (\\d+) s[.]", "failed-check.unhealthy"),

	VIP("The virtual IP was on a host that wasn't the leader for (\\d+[.]\\d+) s[.]", "failed-check.vip");

	private final Pattern line;

	private final String key;

	FailedCheck(String line, String key) {
		this.line = Pattern.compile(line);
		this.key = key;
	}

	/** Any other line is shown as it was recorded. */
	static Message parse(String recorded) {
		for (FailedCheck check : values()) {
			Matcher found = check.line.matcher(recorded);
			if (found.matches()) {
				return Message.of(check.key, new Decimal(new BigDecimal(found.group(1))));
			}
		}
		return Message.plain(recorded);
	}

}
