package dev.pghaadvisor.review.paste;

import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** The top-level keys that tell the kinds of YAML apart. */
public enum YamlKeys {

	/** A member's own file. */
	LOCAL("scope namespace log restapi ctl bootstrap watchdog tags citus consul etcd etcd3 zookeeper exhibitor "
			+ "kubernetes raft thread_pool_size thread_stack_size"),

	/** The settings in the DCS, which {@code patronictl show-config} prints. */
	SHARED("ttl loop_wait retry_timeout maximum_lag_on_failover maximum_lag_on_syncnode max_timelines_history "
			+ "primary_start_timeout master_start_timeout primary_stop_timeout master_stop_timeout synchronous_mode "
			+ "synchronous_mode_strict synchronous_node_count failsafe_mode check_timeline pause slots ignore_slots "
			+ "member_slots_ttl standby_cluster primary_race_backoff"),

	ETCD("data-dir wal-dir listen-peer-urls listen-client-urls advertise-client-urls initial-advertise-peer-urls "
			+ "initial-cluster initial-cluster-token initial-cluster-state force-new-cluster enable-v2 "
			+ "enable-grpc-gateway auto-compaction-retention auto-compaction-mode snapshot-count heartbeat-interval "
			+ "election-timeout quota-backend-bytes"),

	VIP_MANAGER(
			"ip netmask interface interval trigger-key trigger-value dcs-type dcs-endpoints hosting-type manager-type "
					+ "key iface nodename endpoint_type");

	private final Set<String> keys;

	YamlKeys(String keys) {
		this.keys = Set.of(keys.split(" "));
	}

	public Set<String> keys() {
		return this.keys;
	}

	static @Nullable YamlKeys of(String key) {
		return Stream.of(values()).filter((kind) -> kind.keys.contains(key)).findFirst().orElse(null);
	}

	boolean isSameProgram(YamlKeys other) {
		return this == other || (isPatroni() && other.isPatroni());
	}

	boolean isPatroni() {
		return this == LOCAL || this == SHARED;
	}

}
