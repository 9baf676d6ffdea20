package dev.pghaadvisor.web.input;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.network.EtcdEndpoint;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;

import org.springframework.stereotype.Component;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.util.StringUtils;

/** Reads a draft from a link or a form. */
@Component
public class Drafts {

	/**
	 * A button whose value is the link to other answers. Unlike that link, it keeps the
	 * hosts.
	 */
	private static final String INSTEAD = "instead";

	/**
	 * The button that continues without a backup host, whatever the form has selected.
	 */
	private static final String WITHOUT_BACKUPS = "withoutBackups";

	private final Advisor advisor;

	/** Each update of step three needs the same example clusters as the one before. */
	private final Cache<List<Object>, Recommendation> examples = Caffeine.newBuilder()
		.maximumSize(100)
		.expireAfterAccess(Duration.ofMinutes(10))
		.softValues()
		.build();

	public Drafts(Advisor advisor) {
		this.advisor = advisor;
	}

	public Draft ofLink(MultiValueMap<String, String> query) {
		return ofLink(GivenAnswers.of(this.advisor.questionnaire(), AssumptionForm.without(query)), query);
	}

	public Draft ofLink(GivenAnswers given, MultiValueMap<String, String> query) {
		return draft(given, HostTable.of(new LinkedMultiValueMap<>()), query, consult(given), List.of());
	}

	/** The recommendation with example hosts. */
	private Recommendation consult(GivenAnswers given) {
		return this.advisor.consult(given.answers().given(), given.built());
	}

	/**
	 * Nothing keeps the user's addresses, so a cluster with an existing etcd is planned
	 * again.
	 */
	private Recommendation example(GivenAnswers given, Map<String, Object> inventory) {
		Map<String, String> answers = given.answers().given();
		if (inventory.containsKey(InventoryFields.ETCD_ENDPOINTS.id())) {
			return this.advisor.consult(answers, inventory);
		}
		return this.examples.get(List.of(answers, Map.copyOf(inventory)),
				(key) -> this.advisor.consult(answers, inventory));
	}

	public Draft ofForm(MultiValueMap<String, String> form) {
		MultiValueMap<String, String> typed = CarriedOver.derivedAgain(withOtherAnswers(form));
		return ofForm(GivenAnswers.among(this.advisor.questionnaire(), typed), typed);
	}

	/** The draft that the page showed, if the user clicked one of its offers. */
	public Optional<Draft> beforeOffer(MultiValueMap<String, String> form) {
		MultiValueMap<String, String> shown = new LinkedMultiValueMap<>(form);
		boolean offered = shown.keySet().removeAll(List.of(INSTEAD, CarriedOver.AGAIN));
		return offered ? Optional.of(ofForm(shown)) : Optional.empty();
	}

	/** The same hosts and assumptions with other answers. */
	public Draft withAnswers(GivenAnswers other, MultiValueMap<String, String> form) {
		if (TypedInventory.kept(form).isEmpty()) {
			return ofLink(other, form);
		}
		MultiValueMap<String, String> typed = new LinkedMultiValueMap<>(form);
		typed.remove(StatedSize.FIELD);
		typed.setAll(other.built());
		return ofForm(other, typed);
	}

	/**
	 * A report with example addresses needs none of the user's, so those can be
	 * incomplete or wrong.
	 */
	public Draft withoutAddresses(Draft draft) {
		HostSheet sheet = draft.table().sheet();
		if (sheet == null || draft.isReady() || HostTable.isEdited(sheet.typed())) {
			return draft;
		}
		MultiValueMap<String, String> typed = new LinkedMultiValueMap<>();
		typed.setAll(draft.fields());
		typed.remove(KeptChoice.FIELD);
		Map<String, String> blanked = EnteredFields.anonymous(new EnteredFields(sheet).all());
		blanked.keySet().removeAll(TypedCoverPage.FIELDS);
		// These settings can change a verdict, and the store drops the private ones.
		blanked.remove(InventoryFields.POSTGRESQL_SETTINGS.id());
		typed.setAll(blanked);
		return ofForm(draft.given(), typed);
	}

	private MultiValueMap<String, String> withOtherAnswers(MultiValueMap<String, String> form) {
		MultiValueMap<String, String> typed = new LinkedMultiValueMap<>(form);
		Optional.ofNullable(form.getFirst(INSTEAD)).flatMap(GivenAnswers::parameters).ifPresent((other) -> {
			typed.clear();
			typed.setAll(TypedInventory.kept(form));
			typed.putAll(other);
		});
		Optional.ofNullable(form.getFirst(PasteOutcome.UNDO)).flatMap(GivenAnswers::parameters).ifPresent((before) -> {
			typed.keySet().removeIf((name) -> name.matches(PasteOutcome.REPLACED) || name.equals(KeptChoice.SHOWN));
			typed.putAll(before);
		});
		if (typed.remove(WITHOUT_BACKUPS) != null) {
			typed.set("backups", "none");
		}
		return typed;
	}

