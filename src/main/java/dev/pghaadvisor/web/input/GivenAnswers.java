package dev.pghaadvisor.web.input;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.questionnaire.RequestVersion;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Messages;
import org.jspecify.annotations.Nullable;

import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.util.StringUtils;
import org.springframework.web.util.UriComponentsBuilder;
import org.springframework.web.util.UriUtils;

/**
 * Answers from a query string. Links can be old or mistyped, so each invalid answer falls
 * back to its default and produces a notice.
 *
 * @param answers the valid answers, with defaults for the rest
 * @param built the layout of a running cluster (safe to include in links), or the design
 * that the user chose for a new one, and the database's size
 * @param replaced one notice per invalid answer
 * @param canonical whether the query string is minimal
 */
public record GivenAnswers(Answers answers, Map<String, String> built, List<String> replaced, boolean canonical) {

	/** Query parameter that opens the full questionnaire at the given section. */
	public static final String STEP = "step";

	/** Model attribute that holds the page's answers. */
	public static final String CURRENT = "current";

	/**
	 * A form sends every answer, so this field lists the questions that the user hasn't
	 * touched.
	 */
	private static final String PRESELECTED = "preselected";

	/** The parameters that say how to read the answers. */
	private static final Set<String> MODIFIERS = Set.of(Derive.KEY, RequestVersion.KEY, PRESELECTED);

	/** Reads a query string. */
	public static GivenAnswers of(Questionnaire questionnaire, MultiValueMap<String, String> query) {
		Map<String, String> raw = new LinkedHashMap<>();
		List<String> replaced = new ArrayList<>();
		List<Prompt> derived = new ArrayList<>();
		boolean superfluous = query.containsKey(PRESELECTED);
		List<String> untouched = List.of(Objects.toString(query.getFirst(PRESELECTED), "").split(" "));
		Optional<RequestVersion> version = RequestVersion.among(query.toSingleValueMap(), questionnaire);
		if (version.isEmpty()) {
			replaced.add(Messages.text("version.unknown"));
		}
		else if (version.get() == RequestVersion.TWO) {
			raw.put(RequestVersion.KEY, RequestVersion.LATEST);
		}
		Optional<Derive> derive = Optional.ofNullable(query.getFirst(Derive.KEY))
			.filter((typed) -> !questionnaire.asks(Derive.KEY))
			.flatMap((typed) -> Named.find(Derive.class, typed.strip().toLowerCase(Locale.ROOT)));
		derive.ifPresent((mode) -> raw.put(Derive.KEY, mode.id()));
		if (derive.isEmpty() && query.containsKey(Derive.KEY) && !questionnaire.asks(Derive.KEY)) {
			replaced.add("The parameter derive was ignored. Enter all, hardware or none.");
		}
		Answers omitted = Answers.of(questionnaire, raw);
		for (Question question : questionnaire.questions()) {
			List<String> values = query.getOrDefault(question.id(), List.of());
			if (values.isEmpty()) {
				continue;
			}
			String value = question.meant(values.get(0));
			// Stating this default would take the mirrored standby from an older form.
			boolean unstated = untouched.contains(question.id()) || question.id().equals("second-site");
			if (unstated && value.equals(question.defaultOption()) && !omitted.derives(question.id())) {
				continue;
			}
			if (question.accepts(value)) {
				raw.put(question.id(), value);
				superfluous |= values.size() > 1 || !value.equals(values.get(0));
			}
			else if (value.equals(Prompt.DERIVED)) {
				derived.add(questionnaire.prompt(question.id()));
				superfluous = true;
			}
			else {
				replaced.add("\"%s\" isn't a valid answer to \"%s\". The default applies: %s.".formatted(
						Printable.of(value), question.text(), question.option(question.defaultOption()).label()));
			}
		}
		Answers typed = Answers.of(questionnaire, raw);
		derived.stream()
			.filter((prompt) -> !typed.derives(prompt.question()))
			.forEach((prompt) -> raw.put(prompt.question(), prompt.derived(typed)));
		Map<String, String> built = new LinkedHashMap<>(built(query));
		if (built.isEmpty() && query.containsKey("size")) {
			replaced.add("This link has an unknown size or entry point. The advice is for a new cluster.");
		}
		String size = query.getFirst(StatedSize.FIELD);
		if (size != null) {
			size(size, replaced).ifPresent((gigabytes) -> built.put(StatedSize.FIELD, gigabytes));
			superfluous |= !size.equals(built.get(StatedSize.FIELD));
		}
		if (built.containsKey(StatedSize.FIELD) && !Built.isIn(built)) {
			// The size selects its range, so the range is no answer of its own.
			raw.remove(DatabaseSize.CHOICE.id());
		}
		query.keySet()
			.stream()
			.filter((name) -> !name.equals(StatedSize.FIELD))
			.filter((name) -> !name.equals(STEP) && !MODIFIERS.contains(name) && !questionnaire.asks(name))
			.filter((name) -> !(query.containsKey("size") && Built.FIELDS.contains(name)) && !built.containsKey(name))
			.limit(5)
			.forEach((name) -> replaced
				.add("The question \"" + Printable.of(name) + "\" doesn't exist and was ignored."));
		return new GivenAnswers(StatedSize.answering(Answers.of(questionnaire, raw), built), built, replaced,
				!superfluous);
	}

