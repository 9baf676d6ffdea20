package dev.pghaadvisor.web.wizard;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.SmallZip;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.network.EtcdEndpoint;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.report.HaproxyAnswer;
import dev.pghaadvisor.report.Report;
import dev.pghaadvisor.report.ReportLinks;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.review.FactsCode;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.HostSheet;
import dev.pghaadvisor.web.input.HostTable;
import dev.pghaadvisor.web.input.TypedCoverPage;
import dev.pghaadvisor.web.input.TypedInventory;

import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.util.StringUtils;

/** The page that shows a recommendation and asks for names and addresses. */
@Component
public class AdvicePage {

	/**
	 * Model attribute for a form that asked for its report, so that empty fields are
	 * errors.
	 */
	public static final String SUBMITTED = "submitted";

	/**
	 * Model attribute for the input of the recommendation on the page. The Share button
	 * sends it, because the form of hosts can hold other values.
	 */
	private static final String SHOWN = "shown";

	/** Model attribute for a page whose input isn't in its URL. */
	private static final String POSTED = "posted";

	private final Advisor advisor;

	private final ReportWriter writer;

	AdvicePage(Advisor advisor, ReportWriter writer) {
		this.advisor = advisor;
		this.writer = writer;
	}

	/**
	 * Shows the recommendation, even if the inventory has errors.
	 * @param typed the inventory fields and the user's availability assumptions
	 */
	public String show(GivenAnswers given, MultiValueMap<String, String> typed, Model model) {
		return show(given, table(given, typed), model);
	}

	/** Reads the form's hosts. */
	public HostTable table(GivenAnswers given, MultiValueMap<String, String> typed) {
		return HostTable.of(typed, (hosts) -> {
			Map<String, Object> inventory = new LinkedHashMap<>(given.built());
			inventory.computeIfAbsent(Built.DESIGN, typed::getFirst);
			inventory.putAll(hosts);
			return this.advisor.evaluate(given.onPage(), inventory).plan();
		});
	}

	/** Shows the recommendation, with the hosts as they were understood. */
	public String show(GivenAnswers given, HostTable table, Model model) {
		MultiValueMap<String, String> typed = table.fields();

		List<InputError> errors = new ArrayList<>(TypedCoverPage.errors(typed));
		errors.addAll(table.questions());
		try {
			return show(given, table, errors, TypedInventory.json(typed), model);
		}
		catch (InvalidInventoryException ex) {
			ex.errors()
				.stream()
				.filter((error) -> table.questions().stream().noneMatch((asked) -> asked.field().equals(error.field())))
				.forEach(errors::add);
			return showWithErrors(given, table, errors, model);
		}
	}

	/**
	 * Shows each error beside its field. The recommendation replaces the user's hosts
	 * with example hosts that have the same roles.
	 */
	public String showWithErrors(GivenAnswers given, HostTable table, List<InputError> errors, Model model) {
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
		StatedSize.in(given.built()).ifPresent((size) -> inventory.put(StatedSize.FIELD, size));
		if (table.sheet() != null) {
			inventory.putAll(table.sheet().exampleStandby());
		}
		try {
			return show(given, table, errors, inventory, model);
		}
		catch (InvalidInventoryException ex) {
			return show(given, table, errors,
					new LinkedHashMap<>(GivenAnswers.among(this.advisor.questionnaire(), typed).built()), model);
		}
	}

