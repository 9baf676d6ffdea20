package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StandbyHosts;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.AnswerSource;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.hosts.PastedHost;
import dev.pghaadvisor.web.hosts.PastedHosts;

/** Spreads pasted hosts over the rows of both sites and the backup host. */
final class PastedRows {

	private static final Pattern CLOUD_ZONE = Pattern.compile("[a-z]{2}-[a-z]+-[0-9][a-z]|[a-z]+-[a-z]+[0-9]-[a-f]");

	private final PastedHosts pasted;

	private final ClusterPlan usual;

	private final boolean running;

	private final List<Message> notes;

	private final List<InputError> questions = new ArrayList<>();

	private final List<InputError> doubts = new ArrayList<>();

	/** The form so far. */
	private PostedForm form;

	PastedRows(PastedHosts pasted, ClusterPlan usual, PostedForm form, boolean running) {
		this.running = running;
		this.pasted = pasted;
		this.usual = usual;
		this.form = form.without(PastedHosts.FIELD);
		this.notes = new ArrayList<>(pasted.skipped());
	}

	List<Message> notes() {
		return this.notes.stream().distinct().toList();
	}

	List<InputError> questions() {
		return this.questions;
	}

	/**
	 * The questions that keep the text in its box, because no row could ask them again.
	 */
	List<InputError> doubts() {
		return this.doubts;
	}

	/**
	 * Returns whether the text is too short to replace the hosts that are already there.
	 */
	boolean onlyAdds() {
		List<HostRow> rows = this.form.first().rows();
		long blank = rows.stream().filter(HostRow::isBlank).count();
		long members = this.pasted.hosts().stream().filter((host) -> !host.isBackupHost()).count();
		return members == 0 || blank < rows.size() && (members <= blank || members < Math.min(3, rows.size()));
	}

	/** A host completes its own row, or else fills an empty or a new one. */
	PostedForm added() {
		SiteRows site = this.form.first();
		for (PastedHost host : this.pasted.hosts().stream().filter((one) -> !one.isBackupHost()).toList()) {
			int index = site.placeOf(host);
			site = (index < site.rows().size()) ? site : site.pressed(new Press.Add(site.prefix()));
			site = site.completing(index, host);
			ask(host, site.name(index));
		}
		backups(this.pasted.hosts().stream().filter(PastedHost::isBackupHost).toList(), new ArrayList<>());
		doubtClusters();
		virtualIp(this.pasted.hosts());
		return this.form.with(site, this.form.second());
	}

	private void doubtClusters() {
		if (!this.pasted.doubt().isEmpty()) {
			this.doubts
				.add(new InputError(PastedHosts.FIELD, this.pasted.doubt(), List.of(Message.of("hosts.one-cluster"))));
		}
	}

	private void ask(PastedHost host, String row) {
		if (!host.question().isEmpty()) {
			List<Message> valid = List.of(Message.of("valid.cluster-address"));
			this.doubts.add(new InputError(PastedHosts.FIELD,
					Message.of("hosts.of-host", host.title(), host.question()), valid));
			this.questions.add(new InputError(row + ".address", host.question(), valid));
		}
		else if (host.fields().getOrDefault("address", "").isEmpty()) {
			this.questions.add(new InputError(row + ".address", Message.of("hosts.no-pasted-address"), List.of()));
		}
		if (host.isUnclear()) {
			this.questions.add(new InputError(row + "." + StatedRoles.FIELD,
					Message.of("hosts.unclear-role", host.unclear()), List.of()));
		}
	}

	/**
	 * @param byPosition the roles that the advisor gives a number of hosts
	 */
	PostedForm replaced(IntFunction<List<Set<Role>>> byPosition) {
		SiteRows first = this.form.first();
		SiteRows second = this.form.second();
		List<PastedHost> hosts = new ArrayList<>();
		List<PastedHost> backups = new ArrayList<>();
		this.pasted.hosts().forEach((host) -> (host.isBackupHost() ? backups : hosts).add(host));
		if (backups.isEmpty() && !this.pasted.stated() && takesBackupHost()
				&& hosts.stream().noneMatch(PastedHost::isUnclear)
				&& hosts.size() == first.members().size() + second.members().size() + 1 && !this.form.hasBackupHost()) {
			backups.add(hosts.removeLast());
		}
		// With a witness, two servers are one cluster and need no standby.
		boolean joined = this.usual.shape().single()
				&& hosts.stream().anyMatch((host) -> host.roles().contains(Role.PGBACKREST));
		if (joined) {
			this.form = this.form.with(PostedForm.LATER, "yes");
		}
		List<PastedHost> elsewhere = (joined || second.rows().isEmpty()) ? List.of()
				: elsewhere(hosts, first.members().size());
		hosts.removeIf((host) -> elsewhere.stream().anyMatch((other) -> other == host));
		// An unclear row can still leave, so it must not use up one of etcd's places.
		hosts.sort(Comparator.comparing(PastedHost::isUnclear));
		List<HostRow> standby = new ArrayList<>(
				elsewhere.isEmpty() ? second.members() : rows(second, elsewhere, (count) -> (count == 1 || count == 3)
						? StandbyHosts.byPosition(this.usual.shape(), count) : byPosition.apply(count)));
		backups(backups, standby);
		second.rows().stream().filter(HostRow::isBackup).forEach(standby::add);
		if (elsewhere.isEmpty()) {
			doubtClusters();
		}
		virtualIp(hosts);
		List<HostRow> rows = rows(first, hosts, byPosition);
		boolean proposed = !this.pasted.stated() && this.pasted.hosts().stream().noneMatch(PastedHost::isUnclear);
		IntPredicate keepsBackups = (row) -> row < hosts.size() && hosts.get(row).roles().contains(Role.PGBACKREST);
		IntStream.range(0, hosts.size())
			.filter(keepsBackups)
			.forEach((row) -> this.notes.add(note(hosts.get(row), this.usual.shape().addOns().backupHost())));
		PostedForm filled = this.form.with(first.with(rows), second.with(standby)).withBackupsOn(keepsBackups);
		return (proposed ? filled.mapSites(SiteRows::asProposed) : filled).withSharedSsh();
	}

