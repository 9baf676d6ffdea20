package dev.pghaadvisor.review.check;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/** What a finding can cost, worst first. The order is our judgement. */
public enum Severity implements Named {

	DATA_LOSS, OUTAGE, SECURITY, SLOW_FAILOVER, HYGIENE;

	public Message title() {
		return Message.of("severity." + id());
	}

}
