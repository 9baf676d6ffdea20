package dev.pghaadvisor.web.input;

import java.util.ArrayList;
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
 * @param form the rows afterwards. They stay as they are while the text leaves a doubt
 * @param interpreted whether the text was more than a name and an address for each row
 * @param notes what was skipped or added, one sentence each
 * @param questions what the text leaves open
 * @param settling the label of the button that uses a doubtful text, or empty
 * @param undo the value of the button that brings replaced rows back, or empty
 */
public record PasteOutcome(PostedForm form, boolean interpreted, List<Message> notes, List<InputError> questions,
		Message settling, String undo) {

	public PasteOutcome {
		notes = List.copyOf(notes);
		questions = List.copyOf(questions);
	}

	/** Returns whether a paste can change a field. */
	static boolean replaces(String field) {
		return field.matches("(hosts|standby)(\\[.*|Suggested|Later)|backupHost.*|ssh(User|Port)|vip|keptHost");
	}

	/**
	 * @param byPosition the roles that the advisor gives a number of hosts
	 */
	static PasteOutcome of(PostedForm form, ClusterPlan advised, boolean running,
			IntFunction<List<Set<Role>>> byPosition) {
		if (!form.values().isFilled(PastedHosts.FIELD)) {
			return unchanged(form, List.of(), Message.NONE);
		}
		try {
			return of(PastedHosts.read(form.text(PastedHosts.FIELD)), form, advised, running, byPosition);
		}
		catch (IllegalArgumentException ex) {
			return unchanged(form, List.of(new InputError(PastedHosts.FIELD, InvalidInputException.reasonOf(ex),
					List.of(Message.of("valid.host-lines")))), Message.NONE);
		}
	}

	private static PasteOutcome unchanged(PostedForm form, List<InputError> questions, Message settling) {
		return new PasteOutcome(form, false, List.of(), questions, settling, "");
	}

	private static PasteOutcome of(PastedHosts pasted, PostedForm form, ClusterPlan advised, boolean running,
			IntFunction<List<Set<Role>>> byPosition) {
		PastedRows rows = new PastedRows(pasted, advised, form, running);
		boolean adds = rows.onlyAdds();
		PostedForm filled = adds ? rows.added() : rows.replaced(byPosition);
		if (!rows.doubts().isEmpty() && form.press() != Press.Edit.SETTLE_PASTE) {
			return unchanged(form, rows.doubts(),
					Message.of(pasted.doubt().isEmpty() ? "hosts.settle-addresses" : "hosts.settle-clusters"));
		}
		boolean interpreted = !pasted.isPlain() || pasted.hosts().size() != form.first().rows().size();
		if (form.isEmpty()) {
			return new PasteOutcome(filled, interpreted, rows.notes(), rows.questions(), Message.NONE, "");
		}
		List<Message> notes = new ArrayList<>(rows.notes());
		notes.addAll(adds ? List.of() : leftOver(form, pasted));
		Map<String, String> before = new FormWriter(form).all();
		before.keySet().removeIf((name) -> !replaces(name));
		return new PasteOutcome(filled, interpreted, notes, rows.questions(), Message.NONE,
				GivenAnswers.link("/", before));
	}

	/** What stays from the hosts that a list has replaced. */
	private static List<Message> leftOver(PostedForm form, PastedHosts pasted) {
		String user = form.text(InventoryFields.HOST_SSH_USER.id());
		boolean keepsBackupHost = form.hasBackupHost()
				&& pasted.hosts().stream().noneMatch((host) -> host.roles().contains(Role.PGBACKREST));
		boolean keepsUser = !user.isBlank() && pasted.hosts()
			.stream()
			.anyMatch((host) -> !host.fields().containsKey(InventoryFields.HOST_SSH_USER.id()));
		return Stream
			.of(Message.of("hosts.kept-backup-host", Printable.of(form.text(InventoryFields.BACKUP_HOST_ADDRESS.id())))
				.when(keepsBackupHost), Message.of("hosts.kept-ssh-user", Printable.of(user)).when(keepsUser))
			.filter((note) -> !note.isEmpty())
			.toList();
	}

}
