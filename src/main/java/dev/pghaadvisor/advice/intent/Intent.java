package dev.pghaadvisor.advice.intent;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;

/**
 * A request with its answers and its layout in types.
 *
 * @param fields the inventory, which can only be parsed once the layout is known
 * @param suggestsHardware whether omitted RAM, cores and WAL space follow the workload
 * @param notices what was assumed or kept while the request was read
 */
public record Intent(Answers answers, AskedLayout layout, Map<String, Object> fields, boolean suggestsHardware,
		Set<Kept> kept, List<Finding> notices) {

	/** What the plan keeps, because the request's cluster might already have it. */
	public enum Kept {

		/** Config files need no repository for backups. */
		NO_REPOSITORY,

		/** An example standby has a counterpart for every host. */
		MIRRORED_STANDBY,

		/** Quorum commit is suggested without strict mode. */
		PLAIN_QUORUM,

		/**
		 * The watchdog, the mode and the replica lag are suggested as they used to be.
		 */
		SUGGESTIONS,

		/** The replication mode stays, even where quorum commit is suggested. */
		REPLICATION

	}

	public Intent {
		fields = Collections.unmodifiableMap(fields);
		kept = Set.copyOf(kept);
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
		boolean saysFull = fields.get(Built.DESIGN) instanceof String text
				&& text.strip().equalsIgnoreCase(Design.FULL.id());
		boolean wantsAdvice = Built.asksForDesign(fields) && (saysFull || Built.chosen(fields).isEmpty());
		// A running cluster keeps the hardware that its files were tuned for.
		boolean suggests = answers.derive() != Derive.NONE && !Built.isIn(fields);
		return new Intent(StatedSize.answering(answers, fields),
				new AskedLayout(hosts, stated.existingEtcd(), Built.read(fields),
						new DesignWish(Built.chosen(fields), false), saysFull, wantsAdvice),
				fields, suggests, Set.of(), List.of());
	}

	private static String label(Object host) {
		Map<?, ?> fields = (host instanceof Map<?, ?> given) ? given : Map.of();
		String address = Objects.toString(fields.get("address"), "");
		return HostName.find(Objects.toString(fields.get("name"), ""))
			.map(HostName::value)
			.orElse(Ipv4Address.isOne(address) ? address : "");
	}

	/** Returns whether the request asks for today's advice, as the pages do. */
	public boolean isNew() {
		return !Built.isIn(this.fields) && (this.answers.derive() == Derive.ALL || Built.asksForDesign(this.fields));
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
		return new Intent(this.answers.adjusted(change), this.layout, this.fields, this.suggestsHardware, this.kept,
				this.notices);
	}

	public Intent with(AskedLayout other) {
		return new Intent(this.answers, other, this.fields, this.suggestsHardware, this.kept, this.notices);
	}

	public Intent keeping(Kept more) {
		return new Intent(this.answers, this.layout, this.fields, this.suggestsHardware,
				EnumSet.of(more, this.kept.toArray(Kept[]::new)), this.notices);
	}

	public Intent noting(Finding notice) {
		return new Intent(this.answers, this.layout, this.fields, this.suggestsHardware, this.kept,
				Stream.concat(this.notices.stream(), Stream.of(notice)).toList());
	}

}
