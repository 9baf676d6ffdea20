package dev.pghaadvisor.plan.network;

/**
 * Where programs of a cluster are asked over HTTP: the one place that knows scheme and
 * ports.
 */
public final class Urls {

	/** A host as its own programs reach it. */
	public static final String LOOPBACK = "127.0.0.1";

	private static final String PLAIN = "http://";

	private final String scheme;

	public Urls(Transport transport) {
		this.scheme = switch (transport) {
			case TLS -> "https://";
			case PLAIN -> PLAIN;
		};
	}

	/** What stands before host and port of Patroni and of etcd. */
	public String scheme() {
		return this.scheme;
	}

	/** Patroni's REST API on that host. */
	public String patroni(String host) {
		return this.scheme + host + ":" + Ports.PATRONI;
	}

	/** etcd's API for its clients on that host. */
	public String etcd(String host) {
		return this.scheme + host + ":" + Ports.ETCD_CLIENT;
	}

	/** etcd's API for its other members on that host. */
	public String etcdPeer(String host) {
		return this.scheme + host + ":" + Ports.ETCD_PEER;
	}

	/**
	 * HAProxy's health, statistics and metrics on that host, never encrypted: it shows
	 * the numbers to its own host alone, and to others only that it is alive.
	 */
	public String haproxy(String host) {
		return PLAIN + host + ":" + Ports.HAPROXY_HEALTH;
	}

}
