package dev.pghaadvisor.web.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.commonmark.node.Link;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.MediaTypeFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.server.ResponseStatusException;

/** Serves the folder {@code docs} from the jar, for sites without internet access. */
@Controller
class ManualController {

	private static final List<Group> GROUPS = List.of(
			new Group("decide", List.of("guide", "simple-or-full", "review", "limits", "forecast", "decisions")),
			new Group("cluster", List.of("operate", "change", "backups", "import", "sites", "hosts", "upgrade")),
			new Group("advisor", List.of("reference", "run", "contributing")));

	/**
	 * A link to a page that the jar has, from the manual or from the test lab's records.
	 */
	private static final Pattern SHIPPED = Pattern
		.compile("(?:(?:[.][.]/)+(?:docs|src/lab/records)/)?(?<page>[a-z-]+[.]md(?:#.*)?)|(?:#|images/|https?:).*");

	private static final Pattern SECTION = Pattern.compile("<h3 id=\"([^\"]+)\">(.*?)</h3>");

	/** A part of the side list. */
	record Group(String id, List<String> pages) {
	}

	@GetMapping({ "/manual", "/manual/" })
	String start() {
		return "redirect:/manual/guide.md";
	}

	@GetMapping("/manual/{name:[a-z-]+[.]md}")
	String page(@PathVariable String name, Model model) throws IOException {
		String text = text(name);
		// The template puts the table of contents between the title and the rest.
		String html = MarkdownPage.html(text.substring(text.indexOf('\n')), ManualController::relink);
		// The only raw HTML is line breaks, in the tables of the test lab's records.
		model.addAttribute("prose", html.replace("&lt;br&gt;", "<br>"));
		Map<String, String> sections = new LinkedHashMap<>();
		SECTION.matcher(html)
			.results()
			.forEach((one) -> sections.put(one.group(1), one.group(2).replaceAll("<[^>]+>", "")));
		model.addAttribute("sections", sections);
		Map<String, String> titles = new HashMap<>();
		for (Group group : GROUPS) {
			for (String page : group.pages()) {
				titles.put(page, title(page + ".md"));
			}
		}
		model.addAttribute("groups", GROUPS);
		model.addAttribute("titles", titles);
		model.addAttribute("shown", name);
		model.addAttribute("shownTitle", title(name));
		return "manual";
	}

	@GetMapping("/manual/images/{name:[a-z-]+[.](?:png|svg)}")
	ResponseEntity<Resource> image(@PathVariable String name) {
		return ResponseEntity.ok()
			.contentType(MediaTypeFactory.getMediaType(name).orElse(MediaType.APPLICATION_OCTET_STREAM))
			.body(found("images/" + name));
	}

	private static String title(String name) throws IOException {
		String text = text(name);
		return text.substring("# ".length(), text.indexOf('\n')).strip();
	}

	/** A generated record can start with a comment for developers. */
	private static String text(String name) throws IOException {
		return found(name).getContentAsString(StandardCharsets.UTF_8).replaceFirst("\\A<!--.*-->\\s*", "");
	}

	private static Resource found(String name) {
		Resource file = new ClassPathResource("manual/" + name);
		if (!file.exists()) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		return file;
	}

	/** The jar has no other files of the repository, so a link to one becomes text. */
	private static void relink(Link link) {
		Matcher shipped = SHIPPED.matcher(link.getDestination());
		if (!shipped.matches()) {
			MarkdownPage.unlink(link);
		}
		else if (shipped.group("page") != null) {
			link.setDestination(shipped.group("page"));
		}
	}

}
