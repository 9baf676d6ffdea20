package dev.pghaadvisor.advice.intent;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;

/**
 * A request with its answers and its layout in types.
 *
 * @param notices what was assumed or kept while the request was read
 */
public record ParsedRequest(Answers answers, AskedLayout layout, InventoryRequest inventory, List<Finding> notices) {

	public ParsedRequest {
		notices = List.copyOf(notices);
	}

	/**
	 * @throws InvalidInventoryException if a role, the size or the entry point is invalid
	 */
	public static ParsedRequest of(Answers answers, InventoryRequest asked) {
		InventoryRequest inventory = StatedRoles.checked(asked);
		AskedCluster cluster = AskedCluster.read(asked);
		AskedLayout layout = new AskedLayout(cluster, inventory.hosts(), inventory.namesExistingEtcd(),
				inventory.asksFor(Design.FULL));
		return new ParsedRequest(StatedSize.answering(answers, cluster, StatedSize.in(asked)), layout, inventory,
				List.of());
	}

	/** Returns whether the advisor chooses the layout, the hardware and the interface. */
	public boolean isNew() {
		return !this.layout.cluster().isRecorded();
	}

	/** Returns whether the answers are a cluster's whole record. */
	public boolean isSettled() {
		return this.answers.isRecorded() || !isNew() && this.answers.isComplete();
	}

	/** Returns a copy with some answers replaced on the user's behalf. */
	public ParsedRequest answering(Map<String, String> change) {
		return with(this.answers.adjusted(change));
	}

	public ParsedRequest with(Answers other) {
		return new ParsedRequest(other, this.layout, this.inventory, this.notices);
	}

	public ParsedRequest noting(Finding notice) {
		return new ParsedRequest(this.answers, this.layout, this.inventory,
				Stream.concat(this.notices.stream(), Stream.of(notice)).toList());
	}

}