	private static Optional<String> size(String typed, List<String> replaced) {
		try {
			return typed.isBlank() ? Optional.empty() : Optional.of(String.valueOf(StatedSize.read(typed)));
		}
		catch (IllegalArgumentException ex) {
			replaced.add(ex.getMessage() + ". " + Messages.text("size.ignored"));
			return Optional.empty();
		}
	}

	private static Map<String, String> built(MultiValueMap<String, String> query) {
		Map<String, String> fields = new LinkedHashMap<>(query.toSingleValueMap());
		fields.keySet().retainAll(Built.FIELDS);
		try {
			Built built = Built.read(fields);
			return (built != null) ? built.toMap()
					: Built.chosen(fields).map((design) -> Map.of(Built.DESIGN, design.id())).orElse(Map.of());
		}
		catch (InvalidInventoryException ex) {
			return Map.of();
		}
	}

	public boolean running() {
		return Built.isIn(this.built);
	}

	/**
	 * Returns whether the wizard would fill in a new cluster's omitted answers
	 * differently.
	 */
	public boolean hasEarlierDefaults() {
		return !running() && this.answers.derive() != Derive.ALL
				&& !this.answers.with(Derive.wizardDefaults(this.answers.questionnaire()))
					.options()
					.equals(this.answers.options());
	}

	/** The value of a form's field "preselected". */
	public String preselected() {
		return this.answers.questionnaire()
			.questions()
			.stream()
			.map(Question::id)
			.filter((question) -> !this.answers.isAsked(question) && !this.answers.derives(question))
			.collect(Collectors.joining(" "));
	}

	/**
	 * Marks a new cluster's answers as version 2, so that they keep their meaning once a
	 * form adds hosts. Without hosts, derive=all only differs in its interface and a
	 * lab's size.
	 */
	public GivenAnswers inLatestVersion() {
		if (running() || this.answers.derive() != Derive.ALL || this.answers.questionnaire().asks(RequestVersion.KEY)) {
			return this;
		}
		return new GivenAnswers(this.answers.with(Map.of(RequestVersion.KEY, RequestVersion.LATEST)), this.built,
				this.replaced, this.canonical);
	}

	private Map<String, String> withVersion() {
		Map<String, String> given = this.answers.given();
		if (this.answers.version() == RequestVersion.TWO) {
			given.put(RequestVersion.KEY, RequestVersion.LATEST);
			if (!this.answers.questionnaire().asks(Derive.KEY)) {
				given.put(Derive.KEY, this.answers.derive().id());
			}
		}
		return given;
	}

