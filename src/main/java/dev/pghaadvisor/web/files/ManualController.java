package dev.pghaadvisor.web.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

	private static final List<String> PAGES = List.of("guide", "simple-or-full", "operate", "change", "backups",
			"import", "sites", "hosts", "reference", "review", "run", "limits", "forecast", "decisions", "upgrade",
			"contributing");

	/** The manual's only raw HTML, which keeps links to a former heading working. */
	private static final Pattern ESCAPED_ANCHOR = Pattern.compile("&lt;a id=&quot;([a-z-]+)&quot;&gt;&lt;/a&gt;");

	@GetMapping("/manual/{name:[a-z-]+[.]md}")
	String page(@PathVariable String name, Model model) throws IOException {
		String html = MarkdownPage.html(found(name).getContentAsString(StandardCharsets.UTF_8),
				ManualController::unlink);
		model.addAttribute("prose", ESCAPED_ANCHOR.matcher(html).replaceAll("<span id=\"$1\"></span>"));
		Map<String, String> titles = new LinkedHashMap<>();
		for (String page : PAGES) {
			String text = found(page + ".md").getContentAsString(StandardCharsets.UTF_8);
			titles.put(page + ".md", text.substring("# ".length(), text.indexOf('\n')).strip());
		}
		model.addAttribute("titles", titles);
		model.addAttribute("shown", name);
		return "manual";
	}

	@GetMapping("/manual/images/{name:[a-z-]+[.](?:png|svg)}")
	ResponseEntity<Resource> image(@PathVariable String name) {
		return ResponseEntity.ok()
			.contentType(MediaTypeFactory.getMediaType(name).orElse(MediaType.APPLICATION_OCTET_STREAM))
			.body(found("images/" + name));
	}

	private static Resource found(String name) {
		Resource file = new ClassPathResource("manual/" + name);
		if (!file.exists()) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		return file;
	}

	/** The jar has no other files of the repository, so a link to one becomes text. */
	private static void unlink(Link link) {
		if (link.getDestination().startsWith("../")) {
			while (link.getFirstChild() != null) {
				link.insertBefore(link.getFirstChild());
			}
			link.unlink();
		}
	}

}
