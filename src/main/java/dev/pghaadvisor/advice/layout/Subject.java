package dev.pghaadvisor.advice.layout;

import dev.pghaadvisor.questionnaire.Named;

/** What a plan decides. */
public enum Subject implements Named {

	DESIGN, MACHINES, REPLICATION, TIMERS, ENTRY_POINT, SECOND_SITE, BACKUPS

}