	/** Parameters for a link to another page. */
	public Map<String, String> carried() {
		Map<String, String> carried = running() ? withVersion() : this.answers.given();
		carried.putAll(this.built);
		return carried;
	}

	/** The answers as the request gave them. */
	public Map<String, String> asked() {
		return (this.answers.derive() == Derive.HARDWARE) ? onPage() : withVersion();
	}

	/** The answers as pages use them: a new cluster's hardware follows the workload. */
	public Map<String, String> onPage() {
		Map<String, String> given = withVersion();
		if (!running() && !this.answers.questionnaire().asks(Derive.KEY)) {
			given.putIfAbsent(Derive.KEY, Derive.HARDWARE.id());
		}
		return given;
	}

	/** Parameters for a link to the files that a page describes. */
	public Map<String, String> forFiles() {
		Map<String, String> parameters = onPage();
		parameters.putAll(this.built);
		return parameters;
	}

	/**
	 * Builds a link to the wizard, which derives answers if its URL has no parameters.
	 */
	public static String wizardLink(Map<String, String> parameters) {
		return link("/advisor", parameters.isEmpty() ? Map.of(Derive.KEY, Derive.NONE.id()) : parameters);
	}

	/** Adds the size that an inventory states, so that links and forms keep it. */
	public GivenAnswers withSizeOf(Map<String, ?> inventory) {
		Map<String, String> all = new LinkedHashMap<>(this.built);
		StatedSize.in(inventory).ifPresent((gigabytes) -> all.put(StatedSize.FIELD, gigabytes.toString()));
		return new GivenAnswers(this.answers, all, this.replaced, this.canonical);
	}

	/** Adds notices about invalid input. */
	public GivenAnswers with(List<String> alsoReplaced) {
		List<String> all = new ArrayList<>(this.replaced);
		all.addAll(alsoReplaced);
		return new GivenAnswers(this.answers, this.built, all, this.canonical);
	}

	/** Reads the answers from a form and ignores its other fields. */
	public static GivenAnswers among(Questionnaire questionnaire, MultiValueMap<String, String> typed) {
		MultiValueMap<String, String> answers = new LinkedMultiValueMap<>(typed);
		Map<String, String> built = built(typed);
		answers.keySet()
			.removeIf((name) -> !questionnaire.asks(name) && !MODIFIERS.contains(name) && !name.equals(StatedSize.FIELD)
					&& !built.containsKey(name));
		return of(questionnaire, answers);
	}

	/** Reads the answers from a URL, or returns the defaults if the URL is malformed. */
	public static GivenAnswers ofAddress(Questionnaire questionnaire, String address) {
		return among(questionnaire, parameters(address).orElseGet(LinkedMultiValueMap::new));
	}

	/** Parses a URL's query string. Returns empty if the URL is malformed. */
	public static Optional<MultiValueMap<String, String>> parameters(String address) {
		try {
			MultiValueMap<String, String> query = new LinkedMultiValueMap<>();
			UriComponentsBuilder.fromUriString(address)
				.build()
				.getQueryParams()
				.forEach((name, values) -> values.forEach((value) -> query.add(decoded(name), decoded(value))));
			return Optional.of(query);
		}
		catch (IllegalArgumentException ex) {
			return Optional.empty();
		}
	}

	private static String decoded(@Nullable String text) {
		return (text == null) ? "" : StringUtils.uriDecode(text, StandardCharsets.UTF_8);
	}

	/**
	 * Builds a page's URL with the given parameters. Values can contain anything,
	 * including braces.
	 */
	public static String link(String path, Map<String, String> given) {
		UriComponentsBuilder builder = UriComponentsBuilder.fromPath(path);
		given.forEach((name, value) -> builder.queryParam(encoded(name), encoded(value)));
		return builder.build(true).toUriString();
	}

	/** Builds only the query string, for use inside another URL. */
	public static String query(Map<String, String> given) {
		return link("", given).replaceFirst("^[?]", "");
	}

	private static String encoded(String text) {
		return UriUtils.encode(text, StandardCharsets.UTF_8);
	}

}
