package dev.pghaadvisor.web.wizard;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.FormField;
import dev.pghaadvisor.web.input.HostRow;
import dev.pghaadvisor.web.input.PostedForm;
import dev.pghaadvisor.web.input.SiteRows;
import org.jspecify.annotations.Nullable;

/**
 * A machine's inputs.
 *
 * @param name the start of their names
 * @param site the site to list it under if the cluster spans three, or empty
 * @param main the inputs that are always visible
 * @param roles the checkboxes, or null for a backup host
 * @param more the inputs for a host that differs from the others
 */
record HostFields(String name, Message legend, String site, List<FormField> main, @Nullable FormField roles,
		List<String> ticked, List<FormField> more) {

	static List<HostFields> of(SiteRows site, ClusterPlan plan, FormReader reader) {
		return IntStream.range(0, site.rows().size()).mapToObj((index) -> of(site, index, plan, reader)).toList();
	}

	private static HostFields of(SiteRows site, int index, ClusterPlan plan, FormReader reader) {
		HostRow row = site.rows().get(index);
		String prefix = site.name(index) + ".";
		BiFunction<InventoryField<?>, String, FormField> input = (field, sample) -> reader.field(prefix + field.id(),
				field, row.value(field.id()), sample);
		PostedForm.SHARED.stream()
			.filter((field) -> row.value(field.id()).isBlank())
			.forEach((field) -> reader.move(Pattern.quote(prefix + field.id()), field.id()));
		List<FormField> main = List.of(input.apply(InventoryFields.HOST_NAME, site.hostName(index)),
				input.apply(InventoryFields.HOST_ADDRESS, site.exampleAddress(index)));
		List<FormField> more = new ArrayList<>();
		String place = "";
		if (plan.shape().placement() == Placement.THREE_SITES) {
			String usual = (index < plan.hosts().size()) ? String.valueOf(plan.shape().slots().get(index).site()) : "";
			more.add(input.apply(InventoryFields.HOST_SITE, usual));
			place = row.value("site").isBlank() ? usual : Printable.of(row.value("site").strip());
		}
		Stream
			.of(InventoryFields.HOST_SSH_ADDRESS, InventoryFields.HOST_SSH_USER, InventoryFields.HOST_SSH_PORT,
					InventoryFields.HOST_INTERFACE)
			.filter((field) -> field != InventoryFields.HOST_INTERFACE
					|| plan.shape().entry() == ClientAccess.KEEPALIVED && !row.isBackup())
			.map((field) -> input.apply(field, ""))
			.forEach(more::add);
		return new HostFields(site.name(index), legend(site, index), place, main,
				row.isBackup() ? null
						: reader.field(prefix + StatedRoles.FIELD, Message.of("field.host-roles"), Message.NONE),
				row.roleIds(), more);
	}

	private static Message legend(SiteRows site, int index) {
		if (site.rows().get(index).isBackup()) {
			return Message.of("row." + site.prefix() + ".backup", index + 1);
		}
		if (site.members().size() == 1) {
			return Message.of("row." + site.prefix() + ".server");
		}
		return Message.of(site.isSecond() ? "row.standby.pg" : "row.hosts.open", index + 1);
	}

	public List<FormField> fields() {
		return Stream.of(this.main.stream(), Stream.ofNullable(this.roles), this.more.stream())
			.flatMap(Function.identity())
			.toList();
	}

	/** The checkboxes' labels. */
	public List<String> offered() {
		return List.of("PostgreSQL", "etcd", "HAProxy");
	}

	/** The ticked roles, for the line that stays in view. */
	public String programs() {
		List<String> names = offered().stream()
			.filter((name) -> this.ticked.contains(name.toLowerCase(Locale.ROOT)))
			.toList();
		return names.isEmpty() ? "–" : String.join(", ", names);
	}

	/**
	 * Returns whether the folded inputs have an error or a typed value, which must be
	 * seen. A heading already shows the site.
	 */
	public boolean unfolded() {
		return this.roles != null && !this.roles.error().isEmpty() || this.more.stream()
			.anyMatch(
					(field) -> !field.error().isEmpty() || !field.value().isEmpty() && !field.name().endsWith(".site"));
	}

}
