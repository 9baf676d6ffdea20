package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.web.hosts.PastedHost;

import org.springframework.util.MultiValueMap;

/**
 * The rows of one site.
 *
 * @param prefix the start of their fields' names
 * @param suggested the {@link #layout()} that the answers call for. If the user has
 * another number of hosts, a slash and the layout that we proposed for those follow. Rows
 * that still have either layout follow the answers
 */
public record SiteRows(String prefix, List<HostRow> rows, String suggested) {

	static final String FIRST = "hosts";

	static final String SECOND = "standby";

	static final int MOST = 50;

	static SiteRows read(String prefix, MultiValueMap<String, String> typed) {
		return new SiteRows(prefix, TypedInventory.rows(prefix, typed).stream().limit(MOST).map(HostRow::of).toList(),
				Objects.toString(typed.getFirst(prefix + "Suggested"), ""));
	}

	SiteRows with(List<HostRow> others) {
		return new SiteRows(this.prefix, others, this.suggested);
	}

	/** The hosts without a second site's backup host. */
	public List<HostRow> members() {
		return this.rows.stream().filter((row) -> !row.isBackup()).toList();
	}

	String layout() {
		return members().stream().map((row) -> String.join("+", row.roleIds())).collect(Collectors.joining(" "));
	}

	boolean lacksEtcd() {
		return members().stream().noneMatch((row) -> row.roles().contains(Role.ETCD));
	}

	boolean isUntouched() {
		return isSuggested() && this.rows.stream()
			.allMatch((row) -> row.values().keySet().stream().filter(row::has).allMatch(StatedRoles.FIELD::equals));
	}

	public boolean isSuggested() {
		return members().isEmpty() || layout().equals(advised());
	}

	/** Returns whether the user has set no role, even if rows were added or removed. */
	public boolean followsAnswers() {
		return isSuggested() || this.suggested.equals(asProposed().suggested);
	}

	private String advised() {
		return this.suggested.split("/", -1)[0];
	}

	/** Marks the rows' roles as ours. */
	SiteRows asProposed() {
		return new SiteRows(this.prefix, this.rows, isSuggested() ? advised() : advised() + "/" + layout());
	}

	/** Gives up the rows' roles, so that {@link #filling} assigns them again. */
	SiteRows withoutOwnRoles() {
		return new SiteRows(this.prefix, this.rows, "").asProposed();
	}

	private boolean wasLaidOutFor(List<Set<Role>> roles) {
		return with(roles.stream().map(HostRow::empty).toList()).layout().equals(advised());
	}

	/**
	 * Gives the rows these roles, unless the user chose others or filled in more rows.
	 */
	SiteRows following(List<Set<Role>> roles) {
		if (!isSuggested() && wasLaidOutFor(roles)) {
			return this;
		}
		List<HostRow> old = members();
		List<HostRow> laid = IntStream.range(0, roles.size())
			.mapToObj(
					(index) -> ((index < old.size()) ? old.get(index) : HostRow.empty(Set.of())).with(roles.get(index)))
			.toList();
		boolean follows = isSuggested() && old.stream().skip(roles.size()).allMatch(HostRow::isBlank);
		return new SiteRows(this.prefix, follows ? withMembers(laid).rows : this.rows, with(laid).layout());
	}

	/**
	 * Lays out these roles, unless the user chose others. A host keeps its job if the new
	 * layout has it.
	 * @param spare supplies the missing rows, and receives those that are left over
	 */
	SiteRows filling(List<Set<Role>> advised, List<HostRow> spare) {
		boolean unchanged = wasLaidOutFor(advised);
		if (!followsAnswers() || !isSuggested() && unchanged) {
			return following(advised);
		}
		List<Set<Role>> roles = isSuggested() ? advised : withReplicas(advised);
		spare.addAll(0, members());
		List<Optional<HostRow>> sameJob = new ArrayList<>();
		for (Set<Role> wanted : roles) {
			sameJob.add(take(spare, (row) -> job(row.roles()).equals(job(wanted))));
		}
		List<HostRow> laid = new ArrayList<>();
		for (Set<Role> wanted : roles) {
			Optional<HostRow> same = sameJob.get(laid.size());
			// In a new layout, no row stays empty while an address is left over.
			Optional<HostRow> host = same.filter((row) -> unchanged || !row.isBlank())
				.or(() -> take(spare, (row) -> !row.isBackup() && !row.isBlank()))
				.or(() -> same);
			laid.add(host.orElse(HostRow.empty(wanted)).with(wanted));
		}
		return new SiteRows(this.prefix, withMembers(laid).rows, with(laid.subList(0, advised.size())).layout())
			.asProposed();
	}

	/**
	 * The user's further hosts become replicas, unless the answers limit the cluster to
	 * fewer than three.
	 */
	private List<Set<Role>> withReplicas(List<Set<Role>> advised) {
		List<Set<Role>> roles = new ArrayList<>(advised);
		boolean grows = advised.stream().filter((host) -> host.contains(Role.POSTGRESQL)).count() >= 3;
		while (grows && roles.size() < members().size()) {
			roles.add(Set.of(Role.POSTGRESQL));
		}
		return roles;
	}

	/** Lets two machines change places, while each row keeps its roles. */
	SiteRows swapping(int one, int other) {
		List<HostRow> swapped = new ArrayList<>(this.rows);
		swapped.set(one, this.rows.get(other).with(this.rows.get(one).roles()));
		swapped.set(other, this.rows.get(one).with(this.rows.get(other).roles()));
		return with(swapped);
	}

