package dev.pghaadvisor.web.files;

import java.util.List;

import org.springframework.web.util.HtmlUtils;

/**
 * Writes a file's rows as HTML. A template would evaluate thousands of expressions for
 * each update of the preview.
 */
final class SourceHtml {

	private SourceHtml() {
	}

	static String of(List<Lines.Row> rows, boolean numbered) {
		StringBuilder html = new StringBuilder();
		int first = 1;
		for (Lines.Row row : rows) {
			String kind = ((row.changed() ? "changed" : "") + (row.isOnlyReason() ? " only-reason" : "")).strip();
			html.append("<div")
				.append(numbered ? " id=\"L" + row.number() + '"' : "")
				.append(ofClass(kind))
				.append('>');
			if (numbered) {
				// A row includes the lines of its comment.
				String lines = ((first < row.number()) ? first + "–" : "") + row.number();
				html.append("<a class=\"number\" href=\"#L" + row.number() + "\">" + lines + "</a>");
				first = row.number() + 1;
			}
			html.append("<code>").append(escaped(row.indent())).append(element("b", "", row.key()));
			row.rest()
				.forEach((token) -> html
					.append(token.kind().isEmpty() ? escaped(token.text()) : element("i", token.kind(), token.text())));
			html.append("</code>").append(element("span", "reason", row.reason())).append("</div>\n");
		}
		return html.toString();
	}

	private static String element(String name, String kind, String text) {
		return text.isEmpty() ? "" : "<" + name + ofClass(kind) + ">" + escaped(text) + "</" + name + ">";
	}

	private static String ofClass(String kind) {
		return kind.isEmpty() ? "" : " class=\"" + kind + '"';
	}

	private static String escaped(String text) {
		return HtmlUtils.htmlEscape(text, "UTF-8");
	}

}
