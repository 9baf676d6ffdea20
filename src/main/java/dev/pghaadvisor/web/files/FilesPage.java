package dev.pghaadvisor.web.files;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.Resume;
import dev.pghaadvisor.web.server.FilesParameter;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import org.springframework.web.server.ResponseStatusException;

/** Shows one file, with the bundle's other files listed beside it. */
public final class FilesPage {

	/** The parameter that specifies the host to compare with. */
	public static final String BESIDE = "beside";

	static final String ROUTE = "/advice/files";

	private static final String README = "README.md";

	/** Another host's copy of the file, and whether that copy is identical. */
	record Elsewhere(String host, String path, boolean same) {

	}

	/** A zip that the viewer can list. */
	record Zip(String id, String link) {
	}

	private FilesPage() {
	}

	/**
	 * Populates the page model.
	 * @param path the file path, with an optional leading slash. Defaults to the first
	 * config
	 * @param beside the host whose copy of the file is used for comparison, if any
	 * @return the name of the template
	 * @throws ResponseStatusException if there is no such file
	 */
	public static String show(SortedMap<String, byte[]> files, @Nullable String path, @Nullable String beside,
			FileLinks links, Model model) {
		String shown = (path != null && path.length() > 1) ? path.replaceFirst("^/", "")
				: FileTree.configs(files, "").stream().map(FileTree.Config::path).findFirst().orElse(README);
		byte[] bytes = files.get(shown);
		if (bytes == null) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		List<Elsewhere> elsewhere = FileTree.elsewhere(files, shown)
			.stream()
			.map((other) -> new Elsewhere(FileTree.host(other), other, Arrays.equals(bytes, files.get(other))))
			.toList();
		String text = text(bytes);
		String other = elsewhere.stream()
			.filter((one) -> one.host().equals(beside))
			.findFirst()
			.map((one) -> text(files.getOrDefault(one.path(), bytes)))
			.orElse(text);
		model.addAttribute("tree", FileTree.of(files, shown));
		model.addAttribute("configs", FileTree.configs(files, shown));
		model.addAttribute("path", shown);
		model.addAttribute("name", FileTree.name(shown));
		model.addAttribute("host", FileTree.host(shown));
		model.addAttribute("elsewhere", elsewhere);
		model.addAttribute("beside", text.equals(other) ? "" : beside);
		// Differences are highlighted line by line, so comparisons show the Markdown
		// source.
		if (shown.endsWith(".md") && text.equals(other)) {
			model.addAttribute("prose", MarkdownPage.html(text, files.keySet(), links));
		}
		else {
			model.addAttribute("rows", SourceHtml.of(Lines.of(shown, text, other), true));
		}
		model.addAttribute("links", links);
		return "files";
	}

	/**
	 * Lets the viewer list a draft's other zip, and lets draft.js restore the page.
	 * @param answers the parameters of the viewer's URL
	 * @param kind the zip whose files the page shows
	 */
	public static void addDraft(Draft draft, Map<String, String> answers, BundleKind kind, Model model) {
		model.addAttribute("draft", draft);
		model.addAttribute("resume", new Resume(ROUTE, link(answers, kind), draft));
		Map<String, String> place = new LinkedHashMap<>();
		place.put(FilesParameter.NAME, kind.id());
		place.put("path", String.valueOf(model.getAttribute("path")));
		place.put(BESIDE, Objects.toString(model.getAttribute(BESIDE), ""));
		model.addAttribute("place", GivenAnswers.query(place));
		model.addAttribute("zip", kind.id());
		if (ScriptZip.isOffered(draft.recommendation())) {
			model.addAttribute("zips",
					Stream.of(BundleKind.CONFIGS, BundleKind.FULL)
						.map((one) -> new Zip(one.id(), link(answers, one)))
						.toList());
		}
	}

	public static String link(Map<String, String> answers, BundleKind kind) {
		return ROUTE + query(answers, kind);
	}

	static String query(Map<String, String> answers, BundleKind kind) {
		Map<String, String> parameters = new LinkedHashMap<>(answers);
		if (kind == BundleKind.CONFIGS) {
			parameters.put(FilesParameter.NAME, kind.id());
		}
		return GivenAnswers.link("", parameters);
	}

	private static String text(byte[] bytes) {
		return new String(bytes, StandardCharsets.UTF_8);
	}

}
