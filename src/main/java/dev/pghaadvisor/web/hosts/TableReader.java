package dev.pghaadvisor.web.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.io.function.Uncheck;

/** Reads CSV, a spreadsheet's cells, Markdown, or a table such as patronictl's. */
record TableReader(String separator, Listing listing) {

	/** Returns false if the text has no header row with a column for addresses. */
	static boolean read(List<String> lines, Listing listing) {
		String first = lines.stream().filter(Addresses.ANYWHERE).findFirst().orElse("");
		List<String> above = lines.stream()
			.takeWhile((line) -> !Addresses.ANYWHERE.test(line) && !line.strip().startsWith("["))
			.limit(22)
			.toList();
		for (String line : above) {
			for (String separator : List.of("|", "\t", ";", ",", "  ", " ")) {
				TableReader table = new TableReader(separator, listing);
				List<String> header = table.cells(line.replaceFirst("^\\s*#\\s*(?=\\p{L})", ""))
					.map(Listing::key)
					.toList();
				// Spaces also occur inside cells, so the first row must have as many.
				boolean fits = table.isSpaced() ? table.cells(first).count() == header.size()
						: table.cells(first).count() > 1;
				if (fits && header.stream().filter((name) -> !name.isEmpty()).count() > 1
						&& header.stream().anyMatch(Addresses::isColumn)) {
					table.readRows(lines, above.indexOf(line), header);
					return true;
				}
			}
		}
		return false;
	}

	private void readRows(List<String> lines, int at, List<String> header) {
		int index = 0;
		try (CSVParser rows = parser(lines, false)) {
			for (CSVRecord row : rows) {
				String line = lines.get(index);
				this.listing.noteComment((index != at && line.strip().startsWith("#")) ? line : "");
				boolean border = !line.matches(".*[\\p{L}0-9].*") || line.matches("\\s*(#|[+].*[+]\\s*$|sep=).*");
				boolean content = index != at && !border && !row.stream().map(Listing::key).toList().equals(header);
				if (content && (index < at || !add(row.toList(), header))) {
					this.listing.skip(index, line);
				}
				index = (int) rows.getCurrentLineNumber();
			}
		}
		catch (IOException | UncheckedIOException ex) {
			throw new InvalidInputException(Message.of("hosts.open-quote", index + 1));
		}
	}

	/** Returns false for a note. Only a real separator shows a missing address. */
	private boolean add(List<String> cells, List<String> header) {
		if (cells.stream().noneMatch(Addresses.ANYWHERE.or(Addresses::resemblesAddress))
				&& (isSpaced() || cells.stream().filter((cell) -> !cell.isBlank()).count() < 2)) {
			return false;
		}
		ListedHost host = this.listing.row("", "");
		int named = (!isSpaced() || cells.size() == header.size()) ? header.size() : 0;
		IntStream.range(0, cells.size()).forEach((at) -> host.put((at < named) ? header.get(at) : "", cells.get(at)));
		return true;
	}

	private boolean isSpaced() {
		return this.separator.startsWith(" ");
	}

	private Stream<String> cells(String line) {
		return parser(List.of(line), true).stream().flatMap(CSVRecord::stream);
	}

	/** A lenient parser accepts a quotation mark that is never closed. */
	private CSVParser parser(List<String> lines, boolean lenient) {
		Stream<String> even = lines.stream()
			.map((line) -> isSpaced() ? line.strip().replaceAll(this.separator + "+", this.separator) : line);
		CSVFormat.Builder format = CSVFormat.DEFAULT.builder().setDelimiter(this.separator).setIgnoreEmptyLines(false);
		format.setIgnoreSurroundingSpaces(!this.separator.isBlank()).setTrailingData(true).setLenientEof(lenient);
		return Uncheck
			.get(() -> CSVParser.parse(String.join("\n", even.toList()).replace('\u2502', '|'), format.get()));
	}

}
