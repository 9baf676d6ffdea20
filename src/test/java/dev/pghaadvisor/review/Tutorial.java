package dev.pghaadvisor.review;

import java.util.Map;
import java.util.TreeMap;

import static org.assertj.core.api.Assertions.assertThat;

/** Sound clusters in the style of tutorials, with one folder for each host. */
enum Tutorial {

	PROXY, PROXIES_AND_POOLERS, VIP_ON_LEADER, WEIGHTED_VIP, VIP_MANAGER, ZOOKEEPER, RAFT;

	private static final String PATRONI = """
			scope: orders
			name: db#
			restapi:
			  listen: 0.0.0.0:8008
			  connect_address: 192.0.2.1#:8008
			%s
			bootstrap:
			  dcs:
			    ttl: 30
			postgresql:
			  listen: 0.0.0.0:5432
			  connect_address: 192.0.2.1#:5432
			  data_dir: /srv/pg
			  authentication:
			    replication:
			      username: replicator
			      password: Zq7wXk93
			  pg_hba:
			  - host replication replicator 192.0.2.0/24 md5
			  - host all all 127.0.0.1/32 md5
			  - host app app 192.0.2.0/24 md5
			""";

	private static final String ETCD = """
			ETCD_NAME=e#
			ETCD_LISTEN_PEER_URLS=http://192.0.2.1#:2380
			ETCD_LISTEN_CLIENT_URLS=http://192.0.2.1#:2379,http://127.0.0.1:2379
			ETCD_INITIAL_ADVERTISE_PEER_URLS=http://192.0.2.1#:2380
			ETCD_ADVERTISE_CLIENT_URLS=http://192.0.2.1#:2379
			ETCD_INITIAL_CLUSTER=e1=http://192.0.2.11:2380,e2=http://192.0.2.12:2380,e3=http://192.0.2.13:2380
			""";

	private static final String HAPROXY = """
			listen stats
			    mode http
			    bind *:7000
			    monitor-uri /up
			listen rw
			    bind *:5000
			    option httpchk GET /primary
			    http-check expect status 200
			    server db1 192.0.2.11:%1$d check port 8008
			    server db2 192.0.2.12:%1$d check port 8008
			    server db3 192.0.2.13:%1$d check port 8008
			""";

	private static final String KEEPALIVED = """
			vrrp_script check {
			    script "/usr/bin/curl %s"
			    weight %d
			}
			vrrp_instance main {
			    interface eth0
			    virtual_router_id 51
			    priority 1#0
			    virtual_ipaddress {
			        192.0.2.100/24
			    }
			    track_script {
			        check
			    }
			}
			""";

	/** Replaces text in the files whose path has a match of the pattern. */
	Map<String, String> with(String paths, String from, String to) {
		Map<String, String> files = files();
		files.replaceAll((path, text) -> path.matches(".*(" + paths + ").*") ? text.replaceAll(from, to) : text);
		assertThat(files).isNotEqualTo(files());
		return files;
	}

	Map<String, String> files() {
		Map<String, String> files = new TreeMap<>();
		for (int host = 1; host <= 3; host++) {
			Map<String, String> own = new TreeMap<>();
			own.put("patroni/config.yml", PATRONI.formatted(switch (this) {
				case ZOOKEEPER -> "zookeeper:\n  hosts: 192.0.2.11:2181,192.0.2.12:2181,192.0.2.13:2181";
				case RAFT ->
					"raft:\n  self_addr: 192.0.2.1#:2181\n  partner_addrs: [192.0.2.1%d:2181, 192.0.2.1%d:2181]"
						.formatted(host % 3 + 1, (host + 1) % 3 + 1);
				default -> "etcd3:\n  hosts: 192.0.2.11:2379,192.0.2.12:2379,192.0.2.13:2379";
			}));
			if (this != ZOOKEEPER && this != RAFT) {
				own.put("default/etcd", ETCD);
			}
			switch (this) {
				case PROXIES_AND_POOLERS -> own.putAll(Map.of("haproxy/haproxy.cfg", HAPROXY.formatted(6432),
						"keepalived/keepalived.conf", KEEPALIVED.formatted("http://127.0.0.1:7000/up", 0),
						"pgbouncer/pgbouncer.ini",
						"[databases]\napp = host=127.0.0.1 port=5432\n[pgbouncer]\nlisten_addr = *\nlisten_port = 6432\n"));
				case VIP_ON_LEADER, WEIGHTED_VIP -> own.put("keepalived/keepalived.conf",
						KEEPALIVED.formatted("-f http://127.0.0.1:8008/primary", (this == WEIGHTED_VIP) ? -250 : 0));
				case VIP_MANAGER -> own.put("default/vip-manager.yml",
						"ip: 192.0.2.100\ntrigger-key: /service/orders/leader\ntrigger-value: db#\n");
				default -> files.put("lb/etc/haproxy/haproxy.cfg", HAPROXY.formatted(5432));
			}
			String number = String.valueOf(host);
			own.forEach((path, text) -> files.put("db" + number + "/etc/" + path, text.replace("#", number)));
		}
		return files;
	}

}
