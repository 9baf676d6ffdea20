package dev.pghaadvisor.web.files;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders a Markdown file for the file viewer. Raw HTML is shown as plain text. */
public final class MarkdownPage {

	private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create(),
			HeadingAnchorExtension.create());

	private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

	private static final HtmlRenderer HTML = HtmlRenderer.builder()
		.extensions(EXTENSIONS)
		.escapeHtml(true)
		.sanitizeUrls(true)
		.build();

	private MarkdownPage() {
	}

	/**
	 * Renders the file below the page's own heading.
	 * @param paths the bundle's file paths. Links to these files must preserve the
	 * answers
	 */
	static String html(String markdown, Set<String> paths, FileLinks links) {
		return html(markdown, (link) -> {
			String path = link.getDestination().split("#", 2)[0];
			if (paths.contains(path) && links.equals(FileLinks.NONE)) {
				unlink(link);
			}
			else if (paths.contains(path)) {
				link.setDestination(links.page(path) + link.getDestination().substring(path.length()));
			}
		});
	}

	/** Replaces a link with its text. */
	static void unlink(Link link) {
		while (link.getFirstChild() != null) {
			link.insertBefore(link.getFirstChild());
		}
		link.unlink();
	}

	/**
	 * Renders a file that is shown without its neighbours, so only links to the web stay.
	 */
	public static String withoutOwnLinks(String markdown) {
		return html(markdown, (link) -> {
			if (!link.getDestination().startsWith("https://")) {
				unlink(link);
			}
		});
	}

	static String html(String markdown, Consumer<Link> relink) {
		Node document = PARSER.parse(markdown);
		document.accept(new AbstractVisitor() {

			@Override
			public void visit(Heading heading) {
				heading.setLevel(Math.min(6, heading.getLevel() + 1));
				visitChildren(heading);
			}

			@Override
			public void visit(Link link) {
				relink.accept(link);
			}

		});
		// The renderer escapes raw HTML, so the replacements below match only tags that
		// it generated.
		return HTML.render(document)
			.replace("<pre>", "<div class=\"command\"><pre>")
			.replace("</pre>", "</pre><span data-copy=\"pre\"></span></div>")
			.replace("<table>", "<div class=\"wide\" tabindex=\"0\"><table>")
			.replace("</table>", "</table></div>");
	}

}
