package dev.pghaadvisor.web.reports;

import java.time.Duration;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.pghaadvisor.store.Created;
import dev.pghaadvisor.store.Deletion;
import dev.pghaadvisor.store.Reports;
import dev.pghaadvisor.store.StoreDisk;
import dev.pghaadvisor.store.StoreFullException;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.TypedCoverPage;
import dev.pghaadvisor.web.server.StoreErrors;
import dev.pghaadvisor.web.server.WebProperties;
import dev.pghaadvisor.web.wizard.HostsPage;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.TransactionException;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.CookieValue;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ResponseStatusException;

/**
 * Stores a report from a form submission, and lets the browser that created the report
 * delete it.
 */
@Controller
class ReportFormController {

	static final String DELETION_COOKIE = "deletion";

	private static final String REAL_ADDRESSES = "with";

	private static final String EXAMPLE_ADDRESSES = "example";

	private final Drafts drafts;

	private final Reports reports;

	private final StoreDisk disk;

	private final HostsPage page;

	private final WebProperties properties;

	/** Tracks recent submissions, so that a double click creates only one report. */
	private final Cache<Sent, Created> sent = Caffeine.newBuilder()
		.expireAfterWrite(Duration.ofMinutes(1))
		.maximumSize(1000)
		.build();

	ReportFormController(Drafts drafts, Reports reports, StoreDisk disk, HostsPage page, WebProperties properties) {
		this.drafts = drafts;
		this.reports = reports;
		this.disk = disk;
		this.page = page;
		this.properties = properties;
	}

	@PostMapping(path = "/reports", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String create(FormValues form, Model model, HttpServletResponse response) {
		// Back can only show a submitted form again if the browser may keep it.
		response.setHeader(HttpHeaders.CACHE_CONTROL, "no-cache, private");
		Draft draft = this.drafts.ofForm(form);
		Draft shared = EXAMPLE_ADDRESSES.equals(form.first("addresses")) ? this.drafts.withoutAddresses(draft) : draft;
		if (!shared.isReady()) {
			return this.page.refuse(draft.withErrorsOf(shared), model, response);
		}
		Created created;
		try {
			created = createOnce(shared, form);
		}
		catch (StoreFullException ex) {
			response.setStatus(HttpStatus.INSUFFICIENT_STORAGE.value());
			return notStored("full", draft, model);
		}
		catch (DataAccessException | TransactionException ex) {
			StoreErrors.tell(ex, response);
			return notStored(this.disk.isFull() ? "disk" : "away", draft, model);
		}
		NewReport.redirect(created, this.properties, response);
		return "created";
	}

	/** Handles a GET request to the form's target URL. */
	@GetMapping("/reports")
	String backToQuestions() {
		return "redirect:/advisor";
	}

	@GetMapping("/deleted")
	String deleted() {
		return "deleted";
	}

	@PostMapping("/r/{token}/delete")
	String delete(@PathVariable String token,
			@CookieValue(name = DELETION_COOKIE, required = false) @Nullable String deletion,
			HttpServletResponse response) {
		Deletion result = this.reports.delete(token, (deletion != null) ? deletion : "");
		this.sent.asMap().values().removeIf((created) -> created.token().equals(token));
		switch (result) {
			case DONE, GONE -> {
				response.setStatus(HttpStatus.SEE_OTHER.value());
				response.setHeader(HttpHeaders.LOCATION, (result == Deletion.DONE) ? "/deleted" : "/r/" + token);
			}
			case REFUSED -> throw new ResponseStatusException(HttpStatus.FORBIDDEN);
			case UNKNOWN -> throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		return "created";
	}

	private Created createOnce(Draft draft, FormValues typed) {
		boolean real = REAL_ADDRESSES.equals(typed.first("addresses"));
		Supplier<Created> create = () -> this.reports.create(draft.recommendation(), real, TypedCoverPage.read(typed),
				draft.shared(real));
		String token = typed.first("_csrf");
		return (token != null) ? this.sent.get(new Sent(token, typed.hashCode()), (form) -> create.get())
				: create.get();
	}

	/** Shows the form again, with the reason why no report was created. */
	private String notStored(String store, Draft draft, Model model) {
		model.addAttribute("store", store);
		return this.page.show(draft, model);
	}

	/**
	 * Cache key of a form submission.
	 *
	 * @param token the CSRF token, unique per page
	 * @param fields hash of the fields, so that a corrected form is treated as a new
	 * submission
	 */
	private record Sent(String token, int fields) {

	}

}
