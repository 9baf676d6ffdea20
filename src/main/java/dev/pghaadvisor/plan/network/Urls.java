package dev.pghaadvisor.plan.network;

/** HTTP URLs of the cluster's programs. */
public final class Urls {

	public static final String LOOPBACK = "127.0.0.1";

	private static final String PLAIN = "http://";

	private final String scheme;

	public Urls(Transport transport) {
		this.scheme = switch (transport) {
			case TLS -> "https://";
			case PLAIN -> PLAIN;
		};
	}

	/** URL scheme of Patroni and etcd. */
	public String scheme() {
		return this.scheme;
	}

	/** Patroni's REST API on that host. */
	public String patroni(String host) {
		return this.scheme + host + ":" + Ports.PATRONI;
	}

	/** etcd's client URL on that host. */
	public String etcd(String host) {
		return this.scheme + host + ":" + Ports.ETCD_CLIENT;
	}

	/** etcd's peer URL on that host. */
	public String etcdPeer(String host) {
		return this.scheme + host + ":" + Ports.ETCD_PEER;
	}

	/**
	 * HAProxy's unencrypted status port. Other hosts get only the health check, without
	 * statistics and metrics.
	 */
	public String haproxy(String host) {
		return PLAIN + host + ":" + Ports.HAPROXY_HEALTH;
	}

}
