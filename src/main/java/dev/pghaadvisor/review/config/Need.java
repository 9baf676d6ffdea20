package dev.pghaadvisor.review.config;

import java.util.List;
import java.util.function.Predicate;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/** An input without which a check can't tell. */
public enum Need implements Named {

	UNREAD, PATRONI, WHOLE_PATRONI, ALL_PATRONI, SHOW_CONFIG, BOTH_CONFIGS, LIST, ETCD, HAPROXY, KEEPALIVED,
	PEER_KEEPALIVED, SCRIPT, PGBOUNCER, PATRONI_VERSION, ETCD_VERSION, ENVIRONMENT, PASSWORDS, ADDRESSES, HBA,
	POSTGRESQL_CONF, WATCHDOG, AGENT, WRITE_PROXY, POOLER_HOST, ETCD_LIST, STATE, PGBACKREST, VIP_MANAGER, POOLER_TIER,
	BACKUP, MOUNT, POOLER_RULES, SOURCE_CLUSTER, DCS_SERVERS, FEWER, LINE, SCRIPT_TEST, HIDDEN, SETTING,
	MEMBER_VERSIONS, CAUSE;

	/** What is lacking instead, if the file that this asks for was sent. */
	public Need given(Setup setup) {
		boolean broken = setup.companions().unread().contains(ConfigTopic.PATRONI);
		return switch (this) {
			case PATRONI, WHOLE_PATRONI -> broken ? UNREAD : unless(setup.patroni(), PatroniFile::isWhole, SETTING);
			case ALL_PATRONI -> broken ? UNREAD : this;
			case SHOW_CONFIG, HBA -> (broken && setup.patroni().isEmpty()) ? UNREAD : this;
			case HAPROXY -> unless(setup.haproxy(), (file) -> !file.fragment(), SETTING);
			case PGBOUNCER -> unless(setup.pgbouncer(), PgBouncerFile::isWhole, SETTING);
			case VIP_MANAGER -> setup.companions().vipManagers().isEmpty() ? this : SETTING;
			case ETCD ->
				(setup.etcd().size() < setup.etcdMembers()) ? this : unless(setup.etcd(), EtcdFile::isWhole, SETTING);
			case SCRIPT -> (setup.vrrp().isEmpty() && !setup.scripts().isEmpty()) ? KEEPALIVED
					: unless(setup.vrrp(), (instance) -> !instance.lacksScript(), SCRIPT_TEST);
			default -> this;
		};
	}

	private <T> Need unless(List<T> files, Predicate<T> whole, Need instead) {
		return (!files.isEmpty() && files.stream().allMatch(whole)) ? instead : this;
	}

	public Message what() {
		return Message.of("need." + id());
	}

}
