package dev.pghaadvisor.web.wizard;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.pghaadvisor.plan.network.EtcdEndpoint;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormField;
import dev.pghaadvisor.web.input.FormValues;

/**
 * Completes a form with examples, so that the preview keeps the values that are valid.
 * The preview hides their addresses, and no download has them.
 *
 * @param draft the completed draft. If it still has errors, all its hosts are examples
 * @param replaced the fields that got an example or their default
 */
record StandIns(Draft draft, List<StandIn> replaced) {

	/** An example can reveal another error, such as a VIP outside the hosts' subnet. */
	private static final int ROUNDS = 3;

	/** The inventory refuses the form's own examples next to real hosts. */
	private static final Map<String, String> EXAMPLES = Map.of("backupHostAddress", "192.0.2.42", "s3Endpoint",
			"s3.example.com", "s3Bucket", "example-bucket", "etcdEndpoints",
			EtcdEndpoint.EXAMPLES.stream().map(Object::toString).collect(Collectors.joining(", ")));

	/**
	 * @param example what the files have instead, or empty for the field's default
	 */
	record StandIn(Problem problem, String example) {
	}

	static StandIns of(Draft typed, InventoryForm withAllErrors, Drafts drafts) {
		Draft draft = typed;
		Map<String, StandIn> replaced = new LinkedHashMap<>();
		for (int round = 0; round < ROUNDS && !draft.errors().isEmpty(); round++) {
			InventoryForm form = (round == 0) ? withAllErrors : InventoryForm.withAllErrors(draft);
			FormValues fields = FormValues.of(draft.fields());
			for (FormField field : toReplace(form)) {
				String example = field.required() ? example(field, form, fields) : "";
				fields = fields.with(field.name(), example);
				// An example's own error is none of the user's.
				replaced.merge(field.name(), new StandIn(form.problem(field), example),
						(first, next) -> new StandIn(first.problem(), example));
			}
			Draft completed = drafts.ofForm(fields);
			if (!completed.recommendation().hasBundle()) {
				break;
			}
			draft = completed;
		}
		return new StandIns(draft, draft.errors().isEmpty() ? List.copyOf(replaced.values()) : List.of());
	}

	/** Missing values come first, because they can make a correct one look wrong. */
	private static List<FormField> toReplace(InventoryForm form) {
		// Example hosts go with any name, but not with the user's own addresses.
		boolean noHosts = form.sheet().isEmpty()
				&& form.inputs().stream().anyMatch((field) -> field.required() && !field.value().isBlank());
		List<FormField> missing = form.inputs()
			.stream()
			.filter((field) -> field.required() && field.value().isBlank())
			.filter((field) -> !field.error().isEmpty() || noHosts && field.name().startsWith("hosts["))
			.toList();
		return missing.isEmpty() ? form.inputs().stream().filter((field) -> !field.error().isEmpty()).toList()
				: missing;
	}

	/** A site's hosts and its VIP must share a subnet, so their examples move into it. */
	private static String example(FormField field, InventoryForm form, FormValues fields) {
		if (EXAMPLES.containsKey(field.name()) || !Ipv4Address.isOne(field.sample())) {
			return EXAMPLES.getOrDefault(field.name(), field.sample());
		}
		String subnet = form.inputs()
			.stream()
			.filter((other) -> other.required() && !other.equals(field) && !EXAMPLES.containsKey(other.name()))
			.filter((other) -> isOfStandby(other) == isOfStandby(field))
			.map((other) -> address(other.value()))
			.filter(Ipv4Address::isOne)
			.findFirst()
			.orElse(field.sample())
			.replaceFirst("\\d+$", "");
		Set<String> taken = fields.toMap().values().stream().map(StandIns::address).collect(Collectors.toSet());
		return IntStream.iterate(new Ipv4Address(field.sample()).lastOctet(), (octet) -> octet + 1)
			.mapToObj((octet) -> subnet + octet)
			.filter((address) -> !taken.contains(address))
			.findFirst()
			.orElseThrow();
	}

	private static boolean isOfStandby(FormField field) {
		return field.name().startsWith("standby");
	}

	private static String address(String typed) {
		return typed.strip().split("/", 2)[0];
	}

}
