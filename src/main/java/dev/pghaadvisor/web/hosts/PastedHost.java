package dev.pghaadvisor.web.hosts;

import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Message;

/**
 * A pasted host as it was understood. The inventory validates the values.
 *
 * @param fields the host's form fields, other than its roles
 * @param roles the roles that the text states or that the host's name suggests
 * @param witness whether the host is meant to complete the etcd on the database hosts
 * @param unclear the words that leave its roles open, or empty
 * @param question what the text leaves open about the address, or empty
 */
public record PastedHost(Map<String, String> fields, Set<Role> roles, boolean witness, String unclear,
		Message question) {

	/** The name, or else the address. */
	public String title() {
		return Printable.of(this.fields.getOrDefault("name", this.fields.getOrDefault("address", "")));
	}

	public PastedHost with(Set<Role> others) {
		return new PastedHost(this.fields, others, this.witness, this.unclear, this.question);
	}

	public boolean isUnclear() {
		return !this.unclear.isEmpty();
	}

	public boolean isBackupHost() {
		return this.roles.equals(Set.of(Role.PGBACKREST));
	}

}
