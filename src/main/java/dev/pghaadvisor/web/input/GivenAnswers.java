package dev.pghaadvisor.web.input;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.request.RequestVersion;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

import org.springframework.web.util.UriComponentsBuilder;
import org.springframework.web.util.UriUtils;

/**
 * Answers from a query string. Links can be old or mistyped, so each invalid answer falls
 * back to its default and produces a notice.
 *
 * @param answers the valid answers, with defaults for the rest
 * @param cluster a new cluster, or the layout of a running one, which is safe in links
 * @param gigabytes the database's size, if the user stated it
 * @param replaced one notice per invalid answer
 * @param canonical whether the query string is minimal
 */
public record GivenAnswers(Answers answers, AskedCluster cluster, Optional<Integer> gigabytes, List<Message> replaced,
		boolean canonical) {

	/** Query parameter that names the topic whose questions to show. */
	public static final String STEP = "step";

	/** Model attribute that holds the page's answers. */
	public static final String CURRENT = "current";

	/**
	 * A form sends every answer, so this field lists the questions that the user hasn't
	 * touched.
	 */
	private static final String PRESELECTED = "preselected";

	/** The parameters that are neither an answer nor the layout. */
	private static final Set<String> OTHERS = Set.of(RequestVersion.KEY, PRESELECTED, StatedSize.FIELD);

	/** Reads a query string. */
	public static GivenAnswers of(Questionnaire questionnaire, FormValues query) {
		Map<String, String> raw = new LinkedHashMap<>();
		List<Message> replaced = new ArrayList<>();
		boolean superfluous = query.has(PRESELECTED);
		List<String> untouched = List.of(query.text(PRESELECTED).split(" "));
		if (!questionnaire.asks(RequestVersion.KEY) && !RequestVersion.isValid(query.first(RequestVersion.KEY))) {
			replaced.add(Message.of("version.unknown"));
		}
		for (Question question : questionnaire.questions()) {
			List<String> values = query.all(question.id());
			if (values.isEmpty()) {
				continue;
			}
			String value = question.meant(values.get(0));
			if (untouched.contains(question.id()) && value.equals(question.defaultOption())
					&& !questionnaire.suggests(question.id())) {
				continue;
			}
			if (question.accepts(value)) {
				raw.put(question.id(), value);
				superfluous |= values.size() > 1 || !value.equals(values.get(0));
			}
			else if (value.equals(Prompt.DERIVED)) {
				superfluous = true;
			}
			else {
				replaced.add(Message.of("link.invalid-answer", Printable.of(value), question.wording(),
						Answers.of(questionnaire, raw).answer(question.id()).label()));
			}
		}
		Optional<AskedCluster> valid = cluster(query.toMap());
		if (valid.isEmpty()) {
			replaced.add(Message.of("link.unknown-layout"));
		}
		AskedCluster cluster = valid.orElse(AskedCluster.RECOMMENDED);
		String size = query.first(StatedSize.FIELD);
		Optional<Integer> gigabytes = Optional.ofNullable(size).flatMap((typed) -> size(typed, replaced));
		superfluous |= !Objects.equals(size, gigabytes.map(String::valueOf).orElse(null));
		if (gigabytes.isPresent() && !cluster.isRecorded()) {
			// The size selects its range, so the range is no answer of its own.
			raw.remove(DatabaseSize.CHOICE.id());
		}
		Collection<String> layout = valid.isPresent() ? cluster.toMap().keySet() : Built.FIELDS;
		query.byName()
			.keySet()
			.stream()
			.filter((name) -> !name.equals(STEP) && !OTHERS.contains(name) && !questionnaire.asks(name)
					&& !layout.contains(name))
			.limit(5)
			.forEach((name) -> replaced.add(Message.of("link.unknown-question", Printable.of(name))));
		return new GivenAnswers(StatedSize.answering(Answers.of(questionnaire, raw), cluster, gigabytes), cluster,
				gigabytes, replaced, !superfluous);
	}

	/** The notice about a typed size that is invalid, or empty. */
	public static Message sizeError(FormValues typed) {
		List<Message> notices = new ArrayList<>();
		size(typed.text(StatedSize.FIELD), notices);
		return Message.joined(" ", notices);
	}

	private static Optional<Integer> size(String typed, List<Message> replaced) {
		try {
			return typed.isBlank() ? Optional.empty() : Optional.of(StatedSize.read(typed));
		}
		catch (IllegalArgumentException ex) {
			replaced
				.add(Message.of("input.sentence", InvalidInputException.reasonOf(ex)).then(Message.of("size.ignored")));
			return Optional.empty();
		}
	}

	/** Returns empty if the size or the entry point doesn't exist. */
	private static Optional<AskedCluster> cluster(Map<String, ?> fields) {
		try {
			return Optional.of(AskedCluster.read(InventoryRequest.of(fields)));
		}
		catch (InvalidInventoryException ex) {
			return Optional.empty();
		}
	}

	public boolean running() {
		return this.cluster.isRecorded();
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

	/** The inventory fields that a link can have. */
	public Map<String, String> built() {
		Map<String, String> built = new LinkedHashMap<>(this.cluster.toMap());
		this.gigabytes.ifPresent((size) -> built.put(StatedSize.FIELD, size.toString()));
		return built;
	}

	/** What the user chose, as the parameters of a link or the fields of a form. */
	public Map<String, String> carried() {
		Map<String, String> carried = this.answers.given();
		carried.putAll(built());
		return carried;
	}

	/** Adds the layout and the size that an inventory states. */
	public GivenAnswers withInventory(InventoryRequest inventory) {
		return new GivenAnswers(this.answers, cluster(inventory.fields()).orElse(this.cluster),
				StatedSize.in(inventory), this.replaced, this.canonical);
	}

	public GivenAnswers with(Answers others) {
		return new GivenAnswers(others, this.cluster, this.gigabytes, this.replaced, this.canonical);
	}

	/** Adds notices about invalid input. */
	public GivenAnswers with(List<Message> alsoReplaced) {
		List<Message> all = new ArrayList<>(this.replaced);
		all.addAll(alsoReplaced);
		return new GivenAnswers(this.answers, this.cluster, this.gigabytes, all, this.canonical);
	}

	/** Reads the answers from a form and ignores its other fields. */
	public static GivenAnswers among(Questionnaire questionnaire, FormValues typed) {
		Map<String, String> layout = cluster(typed.toMap()).map(AskedCluster::toMap).orElse(Map.of());
		return of(questionnaire,
				typed.only((name) -> questionnaire.asks(name) || OTHERS.contains(name) || layout.containsKey(name)));
	}

	/** Reads the answers from a URL, or returns the defaults if the URL is malformed. */
	public static GivenAnswers ofAddress(Questionnaire questionnaire, String address) {
		return among(questionnaire, FormValues.ofLink(address).orElse(FormValues.EMPTY));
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
