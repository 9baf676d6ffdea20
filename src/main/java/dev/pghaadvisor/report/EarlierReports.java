package dev.pghaadvisor.report;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/**
 * Recovers facts from the sentences and pictures of reports before schema 9. No other
 * code reads a fact from rendered text.
 */
final class EarlierReports {

	private static final Pattern VIP = Pattern.compile(">virtual (?:IP|address) ([\\d.]+)<");

	private static final Pattern SENTENCES = Pattern.compile("(?<=[.?!]) ");

	private EarlierReports() {
	}

	static ReportView.Facts facts(String headline, String svg, List<String> steps, Alternatives alternatives) {
		Matcher vip = VIP.matcher(svg);
		List<Message> hardware = steps.stream()
			.flatMap(SENTENCES::splitAsStream)
			.filter((sentence) -> sentence.contains(" GB "))
			.map(Message::plain)
			.toList();
		return new ReportView.Facts(vip.find() ? vip.group(1) : "", hardware,
				steps.stream().map(Message::plain).toList(),
				alternatives.notices().stream().anyMatch((notice) -> notice.message().startsWith(headline)),
				ReportView.Facts.USUAL_TILES, Map.of());
	}

	/** Reads the design from an effect such as "favour full +2". */
	static String design(String effect) {
		return Stream.of(Design.values())
			.map(Design::id)
			.filter(List.of(effect.split(" "))::contains)
			.findFirst()
			.orElse("");
	}

}