	/** A pasted backup host replaces the witness, unless the user chose the witness. */
	private boolean takesBackupHost() {
		return this.usual.shape().extraBackupHost() || this.usual.shape().backupsOnWitness()
				&& this.usual.advice().answers().answer("backups").source() == AnswerSource.DERIVED;
	}

	private static Message note(PastedHost backup, boolean used) {
		return Message.of(used ? "hosts.backup-host" : "hosts.unused-backup-host", backup.title());
	}

	/**
	 * The second site's hosts have another site name or subnet than the first host, or
	 * else come last.
	 */
	private static List<PastedHost> elsewhere(List<PastedHost> hosts, int inFirst) {
		List<Function<PastedHost, String>> places = List.of((host) -> host.fields().getOrDefault("site", ""),
				(host) -> host.fields().getOrDefault("address", "").replaceFirst("[.][^.]*$", ""));
		for (Function<PastedHost, String> place : places) {
			if (hosts.stream().map(place).distinct().count() == 2) {
				return hosts.stream().filter((host) -> !place.apply(host).equals(place.apply(hosts.get(0)))).toList();
			}
		}
		return hosts.stream().skip(inFirst).toList();
	}

	private List<HostRow> rows(SiteRows site, List<PastedHost> hosts, IntFunction<List<Set<Role>>> byPosition) {
		List<Set<Role>> roles = roles(site, hosts, byPosition);
		List<HostRow> rows = new ArrayList<>();
		for (PastedHost host : hosts) {
			ask(host, site.name(rows.size()));
			rows.add(site.rowFor(host, rows.size()).with(host.isUnclear() ? Set.of() : roles.get(rows.size())));
		}
		roles.stream().skip(hosts.size()).map(HostRow::empty).forEach(rows::add);
		return rows;
	}

	private List<Set<Role>> roles(SiteRows site, List<PastedHost> hosts, IntFunction<List<Set<Role>>> byPosition) {
		List<Set<Role>> shown = site.members().stream().map(HostRow::roles).toList();
		boolean existingEtcd = this.usual.shape().hasExistingEtcd();
		if (hosts.size() == 1 && (site.isSecond() || shown.size() == 1)) {
			return Footprint.SIMPLE_1.nodes().roles();
		}
		// Too few hosts for a cluster leave the other rows empty.
		if (!this.pasted.stated()
				&& (hosts.size() == shown.size() || hosts.size() < Math.min(existingEtcd ? 2 : 3, shown.size()))) {
			return shown;
		}
		return new RoleProposal((this.pasted.stated() || existingEtcd) ? List.of() : byPosition.apply(hosts.size()),
				this.usual.shape(), this.running)
			.complete(this.pasted.stated() ? hosts : hosts.stream().map((host) -> host.with(Set.of())).toList(),
					this.notes);
	}

	private void backups(List<PastedHost> backups, List<HostRow> standby) {
		int wanted = !takesBackupHost() ? 0 : standby.isEmpty() ? 1 : 2;
		for (int index = 0; index < backups.size(); index++) {
			PastedHost backup = backups.get(index);
			this.notes.add(note(backup, index < wanted));
			if (index == 0) {
				this.form = this.form.withBackupHost(backup.fields());
			}
			else if (index < wanted) {
				standby.add(new HostRow("", backup.fields(), HostRow.BACKUP));
			}
		}
	}

	private void virtualIp(List<PastedHost> hosts) {
		boolean wanted = this.usual.shape().entry() == ClientAccess.KEEPALIVED;
		if (wanted && !this.pasted.vip().isEmpty() && !this.form.values().isFilled(InventoryFields.VIP.id())) {
			this.form = this.form.with(InventoryFields.VIP.id(), this.pasted.vip());
			this.notes.add(Message.of("hosts.pasted-vip"));
		}
		else if (!this.pasted.vip().isEmpty() && !this.pasted.vip().equals(this.form.text(InventoryFields.VIP.id()))) {
			this.notes.add(Message.of("hosts.pasted-vip-unused", this.pasted.vip()));
		}
		if (wanted && hosts.stream()
			.anyMatch((host) -> CLOUD_ZONE.matcher(host.fields().getOrDefault("site", "")).matches())) {
			this.notes.add(0, Message.of("hosts.cloud-zones"));
		}
	}

}
