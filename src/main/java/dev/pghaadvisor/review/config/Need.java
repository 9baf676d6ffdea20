package dev.pghaadvisor.review.config;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/** An input without which a check can't tell. */
public enum Need implements Named {

	UNREAD, PATRONI, WHOLE_PATRONI, ALL_PATRONI, SHOW_CONFIG, BOTH_CONFIGS, LIST, ETCD, HAPROXY, KEEPALIVED,
	PEER_KEEPALIVED, SCRIPT, PGBOUNCER, PATRONI_VERSION, ETCD_VERSION, ENVIRONMENT, PASSWORDS, ADDRESSES, HBA,
	POSTGRESQL_CONF, WATCHDOG, AGENT, WRITE_PROXY, POOLER_HOST, ETCD_LIST, STATE, PGBACKREST, VIP_MANAGER, POOLER_TIER,
	BACKUP, MOUNT, POOLER_RULES, SOURCE_CLUSTER, DCS_SERVERS, FEWER;

	public Message what() {
		return Message.of("need." + id());
	}

}
