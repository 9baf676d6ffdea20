package dev.pghaadvisor.review.check;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/** How a correction reaches a running cluster. */
public enum CorrectionMethod implements Named {

	SHARED, LOCAL, IN_PLACE, ACCESS_RULES, COMMAND, ETCD, HAPROXY, KEEPALIVED, PGBOUNCER, RESTART, UNIT;

	public Message how() {
		return Message.of("apply." + id());
	}

}
