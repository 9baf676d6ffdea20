package dev.pghaadvisor.bundle;

import java.util.Locale;

/**
 * An extension point in a shared file of the bundle. A component fills it with a template
 * named after the constant, such as {@code etcd/site_settled.jte}.
 */
public enum Snippet {

	/** Plays in {@code site.yml} that start services. */
	SITE,

	/**
	 * Plays in {@code site.yml} that run once every replica follows the leader, such as
	 * restarts with changed files. Copying a large database takes hours, and clients can
	 * connect meanwhile.
	 */
	SITE_SETTLED,

	/** Plays in {@code verify.yml}. */
	VERIFY,

	/** Tasks in {@code verify.yml} that use the cluster as applications do. */
	VERIFY_USE,

	/** Commands in {@code prepare.sh} besides those for passwords. */
	PREPARE,

	/** Checks in {@code preflight.sh} on a host. */
	PREFLIGHT,

	/** Commands in {@code install.sh} after packages are installed. */
	INSTALL_PACKAGES,

	/** Commands in {@code install.sh} after files are in place. */
	INSTALL_PLACED,

	/** Shell functions for {@link #INSTALL_BEFORE} and {@link #INSTALL_AFTER}. */
	INSTALL_FUNCTIONS,

	/** Commands in {@code install.sh} before it starts the component's service. */
	INSTALL_BEFORE,

	/** Commands in {@code install.sh} after it starts the component's service. */
	INSTALL_AFTER,

	/** INSTALL.md: what the network needs before installation. */
	README_NETWORK,

	/** INSTALL.md: decisions to make before there is data. */
	README_DATA,

	/** INSTALL.md: settings of an entry point outside the bundle. */
	README_ENTRY,

	/** INSTALL.md: how to see that the cluster is healthy. */
	README_CHECK,

	/** INSTALL.md: what applications need to know. */
	README_USE,

	/** OPERATIONS.md: how to change something. */
	README_CHANGE,

	/** OPERATIONS.md: everyday work. */
	README_OPERATE,

	/** TROUBLESHOOTING.md: one heading for each symptom. */
	README_TROUBLE,

	/** OPERATIONS.md: further facts. */
	README_MORE,

	/** OPERATIONS.md: a separate chapter for the component. */
	README_CHAPTER,

	/** OPERATIONS.md: how to replace a failed host. */
	README_REPLACE;

	/** Name of the template in a component's folder. */
	public String template() {
		return name().toLowerCase(Locale.ROOT);
	}

}
