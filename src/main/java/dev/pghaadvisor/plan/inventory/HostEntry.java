package dev.pghaadvisor.plan.inventory;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.InterfaceName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.network.SiteName;
import dev.pghaadvisor.plan.network.SshAddress;
import dev.pghaadvisor.plan.shape.HostSlot;
import org.jspecify.annotations.Nullable;

/**
 * A host as the user entered it.
 *
 * @param values the values, keyed by {@linkplain InventoryFields#ofHost() field}
 */
public record HostEntry(Map<InventoryField<?>, Object> values) {

	public HostEntry {
		values = Map.copyOf(values);
	}

	static HostEntry example(HostSlot slot) {
		Map<InventoryField<?>, Object> values = new HashMap<>();
		values.put(InventoryFields.HOST_NAME, slot.name());
		values.put(InventoryFields.HOST_ADDRESS, slot.address());
		if (slot.site() != null) {
			values.put(InventoryFields.HOST_SITE, slot.site());
		}
		return new HostEntry(values);
	}

	/**
	 * Returns whether the user has entered a host address outside the example subnet.
	 */
	static boolean anyReal(List<HostEntry> hosts) {
		return hosts.stream().anyMatch((host) -> !InventoryFields.EXAMPLE_NETWORK.contains(host.address()));
	}

	/** Returns a field's value, or null if the field is empty. */
	public <T> @Nullable T find(InventoryField<T> field) {
		return field.in(this.values);
	}

	public HostName name() {
		return Objects.requireNonNull(find(InventoryFields.HOST_NAME));
	}

	/** The address that other hosts use to reach this host. */
	public Ipv4Address address() {
		return Objects.requireNonNull(find(InventoryFields.HOST_ADDRESS));
	}

	/** Interface for the virtual IP, or null for the cluster's default. */
	public @Nullable InterfaceName networkInterface() {
		return find(InventoryFields.HOST_INTERFACE);
	}

	/** The host's site. The value is null unless the cluster spans multiple sites. */
	public @Nullable SiteName site() {
		return find(InventoryFields.HOST_SITE);
	}

	/** The host's SSH address, or null if it equals the cluster address. */
	public @Nullable SshAddress sshAddress() {
		return find(InventoryFields.HOST_SSH_ADDRESS);
	}

	/** Converts the host to the API's JSON format. */
	public Map<String, Object> toMap() {
		return InventoryField.toMap(InventoryFields.ofHost(), this.values);
	}

	/** Where SSH connects to. Two hosts can share an address if their ports differ. */
	String sshTarget() {
		Integer port = find(InventoryFields.HOST_SSH_PORT);
		return Objects.requireNonNullElse(sshAddress(), address()).toString().toLowerCase(Locale.ROOT) + " "
				+ ((port != null) ? port : Ports.SSH);
	}

}
