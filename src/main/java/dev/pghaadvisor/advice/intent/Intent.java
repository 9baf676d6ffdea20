package dev.pghaadvisor.advice.intent;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.questionnaire.RequestVersion;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;

/**
 * A request with its answers and its layout in types.
 *
 * @param fields the inventory, which can only be parsed once the layout is known
 * @param substitutes the suggestions that this request rules out. Of two matches, the
 * later one applies
 * @param mirrorsStandby whether an example standby has a counterpart for every host
 * @param notices what was assumed or kept while the request was read
 */
public record Intent(Answers answers, AskedLayout layout, Map<String, Object> fields, List<Substitute> substitutes,
		boolean mirrorsStandby, List<Finding> notices) {

	/** The option to take wherever the rules suggest another one for an open question. */
	public record Substitute(String question, String suggested, String instead) {
	}

	public Intent {
		fields = Collections.unmodifiableMap(fields);
		substitutes = List.copyOf(substitutes);
		notices = List.copyOf(notices);
	}

	/**
	 * @throws InvalidInventoryException if a role, the size or the entry point is invalid
	 */
	public static Intent of(Answers answers, Map<String, ?> inventory) {
		StatedRoles stated = StatedRoles.of(inventory);
		Map<String, Object> fields = stated.inventory();
		List<?> listed = hosts(fields);
		List<TypedHost> hosts = IntStream.range(0, listed.size())
			.mapToObj((index) -> new TypedHost(label(listed.get(index)), stated.hosts().get(index)))
			.toList();
		boolean asksForHaproxy = fields.get(Built.DESIGN) instanceof String text
				&& text.strip().equalsIgnoreCase(Design.FULL.id());
		DesignWish wish = Built.chosen(fields).map((design) -> new DesignWish(design, false)).orElse(null);
		AskedLayout layout = new AskedLayout(hosts, stated.existingEtcd(), asksForHaproxy, Built.read(fields), wish,
				null);
		return new Intent(StatedSize.answering(answers, fields), layout, fields, List.of(), false, List.of());
	}

	private static String label(Object host) {
		Map<?, ?> fields = (host instanceof Map<?, ?> given) ? given : Map.of();
		String address = Objects.toString(fields.get("address"), "");
		return HostName.find(Objects.toString(fields.get("name"), ""))
			.map(HostName::value)
			.orElse(Ipv4Address.isOne(address) ? address : "");
	}

	/** A running cluster keeps the hardware that its files were tuned for. */
	public boolean suggestsHardware() {
		return this.answers.derive() != Derive.NONE && !Built.isIn(this.fields);
	}

	/** A request without a version still means eth0, as does a running cluster's. */
	public boolean detectsInterface() {
		return isCertainlyNew() && !states(InventoryFields.INTERFACE);
	}

	/** The hosts of a request without a version might already run a cluster. */
	public boolean isCertainlyNew() {
		return this.answers.version() == RequestVersion.TWO && !Built.isIn(this.fields);
	}

	/** Returns whether the inventory has a value for a field. */
	public boolean states(InventoryField<?> field) {
		return !Objects.toString(this.fields.get(field.id()), "").isBlank();
	}

	/** Returns whether the advisor chooses what a new cluster's request leaves out. */
	public boolean isOpen() {
		return this.layout.running() == null && this.answers.derive() == Derive.ALL;
	}

	/** The hosts as they were sent. */
	public List<?> listedHosts() {
		return hosts(this.fields);
	}

	private static List<?> hosts(Map<String, Object> fields) {
		return (fields.get("hosts") instanceof List<?> list) ? list : List.of();
	}

	/** Returns a copy with some answers replaced on the user's behalf. */
	public Intent answering(Map<String, String> change) {
		return with(this.answers.adjusted(change));
	}

	public Intent with(Answers other) {
		return new Intent(other, this.layout, this.fields, this.substitutes, this.mirrorsStandby, this.notices);
	}

	public Intent with(AskedLayout other) {
		return new Intent(this.answers, other, this.fields, this.substitutes, this.mirrorsStandby, this.notices);
	}

	public Intent substituting(String question, String suggested, String instead) {
		List<Substitute> all = new ArrayList<>(this.substitutes);
		all.add(new Substitute(question, suggested, instead));
		return new Intent(this.answers, this.layout, this.fields, all, this.mirrorsStandby, this.notices);
	}

	public Intent withMirroredStandby() {
		return new Intent(this.answers, this.layout, this.fields, this.substitutes, true, this.notices);
	}

	public Intent noting(Finding notice) {
		return new Intent(this.answers, this.layout, this.fields, this.substitutes, this.mirrorsStandby,
				Stream.concat(this.notices.stream(), Stream.of(notice)).toList());
	}

}
