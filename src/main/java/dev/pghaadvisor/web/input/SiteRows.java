package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.web.hosts.PastedHost;

/**
 * The rows of one site.
 *
 * @param prefix the start of their fields' names
 * @param suggested the {@link #layout()} that the answers call for. If the user has
 * another number of hosts, a slash and the layout that we proposed for those follow. Rows
 * that still have either layout follow the answers
 * @param spare the hosts that the answers have no place for
 */
public record SiteRows(String prefix, List<HostRow> rows, String suggested, List<HostRow> spare) {

	static final String FIRST = "hosts";

	static final String SECOND = "standby";

	static final int MOST = 50;

	public SiteRows {
		rows = List.copyOf(rows);
		spare = spare.stream().filter((row) -> !row.isBlank()).toList();
	}

	/** A spare host that the user has typed into a row again is no longer spare. */
	static SiteRows read(String prefix, FormValues posted) {
		SiteRows site = new SiteRows(prefix, rows(prefix, posted), posted.text(prefix + "Suggested"), List.of());
		return site.withSpare(
				rows(UnusedHosts.PREFIX + prefix, posted).stream().filter((row) -> !site.hasAddressOf(row)).toList());
	}

	private static List<HostRow> rows(String prefix, FormValues posted) {
		List<Map<String, String>> hosts = TypedInventory.rows(prefix, posted);
		return IntStream.range(0, Math.min(hosts.size(), MOST))
			.mapToObj((index) -> HostRow.of(name(prefix, index), hosts.get(index)))
			.toList();
	}

	SiteRows with(List<HostRow> others) {
		return new SiteRows(this.prefix, others, this.suggested, this.spare);
	}

	SiteRows withSpare(List<HostRow> others) {
		return new SiteRows(this.prefix, this.rows, this.suggested, others);
	}

	private SiteRows suggesting(String layout) {
		return new SiteRows(this.prefix, this.rows, layout, this.spare);
	}

	SiteRows map(UnaryOperator<HostRow> edit) {
		return with(this.rows.stream().map(edit).toList());
	}

	IntStream positions() {
		return IntStream.range(0, this.rows.size());
	}

	/** Returns -1 if the row is gone. */
	int positionOf(String key) {
		return key.isEmpty() ? -1 : this.rows.stream().map(HostRow::key).toList().indexOf(key);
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
		return isSuggested() && this.rows.stream().allMatch((row) -> row.filled().isEmpty());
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
		return suggesting(isSuggested() ? advised() : advised() + "/" + layout());
	}

	/** Gives up the rows' roles, so that {@link #filling} assigns them again. */
	SiteRows withoutOwnRoles() {
		return suggesting("").asProposed();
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
		return (follows ? withMembers(laid) : this).suggesting(with(laid).layout());
	}

	/**
	 * Lays out these roles, unless the user chose others. A host keeps its job if the new
	 * layout has it. Spare hosts fill the missing rows, and those left over become spare.
	 */
	SiteRows filling(List<Set<Role>> advised) {
		boolean unchanged = wasLaidOutFor(advised);
		if (!followsAnswers() || !isSuggested() && unchanged) {
			return following(advised);
		}
		List<Set<Role>> roles = isSuggested() ? advised : withReplicas(advised);
		List<HostRow> spare = new ArrayList<>(members());
		spare.addAll(this.spare);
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
		return withMembers(laid).withSpare(spare)
			.suggesting(with(laid.subList(0, advised.size())).layout())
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
	int placeOf(PastedHost pasted) {
		HostRow host = HostRow.of("", pasted.fields());
		Predicate<HostRow> same = (row) -> Stream.of("address", "name")
			.anyMatch((id) -> host.has(id) && row.value(id).strip().equalsIgnoreCase(host.value(id)));
		return Stream.of(same, HostRow::isBlank)
			.flatMap((fits) -> positions().filter((index) -> fits.test(this.rows.get(index))).boxed())
			.findFirst()
			.orElse(Math.min(this.rows.size(), MOST - 1));
	}

	/**
	 * A pasted host continues the row with its address, or a row without any in its
	 * place. If the text has no name for it, it keeps that row's.
	 */
	HostRow rowFor(PastedHost host, int place) {
		String address = host.fields().getOrDefault("address", "");
		HostRow old = positions()
			.filter((index) -> this.rows.get(index).has("address")
					? this.rows.get(index).value("address").strip().equals(address) : index == place)
			.mapToObj(this.rows::get)
			.max(Comparator.comparing((row) -> row.has("address")))
			.orElse(HostRow.empty(Set.of()));
		return new HostRow(old.key(), host.fields(), Set.of()).orElse("name", old.value("name"));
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

	private SiteRows withMembers(List<HostRow> members) {
		return with(Stream.concat(members.stream(), this.rows.stream().filter(HostRow::isBackup)).toList());
	}

	/** Ends the list with one row for a backup host, or with none. */
	SiteRows withBackupRow(boolean wanted) {
		HostRow backup = this.rows.stream().filter(HostRow::isBackup).findFirst().orElse(HostRow.empty(HostRow.BACKUP));
		return with(wanted ? Stream.concat(members().stream(), Stream.of(backup)).toList() : members());
	}

	/** Applies a button that adds or removes a row. */
	SiteRows pressed(Press press) {
		List<HostRow> left = new ArrayList<>(members());
		if (press.equals(new Press.Add(this.prefix)) && left.size() < MOST) {
			left.add(HostRow.empty(rolesOfNewRow()));
		}
		if (press instanceof Press.Remove(String key) && left.removeIf((row) -> row.key().equals(key))
				&& left.size() == 1) {
			left.set(0, left.getFirst().with(Set.of(Role.POSTGRESQL, Role.ETCD)));
		}
		return followsAnswers() ? withMembers(left).asProposed() : withMembers(left);
	}

	/** A new row takes the place of one that was removed, or else has a replica. */
	private Set<Role> rolesOfNewRow() {
		List<String> missing = new ArrayList<>(Typed.list(advised()));
		Typed.list(layout()).forEach(missing::remove);
		if (followsAnswers() && !missing.isEmpty() && members().size() < Typed.list(advised()).size()) {
			return HostRow.of("", Map.of(StatedRoles.FIELD, missing.get(0))).roles();
		}
		return (members().size() < 3) ? Set.of(Role.POSTGRESQL, Role.ETCD) : Set.of(Role.POSTGRESQL);
	}

	public String name(int index) {
		return name(this.prefix, index);
	}

	static String name(String prefix, int index) {
		return prefix + "[" + index + "]";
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

	/** The typed name, or else the default. */
	String nameInFiles(int index) {
		return this.rows.get(index).orElse("name", hostName(index)).value("name");
	}

	/** What the host is for: pg, lb, witness, etcd or backup. */
	private String kind(HostRow row) {
		if (row.roles().equals(Set.of(Role.ETCD))) {
			return (this.rows.stream().filter((other) -> other.roles().equals(row.roles())).count() == 1) ? "witness"
					: "etcd";
		}
		if (row.isBackup()) {
			return "backup";
		}
		return job(row.roles()).equals(Optional.of(Role.HAPROXY)) ? "lb" : "pg";
	}

	public String exampleAddress(int index) {
		return (isSecond() ? "198.51.100." : "192.0.2.") + (11 + index);
	}

}
