package dev.pghaadvisor.web.input;

import java.io.IOException;
import java.util.Optional;

import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.yaml.FileText;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import org.springframework.web.multipart.MultipartFile;

/** Reads an uploaded answers.yaml for the form of the page "change". */
public final class AnswersUpload {

	private AnswersUpload() {
	}

	/** Returns empty after telling that page what is wrong with the file. */
	public static Optional<ClusterRequest> read(MultipartFile file, Model model, HttpServletResponse response)
			throws IOException {
		byte[] bytes = file.getBytes();
		boolean large = bytes.length > ClusterRequest.MAX_BYTES;
		if (large || !FileText.isText(bytes)) {
			response.setStatus((large ? HttpStatus.CONTENT_TOO_LARGE : HttpStatus.BAD_REQUEST).value());
			model.addAttribute("fileRefusal", FileText.isText(bytes) ? "large" : "archive");
			return Optional.empty();
		}
		try {
			return Optional.of(AnswersYaml.read(AnswersYaml.NAME, bytes).request());
		}
		catch (IllegalArgumentException ex) {
			response.setStatus(HttpStatus.BAD_REQUEST.value());
			model.addAttribute("fileError", InvalidInputException.reasonOf(ex));
			return Optional.empty();
		}
	}

}