	private static Optional<Role> job(Set<Role> roles) {
		return Stream.of(Role.POSTGRESQL, Role.HAPROXY, Role.ETCD).filter(roles::contains).findFirst();
	}

	private static Optional<HostRow> take(List<HostRow> rows, Predicate<HostRow> fits) {
		Optional<HostRow> first = rows.stream().filter(fits).findFirst();
		first.ifPresent(rows::remove);
		return first;
	}

	boolean hasAddressOf(HostRow other) {
		return other.has("address")
				&& this.rows.stream().anyMatch((row) -> row.value("address").equals(other.value("address")));
	}

	/**
	 * The row with a host's address or name, or else an empty row, or else the next one.
	 */
	int placeOf(HostRow host) {
		Predicate<HostRow> same = (row) -> Stream.of("address", "name")
			.anyMatch((id) -> host.has(id) && row.value(id).strip().equalsIgnoreCase(host.value(id)));
		return Stream.of(same, HostRow::isBlank)
			.flatMap((fits) -> IntStream.range(0, this.rows.size())
				.filter((index) -> fits.test(this.rows.get(index)))
				.boxed())
			.findFirst()
			.orElse(Math.min(this.rows.size(), MOST - 1));
	}

	/** A row keeps the values and roles that the text doesn't state. */
	SiteRows completing(int index, PastedHost host) {
		HostRow row = this.rows.get(index);
		for (Map.Entry<String, String> field : host.fields().entrySet()) {
			row = field.getValue().isEmpty() ? row : row.with(field.getKey(), field.getValue());
		}
		List<HostRow> all = new ArrayList<>(this.rows);
		all.set(index, (host.roles().isEmpty() && !host.isUnclear()) ? row : row.with(host.roles()));
		return with(all);
	}

	/** The rows as form fields. */
	Map<String, String> fields() {
		Map<String, String> fields = new LinkedHashMap<>();
		for (int index = 0; index < this.rows.size(); index++) {
			HostRow row = this.rows.get(index);
			String start = name(index) + ".";
			// Even an empty name marks a row.
			fields.put(start + "name", "");
			row.values()
				.keySet()
				.stream()
				.filter(row::has)
				.sorted()
				.forEach((id) -> fields.put(start + id, row.value(id)));
			fields.put(start + StatedRoles.FIELD, String.join(", ", row.roleIds()));
		}
		return fields;
	}

	private SiteRows withMembers(List<HostRow> members) {
		return with(Stream.concat(members.stream(), this.rows.stream().filter(HostRow::isBackup)).toList());
	}

	/** Ends the list with one row for a backup host, or with none. */
	SiteRows withBackupRow(boolean wanted) {
		return with(
				Stream
					.concat(members().stream(),
							Stream
								.concat(this.rows.stream().filter(HostRow::isBackup),
										Stream.of(HostRow.empty(HostRow.BACKUP)))
								.limit(wanted ? 1 : 0))
					.toList());
	}

	/**
	 * Applies a button, whose value is this prefix to add a row, or a row's name to
	 * remove it.
	 */
	SiteRows edited(String button) {
		List<HostRow> old = members();
		List<HostRow> left = new ArrayList<>(IntStream.range(0, old.size())
			.filter((index) -> !name(index).equals(button))
			.mapToObj(old::get)
			.toList());
		if (this.prefix.equals(button) && left.size() < MOST) {
			left.add(HostRow.empty(rolesOfNewRow()));
		}
		if (left.size() == 1 && old.size() > 1) {
			left.set(0, left.get(0).with(Set.of(Role.POSTGRESQL, Role.ETCD)));
		}
		return followsAnswers() ? withMembers(left).asProposed() : withMembers(left);
	}

	/** A new row takes the place of one that was removed, or else has a replica. */
	private Set<Role> rolesOfNewRow() {
		List<String> missing = new ArrayList<>(Typed.list(advised()));
		Typed.list(layout()).forEach(missing::remove);
		if (followsAnswers() && !missing.isEmpty() && members().size() < Typed.list(advised()).size()) {
			return HostRow.of(Map.of(StatedRoles.FIELD, missing.get(0))).roles();
		}
		return (members().size() < 3) ? Set.of(Role.POSTGRESQL, Role.ETCD) : Set.of(Role.POSTGRESQL);
	}

	public String name(int index) {
		return this.prefix + "[" + index + "]";
	}

	public boolean isSecond() {
		return this.prefix.equals(SECOND);
	}

	/** The name that a row gets if its field stays empty. */
	public String hostName(int index) {
		String kind = kind(this.rows.get(index));
		long number = this.rows.stream().limit(index + 1L).map(this::kind).filter(kind::equals).count();
		return kind + number + (isSecond() ? "-b" : "");
	}

	/** What the host is for: pg, lb, witness, etcd or backup. */
	public String kind(HostRow row) {
		if (row.roles().equals(Set.of(Role.ETCD))) {
			return (this.rows.stream().filter((other) -> other.roles().equals(row.roles())).count() == 1) ? "witness"
					: "etcd";
		}
		return row.isBackup() ? "backup"
				: (row.roles().contains(Role.HAPROXY) && !row.roles().contains(Role.POSTGRESQL)) ? "lb" : "pg";
	}

	public String exampleAddress(int index) {
		return (isSecond() ? "198.51.100." : "192.0.2.") + (11 + index);
	}

}
