package dev.pghaadvisor.web.review;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.fit.FactsCode;
import dev.pghaadvisor.review.Review;
import dev.pghaadvisor.review.check.CheckExample;
import dev.pghaadvisor.review.check.ConfigCheck;
import dev.pghaadvisor.review.check.ConfigChecks;
import dev.pghaadvisor.review.check.SamplePasswords;
import dev.pghaadvisor.review.config.Versions;
import dev.pghaadvisor.review.paste.Collected;
import dev.pghaadvisor.review.paste.Resources;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.yaml.FileText;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.server.ResponseStatusException;

/**
 * Reviews pasted and uploaded files. They never appear in a response, a log or a link.
 */
@Controller
class ReviewController {

	/** The programs whose version changes a check's result. */
	private static final List<String> PROGRAMS = List.of("Patroni", "PostgreSQL", "etcd", "Keepalived");

	private static final int LONGEST_VERSION = 40;

	private final Advisor advisor;

	ReviewController(Advisor advisor) {
		this.advisor = advisor;
	}

	@ModelAttribute
	void form(Model model) {
		model.addAttribute("programs", PROGRAMS);
		model.addAttribute("versions", Map.of());
		model.addAttribute("checks", ConfigChecks.ALL);
		model.addAttribute("samples", String.join(" ", SamplePasswords.ALL));
	}

	@GetMapping("/review")
	String form() {
		return "review/form";
	}

	@GetMapping("/review/collect.sh")
	ResponseEntity<String> collector() {
		return ResponseEntity.ok()
			.contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
			.body(Collected.script());
	}

	@GetMapping("/review/example")
	String example(Model model) {
		String paste = Resources.text("example.txt");
		model.addAttribute("paste", paste);
		return result(Review.of(this.advisor, List.of(new Upload("", paste)), new Versions(Map.of()), Set.of()), model);
	}

	@PostMapping("/review")
	String review(@RequestParam Map<String, String> fields,
			@RequestParam(required = false) @Nullable List<MultipartFile> files, Model model,
			HttpServletResponse response) throws IOException {
		Map<String, String> versions = new HashMap<>();
		for (String program : PROGRAMS) {
			String typed = fields.getOrDefault(program.toLowerCase(Locale.ROOT), "");
			versions.put(program, typed.substring(0, Math.min(typed.length(), LONGEST_VERSION)));
		}
		model.addAttribute("versions", versions);
		// The result holds no secret, so Back can show it without sending the files
		// again.
		response.setHeader(HttpHeaders.CACHE_CONTROL, CacheControl.noCache().cachePrivate().getHeaderValue());
		try {
			return result(Review.of(this.advisor, uploads(fields.getOrDefault("paste", ""), files),
					new Versions(versions), Set.of()), model);
		}
		catch (UnreadableInputException ex) {
			response.setStatus((ex.overLimit() ? HttpStatus.CONTENT_TOO_LARGE : HttpStatus.BAD_REQUEST).value());
			model.addAttribute("refusal", ex.reasons());
			return "review/form";
		}
	}

	private static List<Upload> uploads(String paste, @Nullable List<MultipartFile> files) throws IOException {
		List<Upload> uploads = new ArrayList<>();
		if (!paste.isBlank()) {
			uploads.add(new Upload("", paste));
		}
		for (MultipartFile file : Objects.requireNonNullElse(files, List.<MultipartFile>of())) {
			if (!FileText.isText(file.getBytes())) {
				throw UnreadableInputException.of("refusal.archive");
			}
			if (!file.isEmpty()) {
				uploads.add(new Upload(Objects.toString(file.getOriginalFilename(), ""),
						FileText.decoded(file.getBytes())));
			}
		}
		return uploads;
	}

	private static String result(Review review, Model model) {
		model.addAttribute("review", review);
		model.addAttribute("wizardLink",
				GivenAnswers.link("/advisor", Map.of(FactsCode.PARAMETER, FactsCode.write(review.existing()))));
		// The download is part of the page, so that the server keeps nothing.
		model.addAttribute("markdown", "data:text/markdown;charset=utf-8;base64,"
				+ Base64.getEncoder().encodeToString(review.markdown().getBytes(StandardCharsets.UTF_8)));
		return "review/result";
	}

	@GetMapping("/review/checks/{id}")
	String check(@PathVariable String id, Model model) {
		ConfigCheck check = ConfigChecks.find(id).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
		model.addAttribute("check", check);
		model.addAttribute("example", CheckExample.of(check));
		return "review/check";
	}

}
