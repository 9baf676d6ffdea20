package dev.pghaadvisor.web.input;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;

import org.springframework.stereotype.Component;

/** Reads a draft from a link or a form. */
@Component
public class Drafts {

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

	public Draft ofLink(FormValues query) {
		return ofLink(GivenAnswers.of(this.advisor.questionnaire(), AssumptionForm.without(query)), query);
	}

	public Draft ofLink(GivenAnswers given, FormValues query) {
		return draft(given, HostTable.withoutRows(FormValues.EMPTY), query, consult(given), List.of());
	}

	/** The recommendation with example hosts. */
	private Recommendation consult(GivenAnswers given) {
		return consult(given, InventoryRequest.of(given.built()));
	}

	private Recommendation consult(GivenAnswers given, InventoryRequest inventory) {
		return this.advisor.consult(given.answers().given(), inventory.fields());
	}

	/**
	 * Nothing keeps the user's addresses, so a cluster with an existing etcd is planned
	 * again.
	 */
	private Recommendation example(GivenAnswers given, InventoryRequest inventory) {
		return inventory.has(InventoryFields.ETCD_ENDPOINTS) ? consult(given, inventory)
				: this.examples.get(List.of(given.answers().given(), inventory), (_) -> consult(given, inventory));
	}

	public Draft ofForm(FormValues posted) {
		FormValues typed = Press.in(posted).replaceIn(posted);
		return ofForm(GivenAnswers.among(this.advisor.questionnaire(), typed), typed);
	}

	/** The draft that the page showed, if the user clicked one of its offers. */
	public Optional<Draft> beforeOffer(FormValues posted) {
		FormValues shown = posted.without(Press.OFFERS::contains);
		return shown.equals(posted) ? Optional.empty() : Optional.of(ofForm(shown));
	}

	/** The same hosts and assumptions with other answers. */
	public Draft withAnswers(GivenAnswers other, FormValues posted) {
		return TypedInventory.kept(posted).isEmpty() ? ofLink(other, posted)
				: ofForm(other, posted.without(StatedSize.FIELD).with(FormValues.of(other.built())));
	}

	/**
	 * A report with example addresses needs none of the user's, so those can be
	 * incomplete or wrong.
	 */
	public Draft withoutAddresses(Draft draft) {
		PostedForm form = draft.table().form();
		if (form == null || draft.isReady() || form.press().editsRows()) {
			return draft;
		}
		// These settings can change a verdict, and the store drops the private ones.
		FormValues blanked = FormValues.of(FormWriter.anonymous(new FormWriter(form).all()))
			.without(InventoryFields.POSTGRESQL_SETTINGS.id())
			.without(TypedCoverPage.FIELDS::contains);
		return ofForm(draft.given(), FormValues.of(draft.fields()).without(KeptChoice.FIELD).with(blanked));
	}

	public Draft ofForm(GivenAnswers given, FormValues typed) {
		HostTable table = HostTable.of(typed, given.running(),
				(hosts) -> example(given, hosts.withDefaults(given.built())).plan());
		PostedForm form = table.form();
		List<InputError> errors = new ArrayList<>(TypedCoverPage.errors(typed));
		errors.addAll((form != null) ? new FormInventory(form).gaps() : List.of());
		Recommendation recommendation;
		try {
			recommendation = withHosts(given, table);
		}
		catch (InvalidInventoryException ex) {
			errors.addAll(ex.errors());
			recommendation = withExamples(given, table);
		}
		// Only a form that asked the question must answer it.
		if (typed.has(KeptChoice.SHOWN) && !given.running() && canKeepServer(recommendation) && form != null
				&& new KeptChoice(form).isMissing()) {
			errors.add(new InputError(KeptChoice.FIELD, Message.of("field.kept-host.missing"), List.of()));
		}
		table.questions().forEach((asked) -> errors.removeIf((error) -> error.field().equals(asked.field())));
		errors.addAll(table.questions());
		return draft(given, table, typed, recommendation, errors);
	}

	/**
	 * The form keeps a VIP that a new cluster doesn't use, but the files don't get it.
	 */
	private Recommendation withHosts(GivenAnswers given, HostTable table) {
		Recommendation recommendation = consult(given, table.request());
		ClusterPlan plan = recommendation.plan();
		if (plan == null || plan.shape().entry() == ClientAccess.KEEPALIVED || table.form() == null
				|| given.running()) {
			return recommendation;
		}
		InventoryRequest used = table.request()
			.without(List.of(InventoryFields.VIP.id(), InventoryFields.STANDBY_VIP.id()));
		return used.equals(table.request()) ? recommendation : consult(given, used);
	}

	private static boolean canKeepServer(Recommendation recommendation) {
		return recommendation.plan() != null && KeptServer.obstacle(recommendation.plan()).isEmpty();
	}

	/** Replaces the user's hosts with examples that have the same roles. */
	private Recommendation withExamples(GivenAnswers given, HostTable table) {
		PostedForm form = table.form();
		InventoryRequest inventory = table.request().withOnlyLayout();
		if (given.gigabytes().isPresent()) {
			inventory = inventory.with(InventoryFields.DATABASE_SIZE_GB, given.gigabytes().get().toString());
		}
		if (table.advised() != null && form != null && form.first().isSuggested()) {
			// The advised cluster has these roles, and is already planned.
			inventory = inventory.without(List.of(InventoryFields.HOSTS.id()));
		}
		if (form != null && !form.second().rows().isEmpty()) {
			inventory = new FormInventory(form).withExampleStandby(inventory);
		}
		try {
			Recommendation examples = example(given, inventory);
			int kept = (form != null && canKeepServer(examples)) ? new KeptChoice(form).chosenOption() : -1;
			return (form == null || kept < 0) ? examples
					: consult(given, inventory.with(InventoryFields.KEPT_HOST, form.first().hostName(kept)));
		}
		catch (InvalidInventoryException _) {
			return consult(given);
		}
	}

	private Draft draft(GivenAnswers given, HostTable table, FormValues typed, Recommendation recommendation,
			List<InputError> errors) {
		AssumptionForm assumptions = AssumptionForm.of(recommendation.plan(), typed);
		return new Draft(given, table, assumptions, this.advisor.assuming(recommendation, assumptions.typed()), errors);
	}

}