	private String show(GivenAnswers given, HostTable table, List<InputError> errors, Map<String, Object> inventory,
			Model model) {
		MultiValueMap<String, String> typed = table.fields();
		Recommendation recommendation = this.advisor.consult(given.onPage(), inventory);
		model.addAttribute(POSTED, true);
		AssumptionForm assumptions = fill(given, recommendation, typed, UnaryOperator.identity(), model);
		ClusterPlan plan = recommendation.plan();
		InventoryForm form = InventoryForm.none(errors);
		if (plan != null) {
			HostSheet sheet = Objects.requireNonNullElseGet(table.sheet(), () -> HostSheet.of(typed, plan));
			sheet.typed().keySet().removeAll(given.built().keySet());
			if (recommendation.keepsEarlierDesign()) {
				sheet.typed().set(Built.DESIGN, Design.SIMPLE.id());
				sheet = (table.sheet() == null && !typed.containsKey("hosts[0].roles")) ? sheet.suggesting(plan)
						: sheet;
			}
			// Until the user asks for the report, an empty field is no error.
			boolean submitted = table.sheet() == null || model.containsAttribute(SUBMITTED);
			form = InventoryForm.of(plan, sheet, errors, (error) -> submitted || table.questions().contains(error));
		}
		Map<String, String> shown = given.carried();
		shown.putAll(TypedInventory.fields(inventory));
		model.addAttribute(SHOWN, shown);
		Map<String, String> resent = new LinkedHashMap<>(shown);
		resent.putAll(assumptions.carried());
		resent.putAll(
				TypedCoverPage.errors(typed).isEmpty() ? TypedCoverPage.fields(TypedCoverPage.read(typed)) : Map.of());
		resent.computeIfAbsent("addresses", typed::getFirst);
		model.addAttribute("resent", resent);
		model.addAttribute("form", form);
		model.addAttribute("table", table);
		model.addAttribute("hostsStep", plan != null && (form.errors() > 0 || table.needsLook()));

		model.addAttribute("addresses", typed.getFirst("addresses"));
		return "advice";
	}

	/**
	 * Adds the data that all recommendation pages share.
	 * @param query the query parameters, which can include the user's assumptions
	 * @param part selects what the page shows of the recommendation
	 */
	AssumptionForm fill(GivenAnswers given, Recommendation recommendation, MultiValueMap<String, String> query,
			UnaryOperator<Recommendation> part, Model model) {
		AssumptionForm assumptions = AssumptionForm.of(recommendation.plan(), query);
		Map<String, String> carried = new LinkedHashMap<>(given.carried());
		carried.putAll(assumptions.carried());
		Recommendation assumed = this.advisor.assuming(recommendation, assumptions.typed());
		Report view = this.writer.sections(part.apply(assumed));
		model.addAttribute("view", view);
		// Evaluated on demand, because the wizard doesn't show the suggested changes.
		Predicate<HaproxyAnswer.Flip> costly = (
				flip) -> this.advisor.missed(flip.answers(), assumptions.typed()) > assumed.missed();
		model.addAttribute("costly", costly);
		model.addAttribute("assumptions", assumptions);
		model.addAttribute("usualLink", GivenAnswers.link("/advice", given.carried()) + "#availability");
		model.addAttribute("newClusterLink", GivenAnswers.link("/advice", view.withSize(recommendation.given())));
		model.addAttribute("hasBundle", recommendation.hasBundle());
		Map<String, String> forFiles = new LinkedHashMap<>(given.forFiles());
		forFiles.putAll(assumptions.carried());
		model.addAttribute("filesLink", GivenAnswers.link("/advice/files", forFiles));
		model.addAttribute("zipLink", GivenAnswers.link("/advice/bundle.zip", given.forFiles()));
		Supplier<SmallZip> smallZip = () -> SmallZip.of(recommendation);
		model.addAttribute("smallZip", smallZip);
		// Render the config on demand, because only the side panel shows it.
		Supplier<List<ChangedFiles.Line>> config = () -> ChangedFiles.unchanged(recommendation, given.forFiles());
		model.addAttribute("config", config);
		Map<String, String> kept = view.withSize(assumptions.carried());
		kept.remove(FactsCode.PARAMETER);
		model.addAttribute("links",
				new ReportLinks(true, !model.containsAttribute(POSTED), kept,
						GivenAnswers.link("/advice/details", carried),
						GivenAnswers.link("/compare", Map.of("a", GivenAnswers.query(given.carried()))) + "&b="));
		model.addAttribute("editLink", GivenAnswers.wizardLink(carried));
		model.addAttribute("replaced", given.replaced());
		model.addAttribute(GivenAnswers.CURRENT, given.carried());
		Map<String, String> shown = given.carried();
		shown.putIfAbsent(Built.DESIGN, Built.RECOMMENDED);
		model.addAttribute(SHOWN, shown);
		return assumptions;
	}

}