	public Draft ofForm(GivenAnswers given, MultiValueMap<String, String> typed) {
		HostTable table = HostTable.of(typed, given.cluster(), (hosts) -> {
			Map<String, Object> inventory = new LinkedHashMap<>(given.built());
			inventory.putAll(hosts);
			return example(given, inventory).plan();
		});
		List<InputError> errors = new ArrayList<>(TypedCoverPage.errors(typed));
		errors.addAll(table.gaps());
		Recommendation recommendation;
		try {
			recommendation = consult(given, table);
		}
		catch (InvalidInventoryException ex) {
			errors.addAll(ex.errors());
			recommendation = withExamples(given, table);
		}
		// Only a form that asked the question must answer it.
		if (typed.containsKey(KeptChoice.SHOWN) && !given.running() && canKeepServer(recommendation)
				&& table.sheet() != null && new KeptChoice(table.sheet()).isMissing()) {
			errors.add(new InputError(KeptChoice.FIELD, Message.of("field.kept-host.missing"), List.of()));
		}
		table.questions().forEach((asked) -> errors.removeIf((error) -> error.field().equals(asked.field())));
		errors.addAll(table.questions());
		return draft(given, table, typed, recommendation, errors);
	}

	/**
	 * The form keeps a VIP that a new cluster doesn't use, but the files don't get it.
	 */
	private Recommendation consult(GivenAnswers given, HostTable table) {
		Map<String, String> answers = given.answers().given();
		Map<String, Object> inventory = TypedInventory.json(table.fields());
		Recommendation recommendation = this.advisor.consult(answers, inventory);
		ClusterPlan plan = recommendation.plan();
		if (plan == null || plan.shape().entry() == ClientAccess.KEEPALIVED || table.sheet() == null
				|| given.running()) {
			return recommendation;
		}
		Map<String, Object> used = new LinkedHashMap<>(inventory);
		used.keySet().removeAll(List.of(InventoryFields.VIP.id(), InventoryFields.STANDBY_VIP.id()));
		return used.equals(inventory) ? recommendation : this.advisor.consult(answers, used);
	}

	private static boolean canKeepServer(Recommendation recommendation) {
		return recommendation.plan() != null && KeptServer.obstacle(recommendation.plan()).isEmpty();
	}

	/** Replaces the user's hosts with examples that have the same roles. */
	private Recommendation withExamples(GivenAnswers given, HostTable table) {
		MultiValueMap<String, String> typed = table.fields();
		Map<String, Object> inventory = new LinkedHashMap<>(TypedInventory.json(typed));
		inventory.computeIfPresent("hosts", (name, hosts) -> (hosts instanceof List<?> list) ? list.stream()
			.map((host) -> Map.of(StatedRoles.FIELD, Objects.toString(((Map<?, ?>) host).get(StatedRoles.FIELD), "")))
			.toList() : List.of());
		inventory.keySet()
			.removeIf((name) -> !name.equals("hosts") && !name.equals(InventoryFields.FORMER_DESIGN.id())
					&& !Built.FIELDS.contains(name));
		if (StringUtils.hasText(typed.getFirst(InventoryFields.ETCD_ENDPOINTS.id()))) {
			inventory.put(InventoryFields.ETCD_ENDPOINTS.id(),
					EtcdEndpoint.EXAMPLES.stream().map(Object::toString).toList());
		}
		given.gigabytes().ifPresent((size) -> inventory.put(StatedSize.FIELD, size.toString()));
		if (table.advised() != null && table.sheet() != null && table.sheet().first().isSuggested()) {
			// The advised cluster has these roles, and is already planned.
			inventory.remove("hosts");
		}
		if (table.sheet() != null && !table.sheet().second().rows().isEmpty()) {
			inventory.putAll(table.sheet().exampleStandby());
		}
		try {
			Recommendation examples = example(given, inventory);
			if (table.sheet() != null && canKeepServer(examples)) {
				for (KeptChoice.Option host : new KeptChoice(table.sheet()).options()) {
					if (host.chosen()) {
						inventory.put(KeptChoice.FIELD, table.sheet().first().hostName(host.row()));
						return this.advisor.consult(given.answers().given(), inventory);
					}
				}
			}
			return examples;
		}
		catch (InvalidInventoryException ex) {
			return consult(given);
		}
	}

	private Draft draft(GivenAnswers given, HostTable table, MultiValueMap<String, String> typed,
			Recommendation recommendation, List<InputError> errors) {
		AssumptionForm assumptions = AssumptionForm.of(recommendation.plan(), typed);
		return new Draft(given, table, assumptions, this.advisor.assuming(recommendation, assumptions.typed()), errors);
	}

}
