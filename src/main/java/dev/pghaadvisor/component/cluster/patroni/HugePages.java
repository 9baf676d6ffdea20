package dev.pghaadvisor.component.cluster.patroni;

import java.util.Optional;

import dev.pghaadvisor.plan.ClusterPlan;

/**
 * The 2 MiB huge pages that the kernel reserves for PostgreSQL's shared memory
 * (PostgreSQL manual, section 18.4.5, "Linux Huge Pages"). Without this reservation,
 * PostgreSQL uses normal pages.
 *
 * @param count number of pages to reserve
 * @param buffers number of pages for the shared buffers
 */
public record HugePages(long count, long buffers) {

	/** Value of {@code huge_pages} on hosts that reserve huge pages. */
	static final String WANTED = "try";

	/** Huge page size in MiB on x86-64 and arm64. */
	private static final int SIZE = 2;

	/**
	 * Shared memory other than buffers and their descriptors, in MiB. PostgreSQL 15 and
	 * 17 need 1.9% of the shared buffer size, plus 35–70 MiB, plus 1 MiB per 20 sessions.
	 * These figures come from {@code postgres -C shared_memory_size} with 4 GB to 1 TB of
	 * buffers and 100 to 200,000 sessions. Spare huge pages cost little, but PostgreSQL
	 * won't use huge pages at all if it is even one page short.
	 */
	private static final int BESIDE = 128;

	private static final int BUFFERS_PER_DESCRIPTORS = 50;

	private static final int SESSIONS_PER_MEGABYTE = 16;

	/**
	 * @throws IllegalArgumentException if the pages can't hold the shared buffers
	 */
	public HugePages {
		if (buffers < 1 || count < buffers) {
			throw new IllegalArgumentException(
					count + " huge pages aren't enough, because the shared buffers alone need " + buffers);
		}
	}

	/** Returns the huge pages for a plan, or empty if its hosts don't reserve any. */
	public static Optional<HugePages> of(ClusterPlan plan) {
		if (!plan.postgres().value("huge_pages").equals(WANTED)) {
			return Optional.empty();
		}
		long buffers = plan.postgres().megabytes("shared_buffers");
		return Optional.of(new HugePages(Math.ceilDiv(sharedMemory(plan), SIZE), Math.ceilDiv(buffers, SIZE)));
	}

	/** MiB of shared memory that PostgreSQL needs to start. */
	public static long sharedMemory(ClusterPlan plan) {
		long buffers = plan.postgres().megabytes("shared_buffers");
		long sessions = plan.postgres().number("max_connections") + plan.postgres().number("max_worker_processes");
		return buffers + Math.ceilDiv(buffers, BUFFERS_PER_DESCRIPTORS) + Math.ceilDiv(sessions, SESSIONS_PER_MEGABYTE)
				+ BESIDE;
	}

	/** The reserved memory in MiB. */
	long megabytes() {
		return this.count * SIZE;
	}

}
