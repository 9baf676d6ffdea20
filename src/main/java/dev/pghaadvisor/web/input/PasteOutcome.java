package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.hosts.PastedHosts;

/**
 * What the text in the paste box does to the rows.
 *
 * @param sheet the rows afterwards. They stay as they are while the text leaves a doubt
 * @param notes what was skipped or added, one sentence each
 * @param questions what the text leaves open
 * @param settling the label of the button that uses a doubtful text, or empty
 * @param undo the value of the button that brings replaced rows back, or empty
 */
public record PasteOutcome(HostSheet sheet, List<Message> notes, List<InputError> questions, Message settling,
		String undo) {

	/** The value of the button that uses a doubtful text as it is. */
	static final String SETTLE = "paste";

	/** The button whose value has the fields that a paste replaced. */
	static final String UNDO = "undoPaste";

	/** The fields that a paste can change. */
	static final String REPLACED = "(hosts|standby)(\\[.*|Suggested|Later)|backupHost.*|ssh(User|Port)|vip|keptHost";

	public PasteOutcome {
		notes = List.copyOf(notes);
		questions = List.copyOf(questions);
	}

	static PasteOutcome none(HostSheet sheet) {
		return new PasteOutcome(sheet, List.of(), List.of(), Message.NONE, "");
	}

	static PasteOutcome unreadable(HostSheet sheet, IllegalArgumentException ex) {
		InputError question = new InputError(PastedHosts.FIELD, InvalidInputException.reasonOf(ex),
				List.of(Message.of("valid.host-lines")));
		return new PasteOutcome(sheet, List.of(), List.of(question), Message.NONE, "");
	}

	/**
	 * @param byPosition the roles that the advisor gives a number of hosts
	 */
	static PasteOutcome of(PastedHosts pasted, HostSheet sheet, ClusterPlan advised, boolean running,
			IntFunction<List<Set<Role>>> byPosition) {
		HostSheet copy = HostSheet.copyOf(sheet);
		copy.typed().remove(PastedHosts.FIELD);
		PastedRows rows = new PastedRows(pasted, advised, copy.typed(), running);
		boolean adds = rows.onlyAddsTo(sheet);
		HostSheet filled = adds ? rows.addedTo(copy)
				: rows.into(copy.first(), copy.second(), byPosition).withSharedSsh();
		if (!rows.doubts().isEmpty() && !SETTLE.equals(sheet.text(HostSheet.EDIT))) {
			return new PasteOutcome(sheet, List.of(), rows.doubts(),
					Message.of(pasted.doubt().isEmpty() ? "hosts.settle-addresses" : "hosts.settle-clusters"), "");
		}
		if (sheet.isEmpty()) {
			return new PasteOutcome(filled, rows.notes(), rows.questions(), Message.NONE, "");
		}
		List<Message> notes = new ArrayList<>(rows.notes());
		notes.addAll(adds ? List.of() : leftOver(sheet, pasted));
		Map<String, String> before = new LinkedHashMap<>(new EnteredFields(sheet).all());
		before.keySet().removeIf((name) -> !name.matches(REPLACED));
		return new PasteOutcome(filled, notes, rows.questions(), Message.NONE, GivenAnswers.link("/", before));
	}

	/** What stays from the hosts that a list has replaced. */
	private static List<Message> leftOver(HostSheet sheet, PastedHosts pasted) {
		String user = sheet.text(InventoryFields.HOST_SSH_USER.id());
		boolean keepsBackupHost = sheet.hasBackupHost()
				&& pasted.hosts().stream().noneMatch((host) -> host.roles().contains(Role.PGBACKREST));
		boolean keepsUser = !user.isBlank() && pasted.hosts()
			.stream()
			.anyMatch((host) -> !host.fields().containsKey(InventoryFields.HOST_SSH_USER.id()));
		return Stream
			.of(Message.of("hosts.kept-backup-host", Printable.of(sheet.text(InventoryFields.BACKUP_HOST_ADDRESS.id())))
				.when(keepsBackupHost), Message.of("hosts.kept-ssh-user", Printable.of(user)).when(keepsUser))
			.filter((note) -> !note.isEmpty())
			.toList();
	}

}
