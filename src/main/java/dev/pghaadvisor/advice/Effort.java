package dev.pghaadvisor.advice;

import java.util.concurrent.atomic.LongAdder;

/** Counts an advisor's work, which unlike its time is the same on every machine. */
public record Effort(LongAdder evaluations, LongAdder remedyTrials) {
}
