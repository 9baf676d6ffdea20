package dev.pghaadvisor.plan.network;

/** Builds the HTTP URLs for the cluster's services. */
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

	/** The Patroni REST API URL for the given host. */
	public String patroni(String host) {
		return this.scheme + host + ":" + Ports.PATRONI;
	}

	/** The etcd client URL for the given host. */
	public String etcd(String host) {
		return this.scheme + host + ":" + Ports.ETCD_CLIENT;
	}

	/** The etcd peer URL for the given host. */
	public String etcdPeer(String host) {
		return this.scheme + host + ":" + Ports.ETCD_PEER;
	}

	/**
	 * The URL for HAProxy's unencrypted status port. Other hosts can access only the
	 * health check, not the statistics or metrics.
	 */
	public String haproxy(String host) {
		return PLAIN + host + ":" + Ports.HAPROXY_HEALTH;
	}

}
