package dev.pghaadvisor.web.input;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.util.StringUtils;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.HostRequest;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StandbyHosts;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.StandbySize;
import dev.pghaadvisor.yaml.PlainText;

/**
 * What stands on step three, as it was typed. Every edit returns a new form.
 *
 * @param values the fields outside the rows, including the paste box
 * @param first the rows of the first site
 * @param second the rows of the second site
 */
public record PostedForm(FormValues values, SiteRows first, SiteRows second, Press press) {

	/** Sent by the page's form, where an empty field takes its default. */
	public static final String ROWS = "hostRows";

	public static final String LATER = "standbyLater";

	/** Entered once for all hosts. */
	public static final List<InventoryField<?>> SHARED = List.of(InventoryFields.HOST_SSH_USER,
			InventoryFields.HOST_SSH_PORT);

	static PostedForm read(FormValues posted) {
		PostedForm form = new PostedForm(posted.without(FormWriter::writesRows), SiteRows.read(SiteRows.FIRST, posted),
				SiteRows.read(SiteRows.SECOND, posted), Press.in(posted));
		return form.withBackupsOn((row) -> HostRequest.of(form.first.rows().get(row).values()).isWitnessWithBackups());
	}

	/** Shows the fields of a link, a stored report or an answers.yaml as rows. */
	static PostedForm of(FormValues fields, ClusterPlan plan) {
		PostedForm form = read(fields);
		List<Set<Role>> planned = plan.shape().nodes().roles();
		List<HostRow> old = form.first.rows();
		SiteRows first = form.first.with(form.first.positions()
			.mapToObj((index) -> old.get(index).has(StatedRoles.FIELD) ? old.get(index)
					: old.get(index).with((index < planned.size()) ? planned.get(index) : Set.of(Role.POSTGRESQL)))
			.toList());
		if (old.isEmpty() || plan.advice().given().isEmpty()) {
			first = first.following(planned);
		}
		boolean later = OtherSite.isWanted(plan) && OtherSite.of(plan).isEmpty();
		return (later ? form.with(LATER, "yes") : form).with(first, form.second).withStandbyOf(plan).withSharedSsh();
	}

	PostedForm with(FormValues others) {
		return new PostedForm(others, this.first, this.second, this.press);
	}

	PostedForm with(String field, String value) {
		return with(this.values.with(field, value));
	}

	PostedForm without(String... fields) {
		return with(this.values.without(fields));
	}

	PostedForm with(SiteRows firstSite, SiteRows secondSite) {
		return new PostedForm(this.values, firstSite, secondSite, this.press);
	}

	PostedForm mapSites(UnaryOperator<SiteRows> edit) {
		return with(edit.apply(this.first), edit.apply(this.second));
	}

	/** A row has no box for pgBackRest, so the backup host's name points to the row. */
	PostedForm withBackupsOn(IntPredicate keepsBackups) {
		return this.first.positions()
			.filter(keepsBackups)
			.mapToObj((row) -> withBackupHost(Map.of("name", this.first.nameInFiles(row))))
			.reduce(this, (_, last) -> last);
	}

	/** Copies a machine to the backup host's fields. */
	PostedForm withBackupHost(Map<String, String> host) {
		Map<String, String> fields = new LinkedHashMap<>();
		InventoryFields.OF_BACKUP_HOST
			.forEach((field, ofHost) -> fields.put(field.id(), host.getOrDefault(ofHost.id(), "")));
		return with(this.values.with(FormValues.of(fields)));
	}

	/** Applies the buttons that decide how the rows are then fitted to the answers. */
	PostedForm withChosenRoles(boolean running) {
		if (this.press instanceof Press.AsBackupHost(String key) && this.first.positionOf(key) >= 0
				&& !hasBackupHost()) {
			HostRow row = this.first.rows().get(this.first.positionOf(key));
			return new PostedForm(this.values, this.first, this.second, new Press.Remove(key))
				.withBackupHost(row.values());
		}
		return (this.press == Press.Edit.REASSIGN_ROLES && !running) ? mapSites(SiteRows::withoutOwnRoles) : this;
	}

	/** Applies the buttons that add or remove a row. */
	PostedForm pressed(Shape advised) {
		boolean backupRow = !this.second.rows().isEmpty() && advised.addOns().backupHost();
		return with(this.first.pressed(this.press), this.second.pressed(this.press).withBackupRow(backupRow));
	}

	public boolean hasBackupHost() {
		return this.values.isFilled(InventoryFields.BACKUP_HOST_ADDRESS.id());
	}

	boolean hasRolesOf(PostedForm other) {
		return this.first.layout().equals(other.first.layout()) && this.second.layout().equals(other.second.layout());
	}

	boolean isUntouched() {
		return this.first.isUntouched() && this.second.isUntouched();
	}

	/**
	 * Moves the lines of standbyHosts into rows, and adds the rows that the answers call
	 * for.
	 */
	PostedForm withStandbyOf(ClusterPlan plan) {
		List<Set<Role>> roles = standbyRoles(plan);
		if (roles.isEmpty()) {
			return with(this.first, this.second.with(List.of()));
		}
		SiteRows rows = this.second.following(roles);
		List<HostRow> listed = listed(plan.shape());
		return (listed.isEmpty() ? this : without(InventoryFields.STANDBY_HOSTS.id())).with(this.first,
				(listed.isEmpty() ? rows : rows.with(listed)).withBackupRow(plan.shape().addOns().backupHost()));
	}

	/** A running cluster's rows keep their places, so none is set aside. */
	PostedForm following(ClusterPlan plan) {
		return with(this.first.following(plan.shape().nodes().roles()), this.second).withStandbyOf(plan);
	}

	/** Returns no roles if the answers call for no standby. */
	static List<Set<Role>> standbyRoles(ClusterPlan plan) {
		return (OtherSite.isWanted(plan) && OtherSite.isPossible(plan.shape()))
				? plan.advice().settings().value(StandbySize.CHOICE).beside(plan.shape().nodes()).roles() : List.of();
	}

	private List<HostRow> listed(Shape shape) {
		try {
			List<HostRow> rows = text(InventoryFields.STANDBY_HOSTS.id()).lines()
				.map(PlainText::of)
				.filter((line) -> !line.isEmpty() && !line.startsWith("#"))
				.limit(SiteRows.MOST + 1L)
				.map((line) -> HostRow.of("", StandbyHosts.fields(line)))
				.toList();
			List<Set<Role>> roles = StandbyHosts.byPosition(shape, rows.size());
			return IntStream.range(0, (rows.size() > SiteRows.MOST) ? 0 : rows.size())
				.mapToObj((index) -> (rows.get(index).has(StatedRoles.FIELD) || roles.isEmpty()) ? rows.get(index)
						: rows.get(index).with(roles.get(index)))
				.toList();
		}
		catch (IllegalArgumentException ex) {
			// The text stays in its box, and the inventory names the faulty line.
			return List.of();
		}
	}

	/** Shows an SSH user or port once if every host has the same. */
	PostedForm withSharedSsh() {
		PostedForm form = this;
		for (InventoryField<?> field : SHARED) {
			Set<String> typed = all().filter((row) -> !row.isBlank())
				.map((row) -> row.value(field.id()))
				.collect(Collectors.toCollection(HashSet::new));
			if (hasBackupHost()) {
				typed.add(text(ofBackupHost(field)));
			}
			if (typed.size() == 1 && !typed.contains("")) {
				form = form.with(field.id(), typed.iterator().next())
					.without(ofBackupHost(field))
					.mapSites((site) -> site.map((row) -> row.with(field.id(), "")));
			}
		}
		return form;
	}

	public static String ofBackupHost(InventoryField<?> field) {
		return "backupHost" + StringUtils.capitalize(field.id());
	}

	public String text(String name) {
		return this.values.text(name);
	}

	private Stream<HostRow> all() {
		return Stream.concat(this.first.rows().stream(), this.second.rows().stream());
	}

	/**
	 * Returns whether no host has a name or an address yet, which asks for example files.
	 */
	public boolean isEmpty() {
		String backupName = text(InventoryFields.BACKUP_HOST_NAME.id());
		// A witness that keeps the backups lends its default name to that field.
		boolean named = !backupName.isBlank()
				&& this.first.positions().mapToObj(this.first::nameInFiles).noneMatch(backupName::equals);
		return all().allMatch(HostRow::isBlank) && !hasBackupHost() && !named;
	}

	/** The sites that the files will have. */
	public List<SiteRows> sites() {
		return (this.second.rows().isEmpty() || this.values.has(LATER)) ? List.of(this.first)
				: List.of(this.first, this.second);
	}

}
